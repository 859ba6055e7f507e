import { ArchiveRestore, Link, Store } from 'lucide-react';
import { useState } from 'react';
import { CATALOGUES } from '../../shared/i18n';
import { LANGUAGES, type Language } from '../../shared/i18n/languages';
import { useRoute } from '../api/queries';
import { messages, setLanguage, useLanguage } from '../messages';
import { ErrorLine } from '../ui/errors';
import { SegmentedControl } from '../ui/fields';
import { CreateSite } from './CreateSite';
import { JoinSite } from './JoinSite';
import { RecoverySheetStep } from './RecoverySheetStep';
import { RestoreSite } from './RestoreSite';

const SETUP_FLOWS = [
  { name: 'create', Flow: CreateSite, Icon: Store },
  { name: 'join', Flow: JoinSite, Icon: Link },
  { name: 'restore', Flow: RestoreSite, Icon: ArchiveRestore },
] as const;

/** The setup assistant, shown when an installed app has no site yet. It offers to create, join or restore one. */
export function Assistant() {
  const language = useLanguage();
  const { data: state, error, refetch } = useRoute('setupState');
  const [flow, setFlow] = useState<(typeof SETUP_FLOWS)[number] | null>(null);
  const texts = messages.assistant;
  if (state === undefined) return <ErrorLine error={error} />;
  const { template, finished } = state;
  if (finished !== null) return <RecoverySheetStep {...finished} />;
  if (flow !== null)
    return (
      <flow.Flow template={template} onBack={() => setFlow(null)} onJoin={() => setFlow(SETUP_FLOWS[1])} onDone={() => void refetch()} />
    );
  return (
    <main className="assistant stack-wide">
      <header className="assistant-head cluster">
        <div>
          <h1>{texts.title}</h1>
          <p className="hint">{template === null ? texts.welcome : texts.installerFor(template.place || template.site)}</p>
        </div>
        <SegmentedControl
          label={messages.language.label}
          value={language}
          options={LANGUAGES.map((value) => ({ value, label: CATALOGUES[value].language.name }))}
          onChange={selectLanguage}
        />
      </header>
      {SETUP_FLOWS.map((choice) => (
        <button key={choice.name} type="button" className="large-choice flex-row assistant-flow" onClick={() => setFlow(choice)}>
          <choice.Icon aria-hidden="true" />
          <span>
            <strong>{texts.flows[choice.name].title}</strong>
            <span className="hint">{texts.flows[choice.name].hint}</span>
          </span>
        </button>
      ))}
    </main>
  );
}

function selectLanguage(next: Language): void {
  document.documentElement.lang = next;
  setLanguage(next);
}
