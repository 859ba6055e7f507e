// @slow: it makes keys.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Response } from '../../../../shared/api/responses';
import type { CommandBase } from '../../../../shared/commands';
import type { AdmitCommand, AdmitRequest } from '../../../../shared/commands/gate/admit.format';
import type { PrintCommand } from '../../../../shared/commands/sales/print.format';
import { CODE_HEAD_LENGTH, type TicketCode } from '../../../../shared/domain/gate/codes';
import type { KeyRecord, KeyState } from '../../../../shared/domain/site/keys';
import { CATALOGUES } from '../../../../shared/i18n';
import { fakeLookUps } from '../../../core/engine/testing/lookUps';
import { digestCode, Ledger, ShopState } from '../../../core/tickets';
import { batch, buy, fakeEnrolment, recovery } from '../../../core/tickets/fixtures';
import { RESERVE_ID, TestBoxOffice } from '../../../core/tickets/testing/office';
import { Keyring } from '../../../io/site/keyring';
import { derivePublicKeys, enrolRoot, generateKeys, signEnrolment } from '../../../io/site/keys';
import type { SiteFiles } from '../../../io/site/siteFiles';
import { signTicketCode } from '../../../io/site/ticketCode';
import { member } from '../../../paxos/fixtures';
import { searchSales } from '../../../reports/sales/search';
import type { HandlerDeps } from '../handler';
import { addRefusalDetails, buildAdmit, handleVerify } from './admit';
import { addCodeDigests, readCode } from './codes';

const uid = 'uid00000';
const KEYS = new Map([1, 2, 3, 4, 99].map((kiosk) => [kiosk, generateKeys()]));
const enrol = (kiosk: number) => signEnrolment(uid, { kiosk, ...derivePublicKeys(KEYS.get(kiosk)!), by: 1 }, KEYS.get(1)!.signing);
const PINS = [enrolRoot(uid, 1, KEYS.get(1)!), enrol(2), enrol(3)];
const JOINER = enrol(4);
const toKey = (kiosk: number, state: KeyState): KeyRecord => ({ enrolment: PINS[kiosk - 1]!, state });

function sign(ticket: TicketCode, kiosk: number): string {
  return signTicketCode(ticket, { uid, kiosk, key: KEYS.get(kiosk)!.signing });
}

const toHead = (code: string) => code.slice(0, CODE_HEAD_LENGTH);

/** Returns the command with which a kiosk claims a ticket for printing, if it believes that the ticket has this secret. */
function buildClaim({ sale, event, number, secret }: TicketCode, kiosk: number, requestId: string): PrintCommand {
  const base = { requestId, kiosk, incarnation: `incarnation${kiosk}`, clerk: 'ann', issued: 0, at: 0 };
  const files = { site: { uid }, keys: KEYS.get(kiosk) } as SiteFiles;
  return addCodeDigests({ op: 'print', ...base, sale, tickets: [{ event, number }] }, files, { ticketSecret: () => secret });
}

/**
 * Runs a site of kiosks 1 and 2, each with a reserve, in which `change` happens halfway. Kiosk 1 has sold number 1 offline.
 * @returns the log's state before the change and at the end, and a ticket of each kind
 */
function runSite(change: (office: TestBoxOffice) => unknown) {
  const office = new TestBoxOffice(PINS);
  office.setMembers(1, 2);
  office.execute({ op: 'lend', kiosk: 2, incarnation: 'incarnation2', after: null, wanted: [{ event: 'match', n: 10 }] });
  const otherReserve = office.shop.applied;
  const sell = (kiosk: number): TicketCode => {
    const slot = office.shop.applied + 1;
    office.execute({ ...buy(`sale${slot}`, '1 match', { kiosk }), own: true, secret: 7 });
    const sale = office.shop.logTags.formatId(slot, 1);
    const ticket = { event: 'match', number: office.shop.sale(sale)!.items[0]!.tickets[0]!, sale, secret: 7 };
    return print(ticket, kiosk);
  };
  const print = (ticket: TicketCode, kiosk: number) => {
    expect(office.execute(buildClaim(ticket, kiosk, `claim${office.shop.applied}`))).toMatchObject({ ok: true });
    return ticket;
  };
  const replace = (ticket: TicketCode, kiosk: number) => {
    office.execute({ op: 'replace', kiosk, sale: ticket.sale, seed: '0'.repeat(32) });
    return print({ ...ticket, secret: office.shop.ticketSecrets(ticket).at(-1)! }, kiosk);
  };
  const [own, other, copied, replacement, toReplace] = [sell(1), sell(2), print(sell(2), 1), replace(sell(2), 1), sell(1)];
  const offline = { event: 'match', number: 1, sale: office.sellOffline('offline', '1 match').sale, secret: 7 };
  const before = office.shop.snapshot();
  change(office);
  const tickets = {
    'its own sale': own,
    'a copy that it printed': copied,
    'a replacement that it printed': replacement,
    'its offline sale': offline,
    'an unsold number of its reserve': { ...offline, sale: '3.1002', number: 9 },
    "another kiosk's earlier sale": other,
    'a later sale': sell(2),
    'a later replacement': replace(toReplace, 2),
    'a replaced code': toReplace,
    'an unknown secret': { ...own, secret: 8 },
    'a number that is not of the sale': { ...own, number: 99 },
    'a number that is not of its reserve': { ...offline, sale: '3.1002', number: 99 },
    "a number of another kiosk's reserve": { ...offline, sale: `${otherReserve}.1001`, number: 11 },
    'a sale that was never made': { ...own, sale: '2.1' },
    'a sale beyond the log': { ...own, sale: '9000.1' },
    'a reserve beyond the log': { ...own, sale: '9000.1001' },
  };
  return { before, after: office.shop.snapshot(), tickets };
}

