import { ArchiveRestore, Link, Store } from 'lucide-react';
import { useState } from 'react';
import { CATALOGUES } from '../../shared/i18n';
import { LANGUAGES, type Language } from '../../shared/i18n/languages';
import { useCall, useRoute } from '../api/queries';
import { messages, setLanguage, useLanguage } from '../messages';
import { Button } from '../ui/Button';
import { useEffect } from '../ui/effects';
import { ErrorLine } from '../ui/errors';
import { SegmentedControl } from '../ui/fields';
import { CreateSite } from './CreateSite';
import { EmergencySheetStep } from './EmergencySheetStep';
import { JoinSite } from './JoinSite';
import { RestoreSite } from './RestoreSite';
import { StartOver } from './StartOver';

const FLOWS = {
  create: { Flow: CreateSite, Icon: Store },
  join: { Flow: JoinSite, Icon: Link },
  startOver: { Flow: StartOver, Icon: Link },
  restore: { Flow: RestoreSite, Icon: ArchiveRestore },
} as const;

/**
 * The setup assistant, shown when an installed app has no site yet. It offers to create, join or restore one. A kiosk that was stopped to
 * start over gets the same choices, and can go back to what it was.
 */
export function Assistant() {
  const language = useLanguage();
  const { data: state, error, refetch } = useRoute('setupState');
  const [flow, setFlow] = useState<keyof typeof FLOWS | null>(null);
  const goBack = useCall('cancelStartOver');
  const kioskLanguage = state?.startOver?.language;
  useEffect(() => {
    if (kioskLanguage) selectLanguage(kioskLanguage);
  }, [kioskLanguage]);
  const texts = messages.assistant;
  if (state === undefined) return <ErrorLine error={error} />;
  const { template, finished, startOver } = state;
  if (finished !== null) return <EmergencySheetStep {...finished} />;
  if (flow !== null) {
    const { Flow } = FLOWS[flow];
    const onJoin = () => setFlow(startOver === null ? 'join' : 'startOver');
    return <Flow template={template} onBack={() => setFlow(null)} onJoin={onJoin} onDone={() => void refetch()} />;
  }
  const choices = startOver === null ? (['create', 'join', 'restore'] as const) : (['startOver', 'restore', 'create'] as const);
  const welcome = template === null ? texts.welcome : texts.installerFor(template.place || template.site);
  return (
    <main className="assistant stack-wide">
      <header className="assistant-head cluster">
        <div>
          <h1>{startOver === null ? texts.title : texts.startOver.title}</h1>
          <p className="hint">{startOver === null ? welcome : texts.startOver.stopped}</p>
        </div>
        <SegmentedControl
          label={messages.language.label}
          value={language}
          options={LANGUAGES.map((value) => ({ value, label: CATALOGUES[value].language.name }))}
          onChange={selectLanguage}
        />
      </header>
      {choices.map((name) => {
        const { Icon } = FLOWS[name];
        return (
          <button key={name} type="button" className="large-choice flex-row assistant-flow" onClick={() => setFlow(name)}>
            <Icon aria-hidden="true" />
            <span>
              <strong>{texts.flows[name].title}</strong>
              <span className="hint">{startOver !== null && name === 'create' ? texts.startOver.createHint : texts.flows[name].hint}</span>
            </span>
          </button>
        );
      })}
      {startOver !== null && (
        <div className="assistant-actions strip">
          <Button disabled={goBack.isPending} onClick={() => goBack.mutate()}>
            {texts.startOver.back}
          </Button>
        </div>
      )}
    </main>
  );
}

function selectLanguage(next: Language): void {
  document.documentElement.lang = next;
  setLanguage(next);
}
