import { ArrowBigUp, CornerDownLeft, Delete, KeyboardOff, Space } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { createPortal } from 'react-dom';
import { useLayoutEffect } from '../common/effects';
import { messages } from '../messages';
import { useTypingField } from './useTypingField';
import './keyboard.css';

/** Three rows of keys for each layer, by the label of its key. */
const LAYERS = {
  abc: () => messages.keyboard.letters,
  '123': () => '1234567890 -/:=()[]&@ .,?!\'"_+#',
  àé: () => 'áàâäãåçéèê ëíîïłñóôöõ øßšşúùüýž',
} as const;
type Layer = keyof typeof LAYERS;

/** The on-screen keyboard for all text fields of a page. */
export function ScreenKeyboard() {
  const [field, hide] = useTypingField();
  if (field === null) return null;
  // Nothing outside a modal dialog can be touched. And this way the keyboard disappears with its field.
  return createPortal(<Keys field={field} onHide={hide} />, field.closest('dialog') ?? field.closest('form, .page') ?? document.body);
}

/** Whether a field for names expects a capital letter at its caret. */
function startsName({ autocapitalize, value, selectionStart }: HTMLInputElement): boolean {
  return autocapitalize === 'words' && /(^|[ -])$/.test(value.slice(0, selectionStart ?? 0));
}

function Keys({ field, onHide }: { field: HTMLInputElement; onHide: () => void }) {
  const [layer, setLayer] = useState<Layer>('abc');
  const [shift, setShift] = useState(false);
  useLayoutEffect(() => {
    setLayer(field.inputMode === 'numeric' || field.inputMode === 'decimal' ? '123' : 'abc');
    setShift(startsName(field));
    field.scrollIntoView({ block: 'nearest' });
  }, [field]);

  // Only `execCommand` edits as a real key does: at the caret, within the field's length, and with an input event.
  const edit = (command: 'insertText' | 'delete', text?: string) => {
    field.focus();
    document.execCommand(command, false, text);
    setShift(startsName(field));
    if (layer === 'àé') setLayer('abc');
  };
  const enter = () => {
    // A dialog has more fields, and its own button.
    if (field.closest('dialog') === null) field.form?.querySelector<HTMLElement>('[type="submit"]')?.click();
    onHide();
  };
  const [top, middle, bottom] = LAYERS[layer]()
    .split(' ')
    .map((row) =>
      [...row].map((small) => {
        const letter = shift && small !== 'ß' ? small.toUpperCase() : small;
        return <Key key={small} name={letter} onPress={() => edit('insertText', letter)} />;
      }),
    );
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the handlers only keep the focus in the field and the keyboard open
    <section
      className="keyboard"
      aria-label={messages.keyboard.title}
      onMouseDown={(event) => event.preventDefault()}
      onClick={(event) => event.stopPropagation()}
    >
      <div>{top}</div>
      <div>{middle}</div>
      <div>
        <Key name={messages.keyboard.shift} icon={<ArrowBigUp />} on={shift} onPress={() => setShift(!shift)} />
        {bottom}
        <Key name={messages.keypad.erase} icon={<Delete />} onPress={() => edit('delete')} />
      </div>
      <div>
        {(Object.keys(LAYERS) as Layer[]).map((name) => (
          <Key key={name} name={name} on={name === layer} onPress={() => setLayer(name)} />
        ))}
        <Key name={messages.keyboard.space} icon={<Space />} wide onPress={() => edit('insertText', ' ')} />
        <Key name={messages.keyboard.hide} icon={<KeyboardOff />} onPress={onHide} />
        <Key name={messages.keyboard.enter} icon={<CornerDownLeft />} onPress={enter} />
      </div>
    </section>
  );
}

interface KeyProps {
  readonly name: string;
  readonly icon?: ReactNode;
  /** For keys that stay pressed. */
  readonly on?: boolean;
  readonly wide?: boolean;
  readonly onPress: () => void;
}

function Key({ name, icon, on, wide, onPress }: KeyProps) {
  return (
    <button type="button" tabIndex={-1} aria-label={name} aria-pressed={on} data-wide={wide} onClick={onPress}>
      {icon ?? name}
    </button>
  );
}
