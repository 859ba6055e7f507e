import { expect, it } from 'vitest';
import { parseLine } from '../../shared/api/commandLine';
import type { ConsoleOutput } from '../../shared/api/ipc';
import { refusalFactory } from '../../shared/api/responses';
import type { Approval, RequiredApproval } from '../../shared/api/session';
import type { ClerkView } from '../../shared/domain/clerks/clerks';
import { messageFields } from '../../shared/i18n/messages';
import { VENUE_SETTINGS } from '../../shared/testing/venue';
import { messages } from '../messages';
import { fill, findAll, kiosk, makeSession, makeView, press, render, tap, textOf } from '../testing';
import { ConsoleScreen } from './ConsoleScreen';
import { hidePins } from './hidePins';
import { useConsole } from './useConsole';

const ANN: ClerkView = { id: 'ann', name: 'Ann', permissions: ['kiosks'], active: true };
const MIA: ClerkView = { id: 'mia', name: 'Mia', permissions: ['events'], active: true };
const view = makeView({ session: makeSession({ clerk: ANN, clerks: [ANN, MIA] }) });
const refuse = refusalFactory('event');

function Screen() {
  return <ConsoleScreen log={useConsole(true)} view={view} />;
}

async function run(line: string, respond: (approval: Approval | null) => ConsoleOutput): Promise<void> {
  await render(<Screen />, { view, console: ({ approval }) => respond(approval), checkManager: undefined });
  await fill(messages.commandConsole.prompt, line);
  await tap(messages.commandConsole.run);
}

const askFor = (needs: RequiredApproval) => (approval: Approval | null) => {
  if (approval?.pin === '4711') return { ok: true, text: 'it is done' };
  const pinRefusal = approval
    ? refuse('wrong_pin', messageFields('wrong_pin'))
    : { ...refuse('not_permitted', messageFields('needs_pin')), needs };
  return { ok: false, text: pinRefusal.message, pinRefusal };
};

async function enterPin(pin: string): Promise<void> {
  await fill(messages.approval.pin, pin);
  await tap(findAll('[type=submit]')[0]!);
}

it('asks those who may approve a command, until the PIN is right', async () => {
  await run('event close match', askFor('events'));
  for (const text of [messages.approval.title, 'event close match', 'Mia']) expect(textOf()).toContain(text);
  expect(textOf()).not.toContain('Ann');
  await enterPin('9999');
  expect(textOf()).toMatch(/Ask a manager.*wrong/i);
  await enterPin('4711');
  expect(textOf()).toContain('it is done');
  expect(kiosk.calls('console').at(-1)).toEqual({ line: 'event close match', approval: { clerk: 'mia', pin: '4711' } });
});

it('runs a command for the kiosks with the PIN', async () => {
  await run('stop', askFor('kiosks'));
  await enterPin('4711');
  expect(textOf()).toContain('it is done');
});

it('sends a typed PIN, but neither shows nor recalls it', async () => {
  const line = 'clerk add bob 4711';
  await run(line, () => ({ ok: false, text: 'what is "4711"?' }));
  await tap(findAll('input')[0]!);
  await press('{ArrowUp}');
  expect(kiosk.calls('console')).toMatchObject([{ line }]);
  expect(findAll('input')).toMatchObject([{ value: 'clerk add bob ••••' }]);
  expect(textOf()).not.toContain('4711');
});

it.each([
  ...['--pin 4711', '--pin=4711', '--PIN "4711"', '--pin4711', '-pin 4711', '--pn 4711', '--pin 47 11', '4711'].map(
    (rest) => `clerk add b ${rest}`,
  ),
  ...['clrek change b --pn 4711', 'add bob --pin 4711', 'pin 4711', '4711'],
])('hides the PIN of %s, also in its refusal', (line) => {
  const parsed = parseLine(line, VENUE_SETTINGS)!;
  expect(hidePins(line)).not.toMatch(/47|11/);
  expect(hidePins(line, parsed.ok ? '' : parsed.message)).not.toContain('4711');
});

it.each(['shift open 1000 --clerk ann', 'event create spin2027 --capacity 5000', 'clerk disable gate2'])('hides nothing in %s', (line) => {
  expect(hidePins(line)).toBe(line);
});
