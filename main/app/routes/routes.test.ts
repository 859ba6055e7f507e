import { beforeEach, describe, expect, expectTypeOf, it, vi } from 'vitest';
import { activeClerk } from '../../../shared/api/access';
import { DEFAULT_SETTINGS, EMPTY_CHECKOUT } from '../../../shared/api/defaults';
import type { RouteArgument, RouteTable, WindowMode } from '../../../shared/api/ipc';
import type { KioskView } from '../../../shared/api/service';
import type { SessionView } from '../../../shared/api/session';
import { PERMISSIONS, type Permission } from '../../../shared/constants';
import { localized } from '../../../shared/i18n/messages';
import type { Slip } from '../../io/printing';
import { makeReport } from '../../io/printing/testing/job';
import { readSlip } from '../../io/printing/testing/slip';
import { Inviter } from '../../maintenance/pairing/inviter';
import { electron, electronState, resetElectronState } from '../window/testing/electron';
import { createStartupRoutes } from './areas/startup';
import type { RouteDeps } from './deps';
import { createRouter } from './router';
import { createRunningRoutes, type KioskRoutes } from './routes';
import type { SettingsFile } from './settings';
import { hostileArguments, KIOSK_CASES } from './testing/routeCases';

beforeEach(resetElectronState);

/** The items of every fake sale. The second ticket has been claimed for printing, and so has the receipt of every sale except 2.1. */
const ITEMS = [{ event: 'match', tickets: [1, 2], printed: [0, 1] }];
const CLAIMED_TICKETS = [{ event: 'match', number: 2 }];
/** Sale 6.1 waits for pick-up, and 7.1 was picked up at another kiosk. */
const PICK_UPS = { '6.1': { pickUp: 'Kim' }, '7.1': { pickUp: 'Lee', pickedUp: { by: 'print', kiosk: 2, at: 0 } } };
const TICKET_FILE = '/data/tickets/sale.pdf';
const JOB = { sale: '2.1', kind: 'tickets', tickets: CLAIMED_TICKETS, file: TICKET_FILE };
const JOBS = [
  { ...JOB, id: 'own', clerk: 'ann' },
  { ...JOB, id: 'other', clerk: 'bob', file: 'bob.pdf' },
  { id: 'own-report', kind: 'report', clerk: 'ann', file: 'own-report.pdf' },
  { id: 'report', kind: 'report', clerk: 'bob', file: 'report.pdf' },
];

type Session = Pick<SessionView, 'state' | 'clerk'> & { readonly hasLog?: false };

function signedIn(...permissions: readonly Permission[]): Session {
  return { state: 'signed_in', clerk: { id: 'ann', name: 'Ann', active: true, permissions } };
}

/** The sessions to test: one clerk per permission, a clerk with no permissions, a locked screen, and nobody signed in. */
const ROLES: Readonly<Record<string, Session>> = {
  ...Object.fromEntries(PERMISSIONS.map((permission) => [permission, signedIn(permission)])),
  none: signedIn(),
  locked: { ...signedIn(...PERMISSIONS), state: 'locked' },
  signed_out: { state: 'signed_out', clerk: null },
};

