import { DEFAULT_SETTINGS } from '../../shared/api/defaults';
import type { Settings } from '../../shared/api/settings';
import { matchLanguage } from '../../shared/i18n/languages';
import { setLanguage } from '../messages';
import { call } from './call';
import { getCached, queryClient, useRoute } from './queries';

/** Returns the settings of this window, and a function that applies and saves a partial change to them. */
export function useSettings(): readonly [Settings, (change: Partial<Settings>) => void] {
  return [useRoute('settings').data ?? DEFAULT_SETTINGS, updateSettings];
}

export function currentSettings(): Settings {
  return getCached('settings') ?? DEFAULT_SETTINGS;
}

/** Shows a change at once, and takes it back if it is refused. */
function updateSettings(patch: Partial<Settings>): void {
  const show = (settings: Settings) => {
    queryClient.setQueryData(['settings'], settings);
    applySettings();
  };
  const previous = currentSettings();
  show({ ...previous, ...patch });
  call('setSetting', patch).catch(() => show(previous));
}

/** Applies the language and theme settings to the page. Until the settings are loaded, the system's language and theme are used. */
export function applySettings(): void {
  const settings = currentSettings();
  const language = settings.language ?? matchLanguage(navigator.language);
  document.documentElement.dataset.theme = settings.theme;
  document.documentElement.lang = language;
  setLanguage(language);
}
