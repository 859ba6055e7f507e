import { beforeEach, expect, it } from 'vitest';
import type { Startup } from '../../shared/api/assistant';
import type { Settings } from '../../shared/api/settings';
import { GateScreen } from '../gate/GateScreen';
import { KeptScansContext } from '../gate/useScanHistory';
import { MachineSettings } from '../kiosks/MachineSettings';
import { messages } from '../messages';
import { Printers } from '../printing/Printers';
import { ANN, fill, kiosk, makePrintQueue, makeSession, makeView, render, tap } from '../testing';
import { App, startStores } from './App';

beforeEach(() => {
  document.body.innerHTML = '<div id="root"></div>';
  return startStores();
});

const inMenu = (choice: string) => async () => {
  await render(<App />, { textSizes: [100, 125] });
  await tap(/: shift, lock and sign out$/, /^Language and appearance/, choice);
};

/** A setting that no screen offers does not compile. */
const CHANGES: Record<keyof Settings, () => Promise<void>> = {
  language: inMenu('Deutsch'),
  theme: inMenu(messages.theme.dark),
  textSize: inMenu('125%'),
  lockMinutes: inMenu(messages.settings.minutes(0)),
  sound: inMenu(messages.settings.sounds.off),
  async printsAtOnce() {
    await render(<Printers queue={makePrintQueue()} session={makeSession()} />);
    await tap('Print after each sale');
  },
  async gate() {
    await render(
      <KeptScansContext.Provider value={{ current: [] }}>
        <GateScreen view={makeView()} />
      </KeptScansContext.Provider>,
    );
    await fill(messages.gate.events, 'match');
  },
};

it.each(Object.entries(CHANGES))('a screen changes the setting %s', async (name, change) => {
  await change();
  expect(kiosk.calls('setSetting').flatMap(Object.keys)).toEqual([name]);
});

const STARTUP_LABELS: Record<keyof Startup, RegExp> = { kioskMode: /^Full screen/, startAtLogin: /^Start at login/ };

it.each(Object.entries(STARTUP_LABELS))('a manager changes %s, with the PIN', async (name, label) => {
  const startup = { kioskMode: true, startAtLogin: true };
  await render(<MachineSettings />, { startup, checkManager: undefined });
  await tap('Edit: This machine', ...'4711', 'Continue', label, 'Save');
  expect(kiosk.calls('setStartup')).toEqual([{ ...startup, [name]: false, approval: { clerk: ANN.id, pin: '4711' } }]);
});
