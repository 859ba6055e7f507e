import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { ScreenKeyboard } from '../keyboard/ScreenKeyboard';
import { LANGUAGES, setLanguage } from '../messages';
import { Assistant } from './Assistant';
import '@fontsource-variable/inter/index.css';
import '../common/tokens.css';
import '../common/base.css';
import './assistant.css';

const language = LANGUAGES.find((known) => navigator.language.startsWith(known)) ?? 'en';
setLanguage(language);
document.documentElement.lang = language;
document.documentElement.dataset.theme = 'system';
createRoot(document.getElementById('root')!).render(
  <StrictMode>
    <Assistant />
    <ScreenKeyboard />
  </StrictMode>,
);
