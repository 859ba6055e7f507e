import { useSyncExternalStore } from 'react';
import { DEFAULT_REGION } from '../shared/domain/site/region';
import { CATALOGUES } from '../shared/i18n';
import type { Catalogue } from '../shared/i18n/catalogue';
import type { Language } from '../shared/i18n/languages';
import type { LocalizedMessage } from '../shared/i18n/messages';
import { NO_NAMES, nameIds, type SiteNames } from '../shared/i18n/names';

/** The texts in the current language. Read them on each render instead of caching them, because the language can change. */
export let messages: Catalogue = showNames(CATALOGUES.en);

let siteNames = NO_NAMES;

export function setSiteNames(names: SiteNames): void {
  siteNames = names;
}

/** Replaces the ids in a message by names. `messages.formatMessage` does so by itself. */
export function withNames(message: LocalizedMessage): LocalizedMessage {
  return nameIds(message, siteNames);
}

function showNames(catalogue: Catalogue): Catalogue {
  return { ...catalogue, formatMessage: (message) => catalogue.formatMessage(withNames(message)) };
}

/** The site's region, for `ui/format.ts`. Like `messages`, it can change. */
export let region = DEFAULT_REGION;

let currentLanguage: Language = 'en';
const listeners = new Set<() => void>();

export function setLanguage(language: Language): void {
  currentLanguage = language;
  messages = showNames(CATALOGUES[language]);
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