type Site = ReturnType<typeof runSite>;
type Kind = keyof Site['tickets'];
/** A gate that is `behind` has not applied the change, but reaches the log. */
const MODES = ['online', 'offline', 'behind'] as const;

function openGate({ before, after }: Pick<Site, 'before' | 'after'>, mode: (typeof MODES)[number], keys: readonly KeyRecord[] = []) {
  const log = new ShopState(after);
  const shop = mode === 'behind' ? new ShopState(before) : log;
  const ledger = new Ledger(() => shop, []);
  const keyring = new Keyring(uid, [...PINS, JOINER], { keys, log: null });
  keyring.add(shop.roster.keys);
  const feed = { view: { connection: mode === 'offline' ? 'no_majority' : 'selling' } };
  const deps = {
    files: { keyring },
    feed,
    engine: { shop, ledger, ...fakeLookUps(shop, ledger), siteTime: 0 },
  } as unknown as HandlerDeps;
  const submit = (command: AdmitCommand) => {
    if (mode !== 'offline') return log.apply(log.applied + 1, batch(command))[0];
    const record = ledger.planCommand(command, 0, []);
    if ('ok' in record) return record;
    ledger.add(record);
    return record.result;
  };
  const admit = async (request: AdmitRequest, base: CommandBase) => {
    const command = await buildAdmit(request, base, deps);
    if ('ok' in command) return command;
    const response = submit(command) as Response;
    return response.ok ? response : addRefusalDetails(response, command, deps);
  };
  let count = 0;
  return {
    ledger,
    /** Returns "admitted", or the code or the reason of the refusal. */
    async scan(code: string) {
      const base = { requestId: `scan${count++}`, kiosk: 2, clerk: 'ann', issued: shop.applied, at: 0 };
      const response = await admit({ op: 'admit', code, gate: 'match' }, base);
      return response.ok ? 'admitted' : response.said!.code;
    },
    verify: (code: string) => handleVerify({ op: 'verify', code, gate: 'match' }, deps),
    search: (text: string) => searchSales({ text, limit: 1 }, { shop: () => log, readCode: (code) => readCode(code, keyring, log) }),
  };
}

const PRINTED: readonly Kind[] = ['its own sale', 'a copy that it printed', 'a replacement that it printed'];
const RESERVE: readonly Kind[] = ['its offline sale', 'an unsold number of its reserve'];
const LOGGED: readonly Kind[] = [...PRINTED, "another kiosk's earlier sale", 'a later sale', 'a later replacement'];
/** What an offline gate can't tell from a ticket that was issued during the outage. */
const NEWS: readonly Kind[] = ['an unknown secret', 'a sale beyond the log', 'a reserve beyond the log'];

const retire = (office: TestBoxOffice) => office.retire(1);
const steal = (office: TestBoxOffice) => office.steal();
const join = (office: TestBoxOffice) => office.execute({ op: 'enrol', ...fakeEnrolment(4, 'four', 1), enrolment: JOINER });
const importSale = (office: TestBoxOffice) => office.execute({ op: 'import', kiosk: 2, sale: office.ledger.unreportedSales()[0] });