function routesFor(session: Session, mode: WindowMode = 'plain', parts: object = {}): RouteTable {
  const view = () => ({
    session: { ...session, shift: { shift: 4_242 } },
    kiosk: { id: 1 },
    events: [{ holds: [{ n: 4, for: 'Smith' }] }],
    pending: [],
    incidents: ['guessing'],
    leftovers: [
      { kind: 'shift', shift: 1, kiosk: 1, days: 1, isInService: true },
      { kind: 'shift', shift: 2, kiosk: 2, days: 1, isInService: true },
      { kind: 'refunds', event: 'match', name: 'Match', tickets: 1 },
      { kind: 'postponed', event: 'cup', name: 'Cup' },
      { kind: 'reopened', event: 'gala', name: 'Gala' },
    ],
  });
  const deps = {
    kiosk: {
      service: {
        view,
        sale: (id: string) => ({
          items: ITEMS,
          receipts: { '2.1': 0, '5.1': 2 }[id] ?? 1,
          reversals: id >= '4.1' ? [{}] : [],
          ...PICK_UPS[id as keyof typeof PICK_UPS],
        }),
      },
      ...parts,
      session: {
        view: () => session,
        hasLog: session.hasLog ?? true,
        get clerk() {
          return activeClerk(session);
        },
      },
      actions: {
        view: (isVisible: (...action: string[]) => boolean) => ({
          actions: ['ann void', 'bob buy', 'bob void', 'bob shift']
            .filter((name) => isVisible(...name.split(' ')))
            .map((name) => ({ name })),
        }),
      },
    },
    queue: { view: () => ({ jobs: JOBS }), find: (id: string) => JOBS.find((job) => job.id === id) },
    desktop: { openPath: electron.openPath },
    mode,
  } as unknown as RouteDeps;
  return { ...createStartupRoutes(deps.kiosk, { get: () => DEFAULT_SETTINGS } as SettingsFile, mode), ...createRunningRoutes(deps) };
}

function routerFor(session: Session, routes = routesFor(session)) {
  return createRouter(
    routes,
    () => session,
    () => undefined,
  );
}

async function allowedRoles(name: string, argument: unknown, shift: object | null = null): Promise<string> {
  const roles: string[] = [];
  for (const [role, who] of Object.entries(ROLES)) {
    const session = { ...who, shift };
    const reply = await routerFor(session, { [name]: { ...routesFor(session)[name]!, handle: () => roles.push(role) } })(name, argument);
    if (!roles.includes(role)) expect(reply).toMatchObject({ ok: false, error: { code: session.state === role ? role : 'no_permission' } });
  }
  const clerkRoles = `${PERMISSIONS.join(' ')} none`;
  return roles.join(' ').replace(`${clerkRoles} locked signed_out`, 'anyone').replace(clerkRoles, 'clerk');
}

describe('an X report on paper', () => {
  const job = { id: 'x', kind: 'report', report: { shift: 3, z: null }, clerk: 'mia', file: 'x.pdf' };
  /** Returns the router of a clerk at a kiosk where the manager has printed Ann's shift, and the texts of the reports that it prints. */
  function setUp(session: Session, openShift = 3) {
    const printed: string[] = [];
    const deps = {
      kiosk: {
        service: { view: () => ({ kiosk: { id: 2 }, reserve: null, clockOffMs: 0 }) },
        session: { view: () => session, clerk: session.clerk, findShift: () => ({ shift: openShift }) },
        reports: { shifts: () => [makeReport()], shiftReport: makeReport },
        actions: { view: () => ({ actions: [] }) },
      },
      queue: { view: () => ({ jobs: [job] }), find: () => job, addReport: (_: unknown, slip: Slip) => printed.push(readSlip(slip)) },
      getPrintDeps: () => ({ site: { id: 'arena', currency: 'USD', timeZone: 'UTC', region: 'US' }, clerks: [], language: 'en' }),
      desktop: { openPath: electron.openPath },
    } as unknown as RouteDeps;
    return { call: routerFor(session, createRunningRoutes(deps)), printed };
  }

  it.each([
    [['sell', 'reprint'], false],
    [['sell', 'reports'], true],
  ] as const)('shows the expected cash to a clerk who may %j: %s', async (permissions, isShown) => {
    const { call, printed } = setUp(signedIn(...permissions));
    await call('printShiftReport', 3);
    await call('printDecision', { id: 'x', decision: 'copy' });
    expect(printed.map((text) => text.includes('$174.00'))).toEqual([isShown, isShown]);
    expect(await call('openFile', 'x.pdf')).toMatchObject({ ok: isShown });
  });

  it("is refused to a seller for another kiosk's shift", async () => {
    const { call } = setUp({ state: 'signed_in', clerk: { id: 'bob', name: 'Bob', active: true, permissions: ['sell'] } }, 4);
    expect(await call('printShiftReport', 3)).toMatchObject({ error: { code: 'no_permission' } });
  });
});

