import { useSyncExternalStore } from 'react';
import { DEFAULT_REGION } from '../shared/domain/site/region';
import { CATALOGUES } from '../shared/i18n';
import type { Catalogue } from '../shared/i18n/catalogue';
import type { Language } from '../shared/i18n/languages';

/** The texts in the current language. Read them on each render instead of caching them, because the language can change. */
export let messages: Catalogue = CATALOGUES.en;

/** The site's region, for `ui/format.ts`. Like `messages`, it can change. */
export let region = DEFAULT_REGION;

let currentLanguage: Language = 'en';
const listeners = new Set<() => void>();

export function setLanguage(language: Language): void {
  currentLanguage = language;
  messages = CATALOGUES[language];
  for (const listener of listeners) listener();
}

export function setRegion(code: string): void {
  if (code === region) return;
  region = code;
  for (const listener of listeners) listener();
}

/** Returns the current language, and re-renders the component when it or the region changes. */
export function useLanguage(): Language {
  useSyncExternalStore(subscribe, () => region);
  return useSyncExternalStore(subscribe, () => currentLanguage);
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