interface Standing {
  readonly signer?: number;
  readonly steps: readonly ((office: TestBoxOffice) => unknown)[];
  /** The tickets with this signer that admit somebody. If `isTrusted`, an offline gate also admits NEWS. */
  readonly valid: readonly Kind[];
  readonly isTrusted?: true;
}

const STANDINGS: Readonly<Record<string, Standing>> = {
  'a member': { steps: [], valid: [...LOGGED, ...RESERVE], isTrusted: true },
  'without a vote': { steps: [(office) => office.setMembers(2)], valid: [...LOGGED, ...RESERVE], isTrusted: true },
  'in the site file': { signer: 3, steps: [], valid: LOGGED, isTrusted: true },
  joining: { signer: 4, steps: [join], valid: LOGGED, isTrusted: true },
  'retired while joining': {
    signer: 4,
    steps: [join, (office) => office.execute({ op: 'change', change: { kind: 'retire', kiosk: 4 }, outcome: 'done' })],
    valid: ['a copy that it printed', 'a replacement that it printed'],
  },
  unknown: { signer: 99, steps: [], valid: [] },
  'retired with a reserve': { steps: [retire], valid: [...PRINTED, ...RESERVE] },
  'retired after settling': { steps: [(office) => office.settle(), retire], valid: [...PRINTED, 'its offline sale'] },
  'retired and written off': { steps: [retire, (office) => office.writeOff(1)], valid: [...PRINTED, 'its offline sale'] },
  'retired, imported and written off': {
    steps: [retire, importSale, (office) => office.writeOff(0)],
    valid: [...PRINTED, 'its offline sale'],
  },
  'retired, with its reserve written off as stolen': {
    steps: [retire, (office) => office.execute({ op: 'write-off', reserve: RESERVE_ID, soldUpTo: 'stolen' })],
    valid: PRINTED,
  },
  // The recovery may have lost its claim for a copy of the other kiosk's ticket.
  'left behind by a recovery': {
    steps: [(office) => office.apply({ ...recovery(), members: [member(2)] })],
    valid: [...PRINTED, ...RESERVE, "another kiosk's earlier sale"],
  },
  stolen: { steps: [steal, retire], valid: PRINTED },
  'stolen, but not removed yet': { steps: [steal], valid: PRINTED },
  // The log does not say whose claim a copy was.
  'only in the site file, and stolen': {
    signer: 3,
    steps: [(office) => office.execute({ op: 'stolen', kiosk: 2, kiosks: [3] })],
    valid: ['a copy that it printed', 'a replacement that it printed'],
  },
  'stolen and imported': { steps: [steal, retire, importSale], valid: [...PRINTED, 'its offline sale'] },
};

describe.each(Object.entries(STANDINGS))('the key of a kiosk that is %s', (standing, { signer = 1, steps, valid, isTrusted }) => {
  const site = runSite((office) => steps.map((step) => step(office)));
  const codes = Object.entries(site.tickets).map(([kind, ticket]) => [kind as Kind, sign(ticket, signer)] as const);

  it.each(MODES)('makes only the tickets that its standing allows, at a gate that is %s', async (mode) => {
    const [admitted, verified]: [Kind[], Kind[]] = [[], []];
    let gate = openGate(site, mode);
    for (const [kind, code] of codes) {
      const [verdict, outcome] = [await gate.verify(code), await gate.scan(code)];
      if (verdict.ok) verified.push(kind);
      if (outcome === 'admitted') {
        admitted.push(kind);
        // Several codes are for the same number, which must be unused for each.
        gate = openGate(site, mode);
      }
      if (!standing.includes('stolen')) expect(`${outcome} ${verdict.ok || verdict.message}`, kind).not.toContain('forged');
    }
    expect(admitted.sort()).toEqual([...valid, ...(isTrusted && mode === 'offline' ? NEWS : [])].sort());
    if (mode === 'offline' || (mode === 'online' && !isTrusted)) expect(verified.sort()).toEqual(admitted);
  });

  it.each(MODES)('gets the same verdict for a head if it has printed that code, and otherwise none, at a gate that is %s', async (mode) => {
    const printed: readonly Kind[] = signer === 1 ? [...PRINTED, 'a replaced code'] : [];
    // The printed codes are of different tickets, so no scan changes the verdict of another.
    const [codeGate, headGate] = [openGate(site, mode), openGate(site, mode)];
    for (const [kind, code] of codes) {
      const verdict = printed.includes(kind) ? await codeGate.scan(code) : 'code_unreadable';
      expect(await headGate.scan(toHead(code)), kind).toBe(verdict);
    }
  });

  it('selects no other ticket for a refund or a reprint', async () => {
    const allowed: readonly Kind[] = [
      ...valid,
      'a replaced code',
      ...(isTrusted ? (['its offline sale', 'a number that is not of the sale'] as const) : []),
    ];
    const gate = openGate(site, 'online');
    for (const [kind, code] of codes) {
      const { scanned } = await gate.search(code);
      if (!allowed.includes(kind)) expect(scanned, kind).toBeUndefined();
      else if (valid.includes(kind) && LOGGED.includes(kind)) expect(scanned, kind).toBeDefined();
    }
  });
});