it.each(['demo', 'plain'] as const)('unplugs a kiosk only in the demo: %s', async (mode) => {
  const setUnplugged = vi.fn();
  await createRunningRoutes({ kiosk: { setUnplugged }, mode } as unknown as RouteDeps).setCable.handle('out');
  expect(setUnplugged).toHaveBeenCalledTimes(mode === 'demo' ? 1 : 0);
});

describe.each(Object.entries(KIOSK_CASES))('%s', (name, routeCase) => {
  it(`is for: ${routeCase.roles}`, async () => {
    expect(await allowedRoles(name, routeCase.validArgument)).toBe(routeCase.roles);
  });

  it('refuses malformed arguments', async () => {
    const router = routerFor(signedIn(...PERMISSIONS));
    for (const [description, argument] of [...hostileArguments(routeCase), ['an error', new Error('name')] as const])
      expect(await router(name, argument), description).toMatchObject({
        ok: false,
        error: { code: expect.stringMatching(/^misunderstood$|^limit_/) },
      });
  });
});

const order = (overrides: object) => ({ sale: '2.1', printer: null, paper: 'roll80', ...overrides });

it.each([
  ['print', order({ receipt: true }), 'sell reprint'],
  ['print', order({ receipt: true, sale: '3.1' }), 'reprint'],
  ['print', order({ receipt: true, sale: '4.1' }), 'sell reprint'],
  ['print', order({ receipt: true, sale: '5.1' }), 'reprint'],
  ['print', order({ tickets: CLAIMED_TICKETS }), 'reprint'],
  ['print', order({}), 'reprint'],
  ['print', order({ handOver: true }), 'reprint'],
  ['print', order({ sale: '6.1' }), 'sell reprint'],
  ['print', order({ sale: '7.1', tickets: [{ event: 'match', number: 1 }] }), 'reprint'],
  ['print', order({ sale: '7.1', handOver: true }), 'sell reprint'],
  ['printDecision', { id: 'other', decision: 'copy' }, 'reprint'],
  ['printDecision', { id: 'other', decision: 'printed' }, 'sell reprint'],
  ['printDecision', { id: 'report', decision: 'copy' }, 'sell reports'],
  ['openFile', 'bob.pdf', 'reprint'],
  ['openFile', 'own-report.pdf', 'sell reports'],
  ['openFile', 'report.pdf', 'reports'],
  ['openFile', 'export.csv', 'sell reports'],
  ['setSetting', { language: 'de' }, 'anyone'],
  ['setSetting', { theme: 'dark' }, 'anyone'],
  ['setSetting', { textSize: DEFAULT_SETTINGS.textSize }, 'anyone'],
  ['setSetting', { sound: DEFAULT_SETTINGS.sound }, 'clerk'],
  ['setSetting', { gate: { event: 'match', chosenAt: 0 } }, 'admit'],
  ['setSetting', { printsAtOnce: true }, 'sell reprint'],
  ['approve', { request: { op: 'stop' }, approval: { clerk: 'mia', pin: '4711' } }, 'anyone'],
])('%s %j is for: %s', async (name, argument, roles) => {
  expect(await allowedRoles(name, argument)).toBe(roles);
});

it.each(['openDrawer', 'openDrawerForSale'] as const)('%s is also for a seller while a shift is open', async (name) => {
  expect(await allowedRoles(name, KIOSK_CASES[name].validArgument, { shift: 1 })).toBe('sell clerks');
});

