import { CATALOGUES } from '../../shared/i18n';
import { LANGUAGES, type Language } from '../../shared/i18n/languages';
import { messages, setLanguage, useLanguage } from '../messages';
import { SegmentedControl } from '../ui/fields';

/** The first screen of an installed app. */
export function Assistant() {
  const language = useLanguage();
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
    </main>
  );
}

function selectLanguage(next: Language): void {
  document.documentElement.lang = next;
  setLanguage(next);
}
