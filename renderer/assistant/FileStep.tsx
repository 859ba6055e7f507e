import { useMutation } from '@tanstack/react-query';
import { FileKey2, FolderOpen } from 'lucide-react';
import { type DragEvent, useState } from 'react';
import type { AssistantState, FoundFile } from '../../shared/api/assistant';
import { call } from '../api/call';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';

interface FileStepProps {
  readonly state: AssistantState | null;
  readonly onFile: (file: FoundFile) => void;
}

/** Asks for the kiosk's provisioning file: from a USB stick, by drag and drop, by a dialog, or as text. */
export function FileStep({ state, onFile }: FileStepProps) {
  const [over, setOver] = useState(false);
  // `load` takes the text of a file, or null to ask for a file in the system's dialog.
  const { mutate: load, error } = useMutation({
    mutationFn: (text: string | null) => (text === null ? call('choose') : call('read', text)),
    onSuccess: (file) => file !== null && onFile(file),
  });
  const drop = async (event: DragEvent) => {
    event.preventDefault();
    setOver(false);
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
        className="assistant-drop"
        data-over={over}
        data-testid="drop"
        onDragOver={(event) => {
          event.preventDefault();
          setOver(true);
        }}
        onDragLeave={() => setOver(false)}
        onDrop={drop}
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