it('each route that takes a manager’s PIN checks it first, and only a repair may go without one', async () => {
  const checks: string[] = [];
  for (const [name, { validArgument }] of Object.entries(KIOSK_CASES)) {
    // These two pass the PIN on with their request.
    if (name === 'approve' || name === 'console' || !Object.hasOwn(Object(validArgument), 'approval')) continue;
    const requireManager = async (_: unknown, isRepair = false) => {
      checks.push(isRepair ? `${name} (a repair)` : name);
      throw new Error('wrong PIN');
    };
    const routes: RouteTable = createRunningRoutes({ kiosk: { session: { requireManager } } } as unknown as RouteDeps);
    await expect(routes[name]!.handle(validArgument as never), name).rejects.toThrow('wrong PIN');
  }
  expect(checks.join(', ')).toBe(
    'setStartup, restartForUpdate (a repair), startOver (a repair), chooseBackupTarget, emergencySheet, printEmergencySheet',
  );
});

it('the table has a case for each route', () => {
  expect(Object.keys(KIOSK_CASES).sort()).toEqual(Object.keys(routesFor(signedIn())).sort());
});

it('a kiosk without a log, at which everybody has all permissions, serves only the routes that are known to be harmless there', async () => {
  const session: Session = { ...signedIn(...PERMISSIONS), state: 'set_up', hasLog: false };
  const served: string[] = [];
  for (const [name, { validArgument }] of Object.entries(KIOSK_CASES)) {
    const reply = await routerFor(session, { [name]: { ...routesFor(session)[name]!, handle: () => null } })(name, validArgument);
    if (reply.ok) served.push(name);
  }
  // A new route must call `requireLog`, unless its handler asks the session, or it neither changes the machine nor reveals a secret.
  const harmless = `view windowMode settings textSizes logCrash checkout saveCheckout signIn checkResetCode resetPin signOut lock execute
    approve console actions acknowledge freshness log trace traceVersion traceTopics membershipChanges loss invitation cancelInvitation
    checkManager progress machine startup setStartup
    imports importFiles importFile stepUpdate restartForUpdate startOver sale refundFacts search codeLength gateGroups ticketCategory willCall
    gateTickets refunds report movements soldByPrice refundable attendance isShiftClosed lastCount shifts
    deposits deposit printDepositSlip printDropSlip printShiftReport shiftReport exportCsv
    exportWorkbook exportPdf openFile tickets ticketPicture print
    printDecision printQueue openSales openSaleDetails drives chooseBackupTarget emergencySheet drawResetCode
    printEmergencySheet backupProgress backUpNow setCable setSlowMotion setSplit stoppedKiosks guide setGuide noteSaleAttempt
    noteShownLog startKiosk changeDemo`;
  expect(served).toEqual(harmless.split(/\s+/));
});

it('a setting cannot hide behind one that anyone may change', async () => {
  expect(await routerFor(ROLES.locked!)('setSetting', { theme: 'dark', lockMinutes: 0 })).toMatchObject({
    error: { code: 'misunderstood' },
  });
});

it('a change without a request id does not compile', () => {
  type ExecuteArgument = RouteArgument<KioskRoutes['execute']>;
  expectTypeOf<{ op: 'void'; sale: string; id: string }>().toExtend<ExecuteArgument>();
  expectTypeOf<{ op: 'void'; sale: string }>().not.toExtend<ExecuteArgument>();
});

it('only the rows of the table are routes', async () => {
  for (const name of ['constructor', '__proto__', 'toString', '', ['view'], null])
    expect(await routerFor(signedIn())(name, undefined)).toMatchObject({ error: { code: 'misunderstood' } });
});

it('the view has customers’ names only for clerks who sell, and the shift only for a clerk', async () => {
  for (const [role, session] of Object.entries(ROLES)) {
    const view = JSON.stringify(await routerFor(session)('view', undefined));
    expect([view.includes('Smith'), view.includes('4242')], role).toEqual([role === 'sell', session.state === 'signed_in']);
  }
});

it('the view has incidents only for managers', async () => {
  for (const [role, session] of Object.entries(ROLES))
    expect(JSON.stringify(await routerFor(session)('view', undefined)).includes('guessing'), role).toBe(
      ['kiosks', 'clerks'].includes(role),
    );
});

