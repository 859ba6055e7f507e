import { expect, it, vi } from 'vitest';
import type { KioskView } from '../../shared/api/service';
import { localized } from '../../shared/i18n/messages';
import { AWAY, createSite, type Differences } from '../../shared/readiness/fixtures';
import { makeView, render, tap, texts } from '../testing';
import { ReadyScreen } from './ReadyScreen';

const FAULTS = '[data-testid=ready-faults] > li';

async function open(differences: readonly Differences[], fields: Partial<KioskView> = {}) {
  const view = makeView({ kiosks: createSite(differences).kiosks, ...fields });
  const onPrinters = vi.fn();
  await render(<ReadyScreen view={view} onBack={() => {}} onPrinters={onPrinters} />, { view });
  return onPrinters;
}

it('has the faults first, the worst at the top, and folds away all that is good', async () => {
  const report = { printer: { label: null, state: 'ready' } } as const;
  const onPrinters = await open([{ report }, { report }, AWAY]);
  const faults = texts(FAULTS);
  expect(faults[0]).toMatch(/3.* · Links Can’t be reached.*Switch it on/);
  expect(faults.at(-1)).toMatch(/^Kiosks 1, 2 · Printer No printer.*To print on paper/);
  expect(texts('.job')).toEqual([expect.stringContaining(`${faults.length} things need attention`)]);
  expect(texts('[data-check][data-state=good]')).toEqual(texts('details:not([open]) [data-check]'));
  expect(texts('summary')).toEqual([expect.stringMatching(/^\d+ checks have passed$/), 'Which kiosks can be switched off?']);
  await tap('Set up the printer', /Links Can’t be reached/);
  expect([onPrinters.mock.calls.length, texts(FAULTS)[0]]).toEqual([1, expect.stringMatching(/Last known.*GB free/)]);
});

it('titles a warning with what is the matter, and has one row for the conflicts of the gates', async () => {
  const warnings = [
    localized('reserve_quotas', 'Cup; final'),
    localized('note_admitted_invalid', 8, 'Match', '4.1', 2, '7:03'),
    localized('note_guest_invalid', 'Students', 'Cup', 3, '7:06'),
  ];
  await open([{}], { warnings });
  expect(texts('[data-check=warnings] strong')).toEqual([
    expect.stringMatching(/^Kiosks keep no reserve of Cup; final/),
    'Conflicts from offline gates',
  ]);
  expect(texts('[data-check=warnings] .ready-remedy')).toEqual([
    expect.stringMatching(/^[A-Z].*a quota to sell offline\.$/),
    'Open Gate, and tap the red button to see them.',
  ]);
});
