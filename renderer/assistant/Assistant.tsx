import { useMutation, useQuery } from '@tanstack/react-query';
import { FileKey2, FolderOpen } from 'lucide-react';
import { type DragEvent, type FormEvent, useState } from 'react';
import type { AssistantState, DecryptedFileInfo, ProvisioningFileInfo } from '../../shared/api/assistant';
import { CATALOGUES } from '../../shared/i18n';
import { LANGUAGES, type Language } from '../../shared/i18n/languages';
import { call } from '../api/call';
import { routeQuery, useCall } from '../api/queries';
import { messages, setLanguage, useLanguage } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';
import { Checkbox, SegmentedControl } from '../ui/fields';

const POLL_MS = 2_000;

const STEPS = ['file', 'code', 'options'] as const;

/** The setup assistant. It asks for the kiosk's provisioning file, then for the code that decrypts it, and then for some options. */
export function Assistant() {
  const language = useLanguage();
  const state = useQuery({ ...routeQuery('state'), refetchInterval: POLL_MS }).data ?? null;
  const [file, setFile] = useState<ProvisioningFileInfo | null>(null);
  const [openedFile, setOpenedFile] = useState<DecryptedFileInfo | null>(null);
  const step = openedFile !== null ? 'options' : file !== null ? 'code' : 'file';
  const stepNumber = STEPS.indexOf(step) + 1;
  return (
    <main className="assistant flex-column">
      <header className="assistant-head">
        <h1>{messages.assistant.title}</h1>
        <SegmentedControl
          label={messages.language.label}
          value={language}
          options={LANGUAGES.map((value) => ({ value, label: CATALOGUES[value].language.name }))}
          onChange={selectLanguage}
        />
      </header>
      <p className="assistant-step">{messages.assistant.stepOf(stepNumber, STEPS.length, messages.assistant.steps[step])}</p>
      {step === 'file' && <FileStep state={state} onFile={setFile} />}
      {file !== null && openedFile === null && <CodeStep file={file} onOpened={setOpenedFile} onBack={() => setFile(null)} />}
      {openedFile !== null && (
        <OptionsStep
          opened={openedFile}
          printers={state?.printers ?? []}
          onBack={() => {
            setOpenedFile(null);
            setFile(null);
          }}
        />
      )}
    </main>
  );
}

function selectLanguage(next: Language): void {
  document.documentElement.lang = next;
  setLanguage(next);
}

interface CodeStepProps {
  readonly file: ProvisioningFileInfo;
  readonly onOpened: (opened: DecryptedFileInfo) => void;
  readonly onBack: () => void;
}

/** Asks for the code that decrypts the provisioning file. */
function CodeStep({ file, onOpened, onBack }: CodeStepProps) {
  const [code, setCode] = useState('');
  const { mutate, isPending: busy, error } = useCall('open');
  const open = (event: FormEvent) => {
    event.preventDefault();
    mutate({ text: file.text, code }, { onSuccess: onOpened });
  };
  return (
    <form className="assistant-card" onSubmit={open}>
      <h2>{messages.assistant.codeTitle(file.kiosk, file.name)}</h2>
      <label className="assistant-field">
        <span className="label">{messages.assistant.code}</span>
        <input
          className="assistant-code"
          autoComplete="off"
          autoCapitalize="characters"
          spellCheck={false}
          maxLength={60}
          // biome-ignore lint/a11y/noAutofocus: this is the only field of the step
          autoFocus
          value={code}
          aria-describedby="assistant-code-hint"
          onChange={(event) => setCode(event.target.value)}
        />
      </label>
      <p id="assistant-code-hint" className="assistant-hint">
        {messages.assistant.codeHint}
      </p>
      <ErrorLine error={error} className="assistant-error" />
      <div className="assistant-actions">
        <Button onClick={onBack}>{messages.assistant.back}</Button>
        <Button type="submit" kind="primary" disabled={busy || code.trim() === ''}>
          {busy ? messages.assistant.opening : messages.common.open}
        </Button>
      </div>
    </form>
  );
}

interface FileStepProps {
  readonly state: AssistantState | null;
  readonly onFile: (file: ProvisioningFileInfo) => void;
}