describe.each(['online', 'offline'] as const)('an %s gate', (mode) => {
  it('believes a kiosk no further than the recovery that has lost its retirement', async () => {
    const site = runSite((office) => office.apply({ ...recovery(), members: [member(2)], keys: [toKey(3, 'retired')] }));
    const later = new ShopState(site.after);
    later.apply(later.applied + 1, { ...recovery(), generation: 3, members: [member(2)] });
    site.after = later.snapshot();
    const admitted: string[] = [];
    for (const [kind, ticket] of Object.entries(site.tickets))
      if ((await openGate(site, mode).scan(sign(ticket, 3))) === 'admitted') admitted.push(kind);
    expect(admitted).toEqual([...PRINTED, "another kiosk's earlier sale"]);
  });

  it("admits one person for each number of a retired kiosk's reserve, whatever the sale and the secret", async () => {
    const site = runSite(retire);
    const gate = openGate(site, mode);
    const ticket = site.tickets['its offline sale'];
    const results = [];
    for (const change of [{}, { secret: 8 }, { sale: '3.1002' }, { sale: '3.1003', secret: 9 }, { number: 2 }])
      results.push(await gate.scan(sign({ ...ticket, ...change }, 1)));
    expect(results).toEqual(['admitted', 'used_before', 'used_before', 'used_before', 'admitted']);
  });

  it('admits one person for each frozen number, if a kiosk that was left behind has signed it', async () => {
    const site = runSite((office) =>
      office.apply({ ...recovery([{ event: 'match', n: 1 }]), members: [member(2)], keys: [toKey(3, 'retired')] }),
    );
    const ticket = { ...site.tickets['its own sale'], sale: '9000.1', number: 26 };
    expect(await openGate(site, mode).verify(sign(ticket, 1))).toMatchObject({ ok: true, unreported: true, checked: 'log' });
    expect(await openGate(site, mode, [toKey(1, 'stolen')]).scan(sign(ticket, 1))).toBe('ticket_of_thief');
    expect(await openGate(site, mode).scan(sign(ticket, 3))).toBe('ticket_of_retired');
    const gate = openGate(site, mode);
    const results = [];
    const takenId = site.tickets['its own sale'].sale;
    for (const change of [{}, { secret: 8 }, { sale: '9001.1001' }, { sale: takenId }, { sale: takenId, number: 27, secret: 8 }])
      results.push(await gate.scan(sign({ ...ticket, ...change }, 1)));
    expect(results).toEqual(['admitted', 'used_before', 'used_before', 'used_before', 'admitted']);
    // An id without the tag is not newer than this log, whatever its slot.
    for (const signer of [1, 2]) expect(await gate.scan(sign({ ...ticket, number: 90 }, signer))).toBe('sale_lost');
  });

  it('does with a frozen ticket of a stolen kiosk what the window says', async () => {
    const site = runSite((office) => {
      office.apply({ ...recovery([{ event: 'match', n: 1 }]), members: [member(2)] });
      office.execute({ op: 'stolen', kiosk: 2, kiosks: [1] });
    });
    const code = sign({ ...site.tickets['its own sale'], sale: '9000.1', number: 26 }, 1);
    expect(await openGate(site, mode, [toKey(1, 'stolen')]).scan(code)).toBe('ticket_of_thief');
    const refusals = { en: /refuse .* marked as stolen/, de: /weist .* ab, .* als gestohlen/ } satisfies Record<
      keyof typeof CATALOGUES,
      RegExp
    >;
    for (const [language, refusal] of Object.entries(refusals)) {
      expect(CATALOGUES[language as keyof typeof refusals].flows.recover.gates).toMatch(refusal);
    }
  });

  it('acts on a theft, a retirement or a restore that only its keyring knows of', async () => {
    const site = runSite(() => {});
    const scan = (kind: Kind, state: KeyState) => openGate(site, mode, [toKey(1, state)]).scan(sign(site.tickets[kind], 1));
    for (const kind of NEWS)
      for (const state of ['left_behind', 'retired', 'stolen'] as const) expect(await scan(kind, state)).not.toBe('admitted');
    expect(await scan('its own sale', 'stolen')).toBe('admitted');
    expect(await scan('its offline sale', 'stolen')).toBe('ticket_of_thief');
    expect(await scan('its offline sale', 'left_behind')).toBe('admitted');
  });

  it('refuses new tickets of a kiosk that was only in the site file before a restore', async () => {
    const site = runSite((office) => office.apply({ ...recovery(), members: [member(2)] }));
    const scan = (kind: Kind) => openGate(site, mode).scan(sign(site.tickets[kind], 3));
    expect(await scan('a copy that it printed')).toBe('admitted');
    for (const kind of ['a later sale', 'a later replacement'] as const) expect(await scan(kind)).toBe('ticket_of_retired');
  });

  it('says why it refuses a signer', async () => {
    const scan = (site: Site, kind: Kind, signer = 1) => openGate(site, mode).scan(sign(site.tickets[kind], signer));
    const [retired, stolen] = [runSite(retire), runSite(steal)];
    expect(await scan(retired, 'a sale beyond the log')).toBe('ticket_of_retired');
    expect(await scan(retired, 'a replaced code')).toBe('ticket_replaced');
    expect(await scan(retired, 'its offline sale', 2)).toBe('not_reported_by');
    expect(await scan(retired, 'its own sale', 99)).toBe('signer_unknown');
    expect(await scan(stolen, 'a sale beyond the log')).toBe('ticket_of_thief');
    expect(await scan(stolen, 'an unknown secret')).toBe('ticket_forged');
  });

  it("does not call another log's ticket forged, because that log may have given the signer's number to another key", async () => {
    const site = runSite(() => {});
    const ticket = site.tickets['its own sale'];
    const signer = { uid, kiosk: 2, key: generateKeys().signing };
    const scan = (sale: string) => openGate(site, mode).scan(signTicketCode({ ...ticket, sale }, signer));
    expect([await scan(ticket.sale), await scan(`${ticket.sale}.k3f`)]).toEqual(['code_forged', 'code_of_other_log']);
  });
});

