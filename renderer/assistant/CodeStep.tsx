import { type FormEvent, useState } from 'react';
import type { FoundFile, OpenedFile } from '../../shared/api/assistant';
import { useCall } from '../api/queries';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';

interface CodeStepProps {
  readonly file: FoundFile;
  readonly onOpened: (opened: OpenedFile) => void;
  readonly onBack: () => void;
}

/** Asks for the code that opens the file. */
export function CodeStep({ file, onOpened, onBack }: CodeStepProps) {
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
