import { expect, it } from 'vitest';
import type { KioskView } from '../../../../shared/api/service';
import type { FaultKind } from '../../../../shared/domain/site/faults';
import { CATALOGUES } from '../../../../shared/i18n';
import { localized } from '../../../../shared/i18n/messages';
import { AWAY, createSite, type Differences } from '../../../../shared/readiness/fixtures';
import { assessReadiness } from '../../../../shared/readiness/readiness';
import { statusWords } from '../../../../shared/terminal/site/status';
import type { HandlerDeps } from '../handler';
import { handleStatus } from './status';

const FAULTS = Object.keys({
  silent: 0,
  suspended: 0,
  disk_full: 0,
  disk_error: 0,
  disk: 0,
  processor: 0,
  link: 0,
  behind: 0,
} satisfies Record<FaultKind, 0>) as FaultKind[];
const KIOSK_TROUBLES: readonly Differences[] = [
  ...FAULTS.flatMap((fault) => [{ fault }, { fault, report: null }, { fault, report: { disk: null } }, { fault, ...AWAY }]),
  { membership: 'lost' },
  { isJoining: true, awaitedVoters: [1] },
];
const WARNINGS = [
  localized('keyring_not_saved'),
  localized('link_missing', 2),
  localized('clock_before_log', 'noon', 'midnight'),
  localized('reserve_quotas', 'Cup'),
];
const RESERVE = { alone: false, left: [], unreported: [], scans: 0, inside: [], reported: null };
const SITE_TROUBLES: readonly object[] = [
  ...WARNINGS.map((warning) => ({ warnings: [warning] })),
  { incidents: [{ kind: 'wrong-pin', at: [2], needsAttention: true }] },
  { reason: 'electing', notSellingCause: { kind: 'electing', reached: 2, members: 3 } },
  { problem: 'broken', notSellingCause: { kind: 'problem', said: localized('keyring_not_saved') } },
  {
    events: [{ id: 'cup', name: 'Cup' }],
    frozen: [{ id: '7.1', since: 0, state: 'open', items: [{ event: 'cup', n: 1, first: 1, last: 1 }] }],
  },
];
/** What kiosk 1 has in its ledger, and what it reports of that. */
const LEDGER_TROUBLES = [
  [{ alone: true }, { isSelling: false }],
  [{ unreported: ['7.1'] }, { unreported: 1 }],
  [{ scans: 1 }, { unreported: 1 }],
] as const;
const LEARNER = { membership: 'learner' } as const;
const SITES: Readonly<Record<string, readonly Differences[]>> = {
  'the only kiosk': [{}],
  'the only voter': [{}, LEARNER],
  'one of three voters': [{}, {}, {}, LEARNER],
  'a kiosk without a vote': [LEARNER, {}, {}, {}],
};

/** Returns whether each of the three says at kiosk 1 that all is well. */
function ask(kiosks: readonly Differences[], fields: object = {}) {
  const backup = { lastGoodAt: Date.now(), hasFailed: false, isOnOwnDisk: false };
  const facts = createSite(kiosks.map((kiosk) => (kiosk.report === null ? kiosk : { ...kiosk, report: { backup, ...kiosk.report } })));
  const view = { ...facts, role: 'follower', problem: null, reason: null, reserve: null, clockOffMs: 0, ...fields } as unknown as KioskView;
  const replica = { members: [], connectedPeers: [], reachesMajority: true };
  const deps = { self: { id: 1 }, feed: { view }, driver: { view: () => replica }, engine: { config: { self: {} }, shop: {} } };
  const response = handleStatus({ op: 'status', checks: true }, deps as unknown as HandlerDeps);
  return {
    // The first three lines say who the kiosk is.
    status: statusWords.formatResponse(response).split('\n').length === 3,
    doctor: response.checks!.every(({ state }) => state === 'good'),
    ready: assessReadiness(view, Date.now(), CATALOGUES.en).state === 'good',
  };
}

it.each(Object.entries(SITES))('`doctor` and "Ready for tonight?" give no all-clear where `status` gives none, at %s', (_name, kiosks) => {
  const change = (index: number, trouble: Differences) => kiosks.with(index, { ...kiosks[index], ...trouble });
  expect(ask(kiosks)).toEqual({ status: true, doctor: true, ready: true });
  const cases: [readonly Differences[], object?][] = [
    ...kiosks.flatMap(({ membership }, index) =>
      KIOSK_TROUBLES.filter(({ fault }) => fault === undefined || membership !== 'learner').map((trouble): [Differences[]] => [
        change(index, trouble),
      ]),
    ),
    ...SITE_TROUBLES.map((trouble): (typeof cases)[number] => [kiosks, trouble]),
    ...LEDGER_TROUBLES.map(([reserve, report]): (typeof cases)[number] => [change(0, { report }), { reserve: { ...RESERVE, ...reserve } }]),
  ];
  for (const args of cases) expect(ask(...args), JSON.stringify(args)).toEqual({ status: false, doctor: false, ready: false });

  // What `status` says at another kiosk arrives in that kiosk's report.
  for (const index of [...kiosks.keys()].slice(1))
    for (const report of [
      { slowLinks: [1, 2, 3] },
      { warnings: ['keyring_not_saved'] },
      { warnings: ['of_a_newer_version'] },
      { isSelling: false },
      { failure: 'disk_full' as const },
      null,
    ])
      expect(ask(change(index, { report })), JSON.stringify([index, report])).toMatchObject({ doctor: false, ready: false });
});
