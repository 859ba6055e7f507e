import { ArrowBigUp, CornerDownLeft, Delete, KeyboardOff, Space } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { createPortal } from 'react-dom';
import { messages } from '../../messages';
import { useLayoutEffect } from '../../ui/effects';
import { DateKeys } from './DateKeys';
import { Key } from './Key';
import { useKeyboardTarget } from './useKeyboardTarget';
import './keyboard.css';

/** The characters of each keyboard layer, with spaces between the three rows. A layer's name is the label of the key that selects it. */
const LAYERS = {
  abc: () => messages.keyboard.letters,
  '123': () => '1234567890 -/:=()[]&@ .,?!\'"_+#',
  àé: () => 'áàâäãåçéèê ëíîïłñóôöõ øßšşúùüýž',
} as const;
type Layer = keyof typeof LAYERS;
const SIGNS = '/:=()[]&@* .,?!\'"_+# $%<>|~^';

/** The on-screen keyboard for all text and date fields of a page. */
export function ScreenKeyboard() {
  const [field, focusField] = useKeyboardTarget();
  useLayoutEffect(() => {
    field?.scrollIntoView({ block: 'nearest' });
  }, [field]);
  if (field === null) return null;
  const pressEnter = () => {
    const dialog = field.closest('dialog, .assistant-step');
    if (dialog === null) field.form?.querySelector<HTMLElement>('[type="submit"]')?.click();
    // In a dialog and in the setup assistant, Enter moves to the next field instead of submitting the form.
    const fields = [...(dialog?.querySelectorAll<HTMLElement>('input:not([type="checkbox"]), [role="spinbutton"]') ?? [])];
    focusField(fields[fields.indexOf(field) + 1] ?? null);
  };
  const Keys = chooseLayout(field);
  return createPortal(
    // biome-ignore lint/a11y/useKeyWithClickEvents: the handlers only keep the focus in the field and the keyboard open
    <section
      className="keyboard"
      aria-label={messages.keyboard.title}
      onMouseDown={(event) => event.preventDefault()}
      onClick={(event) => event.stopPropagation()}
    >
      <Keys field={field}>
        <Key name={messages.keyboard.hide} icon={<KeyboardOff />} onPress={() => focusField(null)} />
        <Key name={messages.keyboard.enter} icon={<CornerDownLeft />} onPress={pressEnter} />
      </Keys>
    </section>,
    // Render the keyboard inside the field's dialog, because a modal dialog makes everything else inert. This also closes the keyboard
    // together with the dialog.
    field.closest('dialog') ?? field.closest('form, .page') ?? document.body,
  );
}

function chooseLayout({ dataset, autocapitalize }: HTMLInputElement) {
  if (dataset.date !== undefined) return DateKeys;
  if (dataset.keys === 'mixed') return MixedKeys;
  return autocapitalize === 'characters' ? CodeKeys : TextKeys;
}

/** Whether the next letter should be a capital. This is the case at the start of each word in a field with `autocapitalize="words"`. */
function shouldCapitalize({ autocapitalize, value, selectionStart }: HTMLInputElement): boolean {
  return autocapitalize === 'words' && /(^|[ -])$/.test(value.slice(0, selectionStart ?? 0));
}

/**
 * Edits a field with `execCommand`. It is the only API that behaves like a real key: it types at the caret, respects the field's maximum
 * length, and fires an input event.
 */
function editField(field: HTMLInputElement, command: 'insertText' | 'delete', text?: string): void {
  field.focus();
  document.execCommand(command, false, text);
}

interface LayoutProps {
  readonly field: HTMLInputElement;
  /** They are appended to the bottom row. */
  readonly children: ReactNode;
}

/** Four rows of keys on one layer. `rows` has their characters, with a space after each row. `first` begins the bottom row. */
function KeyRows({ field, rows, first, children }: LayoutProps & { rows: string; first?: ReactNode }) {
  const [digits, topRow, middleRow, bottomRow] = rows
    .split(' ')
    .map((row) => [...row].map((name) => <Key key={name} name={name} onPress={() => editField(field, 'insertText', name)} />));
  return (
    <>
      <div>{digits}</div>
      <div>{topRow}</div>
      <div>
        {middleRow}
        <Key name={messages.keypad.erase} icon={<Delete />} onPress={() => editField(field, 'delete')} />
      </div>
      <div>
        {first}
        {bottomRow}
        {children}
      </div>
    </>
  );
}

/** The layout for typing a code, with all digits and capital letters. */
function CodeKeys(props: LayoutProps) {
  return <KeyRows {...props} rows={`1234567890 ${messages.keyboard.letters.replace(/[^a-z ]/g, '').toUpperCase()}`} />;
}

/** The layout for a field that takes a number or a name, whatever its case. Signs can take the place of the letters. */
function MixedKeys({ field, children }: LayoutProps) {
  const [hasSigns, setHasSigns] = useState(false);
  const rows = `1234567890- ${hasSigns ? SIGNS : messages.keyboard.letters.replace(/[^\p{L} ]/gu, '')}`;
  return (
    <KeyRows field={field} rows={rows} first={<Key name="#+" pressed={hasSigns} onPress={() => setHasSigns(!hasSigns)} />}>
      <Key name={messages.keyboard.space} icon={<Space />} onPress={() => editField(field, 'insertText', ' ')} />
      {children}
    </KeyRows>
  );
}

/** The layout for typing ordinary text. `children` are appended to the bottom row. */
function TextKeys({ field, children }: { field: HTMLInputElement; children: ReactNode }) {
  const [layer, setLayer] = useState<Layer>('abc');
  const [shift, setShift] = useState(false);
  useLayoutEffect(() => {
    const isNumber = field.inputMode === 'numeric' || field.inputMode === 'decimal';
    setLayer(isNumber ? '123' : 'abc');
    setShift(shouldCapitalize(field));
    // Select the old number, so that typing replaces it.
    if (isNumber) field.select();
  }, [field]);

  const edit = (command: 'insertText' | 'delete', text?: string) => {
    editField(field, command, text);
    setShift(shouldCapitalize(field));
    if (layer === 'àé') setLayer('abc');
  };
  const [topRow, middleRow, bottomRow] = LAYERS[layer]()
    .split(' ')
    .map((row) =>
      [...row].map((character) => {
        const letter = shift && character !== 'ß' ? character.toUpperCase() : character;
        return <Key key={character} name={letter} onPress={() => edit('insertText', letter)} />;
      }),
    );
  return (
    <>
      <div>{topRow}</div>
      <div>{middleRow}</div>
      <div>
        <Key name={messages.keyboard.shift} icon={<ArrowBigUp />} pressed={shift} onPress={() => setShift(!shift)} />
        {bottomRow}
        <Key name={messages.keypad.erase} icon={<Delete />} onPress={() => edit('delete')} />
      </div>
      <div>
        {(Object.keys(LAYERS) as Layer[]).map((name) => (
          <Key key={name} name={name} pressed={name === layer} onPress={() => setLayer(name)} />
        ))}
        <Key name={messages.keyboard.space} icon={<Space />} wide onPress={() => edit('insertText', ' ')} />
        {children}
      </div>
    </>
  );
}