it('the view has what is left over for those whom it concerns', async () => {
  const told: Record<string, string> = {
    sell: '1',
    void: 'refunds',
    reports: '1 2 refunds',
    events: 'refunds postponed reopened',
    clerks: '1 2',
    kiosks: '1 2 refunds postponed reopened',
  };
  for (const [role, session] of Object.entries(ROLES)) {
    const { leftovers } = ((await routerFor(session)('view', undefined)) as { value: KioskView }).value;
    expect(leftovers.map((leftover) => (leftover.kind === 'shift' ? leftover.shift : leftover.kind)).join(' '), role).toBe(
      told[role] ?? '',
    );
  }
});

it('clerks see their own actions, sellers also those that concern a customer, and managers all', async () => {
  const listing = (...names: string[]) => ({ value: { actions: names.map((name) => ({ name })) } });
  expect(await routerFor(signedIn('sell'))('actions', undefined)).toMatchObject(listing('ann void', 'bob buy', 'bob void'));
  expect(await routerFor(signedIn('admit'))('actions', undefined)).toMatchObject(listing('ann void'));
  expect(await routerFor(signedIn('clerks'))('actions', undefined)).toMatchObject(listing('ann void', 'bob buy', 'bob void', 'bob shift'));
});

it('the next clerk takes over the cart, but not the last sale', async () => {
  const session = { ...signedIn('sell') };
  const router = routerFor(session);
  const checkout = { ...EMPTY_CHECKOUT, cart: [{ event: 'match', category: 'adult', n: 1, price: 0 }], lastSaleId: '2.1' };
  await router('saveCheckout', checkout);
  expect(await router('checkout', undefined)).toMatchObject({ value: checkout });
  session.clerk = { ...session.clerk!, id: 'bob' };
  expect(await router('checkout', undefined)).toMatchObject({ value: { ...checkout, lastSaleId: null } });
});

it.each<[string, Session, string]>([
  ['its clerk is still there', signedIn('kiosks'), 'open'],
  ['the screen has locked', ROLES.locked!, 'none'],
  ['its clerk has signed out', ROLES.signed_out!, 'none'],
  ['another clerk has signed in', { state: 'signed_in', clerk: { ...signedIn('kiosks').clerk!, id: 'bob' } }, 'none'],
])('a pairing code that arrives after the page has cancelled it ends, unless its clerk is still there: %s', async (_, later, state) => {
  const approval = { clerk: 'ann', pin: '4711' };
  for (const [name, argument] of [
    ['console', { line: 'invite', approval }],
    ['approve', { request: { op: 'invite' }, approval }],
  ] as const) {
    const session = { ...signedIn('kiosks') };
    const inviter = new Inviter({ site: 'site', commandsVersion: () => 1, log: vi.fn(), onWrongCode: vi.fn() });
    const handle = async () => {
      // This happens while the PIN is being checked.
      Object.assign(session, later);
      await router('cancelInvitation', undefined);
      return { ok: true, op: 'invite', ...inviter.open([], vi.fn()) };
    };
    const router = routerFor(session, routesFor(session, 'plain', { inviter, service: { handle } }));
    expect(await router(name, argument), name).toMatchObject({ ok: true });
    expect(inviter.view().state, name).toBe(state);
  }
});

it('opens only files that the kiosk has saved, and never at a locked counter', async () => {
  const session = signedIn('sell');
  for (const file of ['/bin/sh', '/data/tickets/../../bin/sh', ''])
    expect(await routerFor(session)('openFile', file)).toEqual({ ok: false, error: localized('file_not_opened', file) });
  expect(await routerFor(session, routesFor(session, 'counter'))('openFile', TICKET_FILE)).toMatchObject({ ok: false });
  expect(electronState.calls).toEqual([]);
  expect(await routerFor(session)('openFile', TICKET_FILE)).toMatchObject({ ok: true });
  expect(electronState.calls).toEqual([`open ${TICKET_FILE}`]);
});
