import { QueryClientProvider } from '@tanstack/react-query';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { findZoneRegion, getMachineTimeZone, guessLanguageRegion } from '../../shared/domain/site/region';
import { queryClient } from '../api/queries';
import { applySettings } from '../api/useSettings';
import { CallProgress } from '../features/feedback/Progress';
import { ScreenKeyboard } from '../input/keyboard/ScreenKeyboard';
import { recognizeTaps } from '../input/touch';
import { interceptScans } from '../input/useScan';
import { setRegion } from '../messages';
import { Assistant } from './Assistant';
import '@fontsource-variable/inter/index.css';
import '../ui/tokens.css';
import '../ui/base.css';
import '../ui/dialog.css';
import '../ui/page.css';
import '../ui/list.css';
import './assistant.css';

applySettings();
// There is no site yet, so the machine's time zone has to say where we are.
const languageRegion = guessLanguageRegion(navigator.language);
setRegion(findZoneRegion(getMachineTimeZone(), languageRegion) ?? languageRegion);
interceptScans();
recognizeTaps();
createRoot(document.getElementById('root')!).render(
  <StrictMode>
    <QueryClientProvider client={queryClient}>
      <Assistant />
      <CallProgress />
    </QueryClientProvider>
    <ScreenKeyboard />
  </StrictMode>,
);
