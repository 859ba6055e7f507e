import { type FormEvent, useState } from 'react';
import type { AssistantState, OpenedFile } from '../../shared/api/assistant';
import { useCall } from '../api/queries';
import { messages, useLanguage } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';
import { Checkbox } from '../ui/fields';

/** Stands for "PDF to a folder" in the list. No printer has an empty name. */
const FOLDER = '';

interface OptionsStepProps {
  readonly opened: OpenedFile;
  readonly printers: AssistantState['printers'];
  readonly onBack: () => void;
}

/** Asks for the printer and the options of this kiosk. */
export function OptionsStep({ opened, printers, onBack }: OptionsStepProps) {
  const [chosen, setChosen] = useState<string | null>(null);
  const [kioskMode, setKioskMode] = useState(true);
  const [printsAtOnce, setPrintsAtOnce] = useState(true);
  const [startAtLogin, setStartAtLogin] = useState(true);
  const test = useCall('testPrint');
  const install = useCall('finish');
  const busy = install.isPending || install.isSuccess;
  const named = printers.flatMap(({ name, label }) => (name === null ? [] : [{ name, label }]));
  const printer = chosen ?? printers.find(({ isDefault }) => isDefault)?.name ?? FOLDER;
  const language = useLanguage();
  const finish = (event: FormEvent) => {
    event.preventDefault();
    const choices = { kioskMode, printsAtOnce, startAtLogin, language, printer: printer === FOLDER ? null : printer };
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
            setChosen(event.target.value);
            test.reset();
          }}
        >
          <option value={FOLDER}>{messages.print.folder}</option>
          {named.map(({ name, label }) => (
            <option key={name} value={name}>
              {label}
            </option>
          ))}
        </select>
      </label>
      {printer !== FOLDER && (
        <div className="assistant-test">
          <Button disabled={test.isPending} onClick={() => test.mutate(printer)}>
            {test.isPending ? messages.assistant.printing : messages.assistant.testPrint}
          </Button>
          <p role="status">{test.isSuccess ? messages.assistant.tested : ''}</p>
        </div>
      )}
      <Checkbox className="assistant-check" label={messages.assistant.printsAtOnce} checked={printsAtOnce} onChecked={setPrintsAtOnce} />
      <Checkbox className="assistant-check" label={messages.assistant.kioskMode} checked={kioskMode} onChecked={setKioskMode} />
      <Checkbox className="assistant-check" label={messages.assistant.startAtLogin} checked={startAtLogin} onChecked={setStartAtLogin} />
      <ErrorLine error={install.error ?? test.error} className="assistant-error" />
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