/** Asks for the kiosk's provisioning file, which can be found on a USB stick, dropped here, picked in a dialog or pasted as text. */
function FileStep({ state, onFile }: FileStepProps) {
  const [isDragOver, setDragOver] = useState(false);
  // `load` takes the text of a file, or null to ask for a file in the system's dialog.
  const { mutate: load, error } = useMutation({
    mutationFn: (text: string | null) => (text === null ? call('choose') : call('read', text)),
    onSuccess: (file) => file !== null && onFile(file),
  });
  const onDrop = async (event: DragEvent) => {
    event.preventDefault();
    setDragOver(false);
    const [file] = event.dataTransfer.files;
    if (file !== undefined) load(await file.text());
  };
  return (
    <section className="assistant-card" aria-labelledby="assistant-file">
      <h2 id="assistant-file">{messages.assistant.fileTitle}</h2>
      <p>{messages.assistant.welcome}</p>
      {state?.site != null && <p>{messages.assistant.packedFor(state.site.place || state.site.id)}</p>}
      {state !== null && state.found.length > 0 && (
        <>
          <h3 className="label">{messages.assistant.found}</h3>
          <ul className="assistant-files">
            {state.found.map((file) => (
              <li key={`${file.site}-${file.kiosk}`}>
                <Button icon={FileKey2} onClick={() => onFile(file)}>
                  <span>
                    {messages.assistant.kiosk(file.kiosk, file.name)}
                    <small>{messages.assistant.ofSite(file.site)}</small>
                  </span>
                </Button>
              </li>
            ))}
          </ul>
        </>
      )}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: keyboard users have the button inside */}
      <div
        className="assistant-drop flex-row"
        data-over={isDragOver}
        data-testid="drop"
        onDragOver={(event) => {
          event.preventDefault();
          setDragOver(true);
        }}
        onDragLeave={() => setDragOver(false)}
        onDrop={onDrop}
      >
        <p>{messages.assistant.drop}</p>
        <Button icon={FolderOpen} onClick={() => load(null)}>
          {messages.assistant.choose}
        </Button>
      </div>
      <label className="assistant-field">
        <span className="label">{messages.assistant.paste}</span>
        <textarea
          rows={2}
          spellCheck={false}
          value=""
          onChange={() => undefined}
          onPaste={(event) => load(event.clipboardData.getData('text'))}
        />
      </label>
      <ErrorLine error={error} className="assistant-error" />
    </section>
  );
}

/** The value of the "PDF to a folder" option in the printer list. It can't clash with a printer, whose name is never empty. */
const PDF_FOLDER_OPTION = '';

interface OptionsStepProps {
  readonly opened: DecryptedFileInfo;
  readonly printers: AssistantState['printers'];
  readonly onBack: () => void;
}

function OptionsStep({ opened, printers, onBack }: OptionsStepProps) {
  const [selectedPrinter, setSelectedPrinter] = useState<string | null>(null);
  const [kioskMode, setKioskMode] = useState(true);
  const [printsAtOnce, setPrintsAtOnce] = useState(true);
  const [startAtLogin, setStartAtLogin] = useState(true);
  const testPrint = useCall('testPrint');
  const install = useCall('finish');
  const busy = install.isPending || install.isSuccess;
  const systemPrinters = printers.flatMap(({ name, label }) => (name === null ? [] : [{ name, label }]));
  const printer = selectedPrinter ?? printers.find(({ isDefault }) => isDefault)?.name ?? PDF_FOLDER_OPTION;
  const language = useLanguage();
  const finish = (event: FormEvent) => {
    event.preventDefault();
    const choices = { kioskMode, printsAtOnce, startAtLogin, language, printer: printer === PDF_FOLDER_OPTION ? null : printer };
    install.mutate(choices);
  };
  return (
    <form className="assistant-card" onSubmit={finish}>
      <h2>{messages.assistant.optionsTitle(opened.kiosk, opened.name, opened.place || opened.site)}</h2>
      <label className="assistant-field">
        <span className="label">{messages.assistant.printer}</span>
        <select
          value={printer}
          onChange={(event) => {
            setSelectedPrinter(event.target.value);
            testPrint.reset();
          }}
        >
          <option value={PDF_FOLDER_OPTION}>{messages.print.folder}</option>
          {systemPrinters.map(({ name, label }) => (
            <option key={name} value={name}>
              {label}
            </option>
          ))}
        </select>
      </label>
      {printer !== PDF_FOLDER_OPTION && (
        <div className="assistant-test flex-row">
          <Button disabled={testPrint.isPending} onClick={() => testPrint.mutate(printer)}>
            {testPrint.isPending ? messages.assistant.printing : messages.assistant.testPrint}
          </Button>
          <p role="status">{testPrint.isSuccess ? messages.assistant.tested : ''}</p>
        </div>
      )}
      <Checkbox className="assistant-check" label={messages.assistant.printsAtOnce} checked={printsAtOnce} onChecked={setPrintsAtOnce} />
      <Checkbox className="assistant-check" label={messages.assistant.kioskMode} checked={kioskMode} onChecked={setKioskMode} />
      <Checkbox className="assistant-check" label={messages.assistant.startAtLogin} checked={startAtLogin} onChecked={setStartAtLogin} />
      <ErrorLine error={install.error ?? testPrint.error} className="assistant-error" />
      <div className="assistant-actions">
        <Button disabled={busy} onClick={onBack}>
          {messages.assistant.back}
        </Button>
        <Button type="submit" kind="primary" disabled={busy}>
          {busy ? messages.assistant.finishing : messages.assistant.finish}
        </Button>
      </div>
    </form>
  );
}
