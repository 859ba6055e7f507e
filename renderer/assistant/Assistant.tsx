import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { FoundFile, OpenedFile } from '../../shared/api/assistant';
import { CATALOGUES } from '../../shared/i18n';
import { LANGUAGES, type Language } from '../../shared/i18n/languages';
import { routeQuery } from '../api/queries';
import { messages, setLanguage, useLanguage } from '../messages';
import { Segmented } from '../ui/fields';
import { CodeStep } from './CodeStep';
import { FileStep } from './FileStep';
import { OptionsStep } from './OptionsStep';

/** Interval for checking for USB sticks and printers. */
const POLL_MS = 2_000;

const STEPS = ['file', 'code', 'options'] as const;

/** Sets up this machine: the kiosk's file, its code, and some options. */
export function Assistant() {
  const language = useLanguage();
  const state = useQuery({ ...routeQuery('state'), refetchInterval: POLL_MS }).data ?? null;
  const [file, setFile] = useState<FoundFile | null>(null);
  const [opened, setOpened] = useState<OpenedFile | null>(null);
  const step = opened !== null ? 'options' : file !== null ? 'code' : 'file';
  const at = STEPS.indexOf(step) + 1;
  return (
    <main className="assistant">
      <header className="assistant-head">
        <h1>{messages.assistant.title}</h1>
        <Segmented
          label={messages.language.label}
          value={language}
          options={LANGUAGES.map((value) => ({ value, label: CATALOGUES[value].language.name }))}
          onChange={choose}
        />
      </header>
      <p className="assistant-step">{messages.assistant.stepOf(at, STEPS.length, messages.assistant.steps[step])}</p>
      {step === 'file' && <FileStep state={state} onFile={setFile} />}
      {file !== null && opened === null && <CodeStep file={file} onOpened={setOpened} onBack={() => setFile(null)} />}
      {opened !== null && (
        <OptionsStep
          opened={opened}
          printers={state?.printers ?? []}
          onBack={() => {
            setOpened(null);
            setFile(null);
          }}
        />
      )}
    </main>
  );
}

function choose(next: Language): void {
  document.documentElement.lang = next;
  setLanguage(next);
}
