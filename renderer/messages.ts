import { useSyncExternalStore } from 'react';
import { CATALOGUES } from '../shared/i18n';
import type { Catalogue } from '../shared/i18n/catalogue';
import type { Language } from '../shared/i18n/languages';

/** The texts in the current language. Read them on each render instead of caching them, because the language can change. */
export let messages: Catalogue = CATALOGUES.en;

let currentLanguage: Language = 'en';
const listeners = new Set<() => void>();

export function setLanguage(language: Language): void {
  currentLanguage = language;
  messages = CATALOGUES[language];
  for (const listener of listeners) listener();
}

/** Returns the current language, and re-renders the component when it changes. */
export function useLanguage(): Language {
  return useSyncExternalStore(subscribe, () => currentLanguage);
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