it('raises an alarm for what a gate has admitted offline before it heard of the retirement', () => {
  const { after, tickets } = runSite(retire);
  const log = new ShopState(after);
  const report = { requestId: 'report', offline: 'scan', kiosk: 2, clerk: 'ann', issued: 0, at: 0, gate: 'match' };
  log.apply(log.applied + 1, batch({ op: 'admit', action: 'in', ...report, ...tickets['a later sale'], signer: 1 }));
  expect(log.reserves.alarms).toMatchObject([{ note: { kind: 'admitted_invalid' } }]);
  expect(log.sale(tickets['a later sale'].sale)).toMatchObject({ items: [{ states: ['good'] }] });
});

describe('the head of a code', () => {
  const FIRST: TicketCode = { sale: '4.1', event: 'match', number: 11, secret: 7 };
  const SECOND: TicketCode = { ...FIRST, number: 12 };
  const openGateOf = ({ shop }: TestBoxOffice, mode: 'online' | 'offline' = 'online') =>
    openGate({ before: shop.snapshot(), after: shop.snapshot() }, mode);
  const scanHead = (office: TestBoxOffice, ticket: TicketCode, signer = 1) => openGateOf(office).scan(toHead(sign(ticket, signer)));

  function sellTwo() {
    const office = new TestBoxOffice(PINS);
    office.execute({ ...buy('sale', '2 match'), secret: 7 });
    return office;
  }

  it('is good for its own ticket alone, and at each kiosk that has printed it', async () => {
    const office = sellTwo();
    for (const kiosk of [1, 2]) office.execute(buildClaim(FIRST, kiosk, `claim${kiosk}`));
    expect(await scanHead(office, SECOND)).toBe('code_unreadable');
    office.execute(buildClaim(SECOND, 1, 'second'));
    const gate = openGateOf(office);
    const verdicts = [];
    for (const code of [sign(FIRST, 2), sign(FIRST, 1), sign(SECOND, 1)]) verdicts.push(await gate.scan(toHead(code)));
    expect(verdicts).toEqual(['admitted', 'used_before', 'admitted']);
  });

  it('has the same digest in every release, because logs outlive the program', () => {
    expect(digestCode('QK3'.padEnd(CODE_HEAD_LENGTH, '7'), { ticket: FIRST, signer: 1 })).toBe('9GdRTJlqQURjufMv9xHr4N');
  });

  it('is stored once, however often the ticket is printed', () => {
    const office = sellTwo();
    for (const id of ['original', 'copy']) office.execute(buildClaim(FIRST, 1, id));
    expect(office.shop.snapshot().parts.find(({ kind }) => kind === 'digests')!.bytes).toHaveLength(31);
  });

  it('stays the old code if its claim reaches the log after a replacement', async () => {
    const office = sellTwo();
    office.execute({ op: 'replace', sale: FIRST.sale, seed: '0'.repeat(32) });
    office.execute(buildClaim(FIRST, 1, 'late'));
    expect(await scanHead(office, FIRST)).toBe('ticket_replaced');
  });

  it('opens nothing if its digest is filed under another ticket or kiosk', async () => {
    for (const change of [{ tickets: [{ event: 'match', number: SECOND.number }] }, { kiosk: 2 }]) {
      const office = sellTwo();
      expect(office.execute({ ...buildClaim(FIRST, 1, 'claim'), ...change })).toMatchObject({ ok: true });
      expect(await scanHead(office, FIRST)).toBe('code_unreadable');
    }
  });

  it("is not believed from a lost kiosk's ledger, where anybody with its disk could have put it", async () => {
    const head = 'QK3'.padEnd(CODE_HEAD_LENGTH, '7');
    const planted = { ...buildClaim(FIRST, 2, 'report'), offline: 'claim', digests: [digestCode(head, { ticket: FIRST, signer: 2 })] };
    const scanAfter = (command: PrintCommand) => {
      const office = sellTwo();
      office.execute(command);
      return openGateOf(office).scan(head);
    };
    expect([await scanAfter(planted), await scanAfter({ ...planted, importedBy: 1 })]).toEqual(['admitted', 'code_unreadable']);
  });

  it('is refused like the whole code if the gate lacks the key of its signer', async () => {
    const office = sellTwo();
    office.execute(buildClaim(FIRST, 99, 'claim'));
    expect(await scanHead(office, FIRST, 99)).toBe('signer_unknown');
  });

  it('is known at once to the kiosk that sold it offline, and to the others when it is reported', async () => {
    const office = new TestBoxOffice(PINS);
    const sale = office.sellOffline('offline', '2 match');
    const ticket = { sale: sale.sale, event: 'match', number: 2, secret: 7 };
    const claim = office.ledger.planCommand(buildClaim(ticket, 1, 'claim'), 0, []);
    if ('ok' in claim) throw new Error(claim.message);
    office.ledger.add(claim);
    const ownGate = openGateOf(office, 'offline');
    for (const record of [{ t: 'sale', sale } as const, claim]) ownGate.ledger.add(record);
    expect(await ownGate.scan(toHead(sign(ticket, 1)))).toBe('admitted');
    expect(await scanHead(office, ticket)).toBe('code_unreadable');
    office.settle();
    office.execute(office.ledger.listReportableCommands(1)[0]!);
    expect(await scanHead(office, ticket)).toBe('admitted');
  });

  it('never yields another ticket, however codes are cut, garbled or joined', async () => {
    const office = sellTwo();
    for (const ticket of [FIRST, SECOND]) office.execute(buildClaim(ticket, 1, `claim${ticket.number}`));
    const keyring = new Keyring(uid, PINS);
    const [code, other] = [sign(FIRST, 1), sign(SECOND, 1)];
    const position = fc.oneof(fc.nat(CODE_HEAD_LENGTH), fc.nat(code.length));
    const texts = fc.oneof(
      position.map((end) => code.slice(0, end)),
      fc
        .tuple(position, fc.nat(2), fc.stringMatching(/^[\dA-HJKMNP-TV-Z]{0,2}$/))
        .map(([at, n, more]) => code.slice(0, at) + more + code.slice(at + n)),
      fc.tuple(position, position).map(([end, start]) => code.slice(0, end) + other.slice(start)),
      position.map((at) => code.slice(0, at) + other.slice(at)),
    );
    await fc.assert(
      fc.property(texts, fc.boolean(), (whole, isEarly) => {
        const text = isEarly ? toHead(whole) : whole;
        const result = readCode(text, keyring, office.shop, office.ledger);
        const expected = [code, other].findIndex((genuine) => [genuine, toHead(genuine)].includes(text));
        expect(result.ok ? result.number : undefined).toBe([FIRST, SECOND][expected]?.number);
      }),
      { numRuns: 1_000 },
    );
  });
});
