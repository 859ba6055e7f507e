import { allows } from '../../shared/api/access';
import type { SessionView } from '../../shared/api/session';
import { CATALOGUES } from '../../shared/i18n';
import { LANGUAGES } from '../../shared/i18n/languages';
import { useSettings } from '../api/useSettings';
import { messages, useLanguage } from '../messages';
import { Button } from '../ui/Button';
import { Dialog } from '../ui/Dialog';
import { Segmented, toOptions } from '../ui/fields';

const LOCK_MINUTES = [1, 5, 15, 0] as const;
const THEMES = ['system', 'light', 'dark', 'contrast'] as const;

/** Language and theme. A clerk also sets the sounds, and a manager the automatic lock. */
export function SettingsDialog({ session, onClose }: { session: SessionView; onClose: () => void }) {
  const [{ theme, lockMinutes, sound }, change] = useSettings();
  const language = useLanguage();
  return (
    <Dialog title={messages.settings.title} onClose={onClose}>
      <Segmented
        label={messages.language.label}
        value={language}
        options={LANGUAGES.map((value) => ({ value, label: CATALOGUES[value].language.name }))}
        onChange={(next) => change({ language: next })}
      />
      <Segmented
        label={messages.theme.label}
        value={theme}
        options={toOptions(THEMES, messages.theme)}
        onChange={(next) => change({ theme: next })}
      />
      {allows(session, ['clerks']) && (
        <Segmented
          label={messages.settings.lock}
          value={String(lockMinutes)}
          options={LOCK_MINUTES.map((n) => ({ value: String(n), label: messages.settings.minutes(n) }))}
          onChange={(next) => change({ lockMinutes: Number(next) })}
        />
      )}
      {allows(session, 'clerk') && (
        <Segmented
          label={messages.settings.sound}
          value={sound ? 'on' : 'off'}
          options={toOptions(['on', 'off'] as const, messages.settings.sounds)}
          onChange={(next) => change({ sound: next === 'on' })}
        />
      )}
      <div className="dialog-actions">
        <Button kind="primary" onClick={onClose}>
          {messages.common.done}
        </Button>
      </div>
    </Dialog>
  );
}
