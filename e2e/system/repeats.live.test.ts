import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { encodeTicket, readSaleSecret } from '../../main/app/kiosk/testing/codes';
import { parseLine } from '../../shared/api/commandLine';
import type { MutatingRequest } from '../../shared/api/requests';
import { isFinal, type Response, type Success } from '../../shared/api/responses';
import { VENUE_SETTINGS } from '../../shared/testing/venue';
import { LiveSite } from '../harness/liveSite';
import { ALL_KINDS, toKind } from './requestKinds';

/** The fields that describe the site as it is at the time of the response, and not the request's outcome; see docs/client.md. */
const CURRENT_FIELDS = ['members', 'inForce', 'notLeading', 'notOnLists', 'details', 'missingGates', 'voided'];

function toOutcome(response: Response): object {
  // An import is no single command, so its slot is the newest.
  const current = response.op === 'import' ? ['slot'] : CURRENT_FIELDS;
  return Object.fromEntries(Object.entries(response).filter(([field]) => !current.includes(field)));
}

it('every repeated request gets its first response', async () => {
  const site = await LiveSite.create({ events: ['match=1000:1200'] });
  await site.editSite((file) => ({ ...file, events: file.events.map((event) => ({ ...event, keep: 10 })) }));
  await site.startSelling();
  const firsts: { readonly request: MutatingRequest; readonly response: Response }[] = [];
  let count = 0;

  /** Asks until the kiosk can decide, as its messages tell the user to. */
  async function ask(kiosk: number, request: MutatingRequest, isCatchingUp = false): Promise<Response> {
    let response: Response | undefined;
    const isAnswered = async () => {
      response = await site.ask(kiosk, request);
      return response.ok || (isFinal(response) && !(isCatchingUp && (response.mayBeRepeat || response.reason === 'unreachable')));
    };
    await expect.poll(isAnswered, { message: `${JSON.stringify(request)} at kiosk ${kiosk}` }).toBe(true);
    return response!;
  }
  function expectSame(response: Response, first: (typeof firsts)[number], when: string): void {
    expect.soft(toOutcome(response), `${toKind(first.request)} (${first.request.id}), ${when}`).toEqual(toOutcome(first.response));
  }
  function toRequest(input: string | MutatingRequest): MutatingRequest {
    const parsed = typeof input === 'string' ? parseLine(input, VENUE_SETTINGS)! : ({ ok: true, request: input } as const);
    if (!parsed.ok) throw new Error(`${input}: ${parsed.message}`);
    count += 1;
    return { ...(parsed.request as MutatingRequest), id: `r${count}` };
  }
  /** Moves the state on, with a request that is not repeated. */
  const once = <Op>(input: string | MutatingRequest) => site.askUntilOk(1, toRequest(input)) as Promise<Success<Op>>;
  /** Makes a request at kiosk 1, and repeats it there and at kiosk 2, both while it is in flight and afterwards. */
  async function run<Op>(input: string | MutatingRequest, reason?: string): Promise<Success<Op>> {
    const request = toRequest(input);
    // The effect of these depends on the kiosk, so another kiosk must not come first.
    const racers = ['shift', 'update', 'cancel', 'print', 'confirm'].includes(request.op) ? [1, 1] : [1, 1, 2];
    const [response, ...others] = await Promise.all(racers.map((kiosk) => ask(kiosk, request)));
    expect(response, JSON.stringify(request)).toMatchObject(reason === undefined ? { ok: true } : { reason });
    const first = { request, response: response! };
    firsts.push(first);
    for (const other of others) expectSame(other, first, 'in flight');
    for (const kiosk of [1, 2]) expectSame(await ask(kiosk, request), first, `at kiosk ${kiosk}`);
    return response as Success<Op>;
  }
  /** Gives the id of the last request to one that differs only in what its fingerprint leaves out. */
  async function expectRefusedAsOther(line: string): Promise<void> {
    const request = { ...toRequest(line), id: firsts.at(-1)!.request.id! };
    expect(await ask(2, request), line).toMatchObject({ reason: 'id_reused' });
  }
  async function repeatAll(kiosk: number, when: string): Promise<void> {
    for (const first of firsts) expectSame(await ask(kiosk, first.request, true), first, when);
  }

  await expect.poll(async () => (await site.status(1)).reserves?.length).toBe(3);
  const reserve = (await site.status(1)).reserves!.find(({ kiosk }) => kiosk === 3)!;
  const turn = await run<'update'>({ op: 'update', action: { kind: 'take-turn', package: '1.0.0-1' } });
  await run({ op: 'update', action: { kind: 'end-turn', turn: turn.slot } });
  await run('update finish', 'not_allowed');
  await site.kill(3);
  // A write-off is refused until the death of its kiosk is noticed.
  for (const kiosk of [1, 2]) await site.expectStatus(kiosk, { connected: [3 - kiosk] });
  const writeOff = toRequest(`write-off ${reserve.id} match=0`);
  await expect.poll(() => site.ask(1, writeOff)).toMatchObject({ ok: true });
  firsts.push({ request: writeOff, response: await ask(1, writeOff) });
  await run(`import ${site.dataFolder(3)}`);
  for (const kind of ['confirm', 'release']) await run(`withhold ${kind} 1-1`, 'not_allowed');

  await run('clerk add ann --pin 4711 --may all --name Ann');
  await run('clerk change ann --pin 4712');
  await expectRefusedAsOther('clerk change ann --pin 4713');
  await run({ op: 'reset-code', code: '7QK2M-0DX9T-ZB41H-RW6NE' });
  await run('site --name Hall');
  expect(await run('event create gala --capacity 50 --price adult=30 --reentry yes')).toMatchObject({ details: { isFree: false } });
  for (const line of ['change gala --capacity 60', 'close GALA', 'open gala']) await run(`event ${line}`);
  await run('event create rained --capacity 5 --price adult=20 --starts 2090-11-28T19:00:00-08:00');
  await run('event postpone rained');
  await once('event change rained --starts 2090-12-05T19:00:00-08:00');
  await run('event revalidate rained');
  await run('event cancel rained');
  await run('package create pair --price 50 --tickets adult=2');
  await run('buy 1 gala/package:pair');
  await run('package change pair --price 55 --tickets adult=3');
  await run('package withdraw pair');

  const { shift } = await run<'shift'>('shift open 10');
  for (const line of ['float 20', 'in 5 --reason change', 'out 5 --reason bank', 'drop 1', 'take-back 1']) await run(`shift ${line}`);
  await run('shift out 9999 --reason too much', 'not_allowed');
  await run('buy 2');
  await run('buy 99 gala', 'not_enough');
  const { hold } = await run<'hold'>('hold 2 --until 18:30 --for Smith');
  await run(`buy 1 --hold ${hold}`);
  await run(`hold release ${hold}`);
  await run('hold 2 --replaces 1.1 --until 18:30 --for Jones', 'unknown_hold');

  const { sale, requestId, tickets, slot } = await once<'buy'>('buy 3 gala');
  const [scanned, typed, replaced] = tickets as [number, number, number];
  const claim = { sale, tickets: [{ event: 'gala', number: scanned }] };
  await run(`payment ${sale} card`);
  await run({ op: 'print', ...claim });
  await run({ op: 'confirm', ...claim });
  await run({ op: 'paid', sale });
  await run(`reprint ${sale}`, 'not_allowed');
  await run(`pick-up ${sale}`, 'not_allowed');
  await run(`replace ${sale} --ticket ${replaced}`);
  const secret = await readSaleSecret(site, 1, requestId, slot);
  const code = await encodeTicket(site, { sale, event: 'gala', number: scanned, secret }, 5);
  for (const option of ['', '--undo', '', '--out']) await run(`admit ${code} --event gala ${option}`);
  for (const option of ['', '--undo']) await run(`admit --ticket ${typed} --event gala ${option}`);
  const { sale: group } = await once<'buy'>('buy 5 gala --pick-up Elm School');
  // A gate looks a typed number up in its own copy of the log. A read brings that up to date.
  await site.show(2);
  for (const option of ['--count 2', '--undo']) await run(`admit --sale ${group} ${option}`);
  await run(`admit --sale ${group} --count 6`, 'not_enough');
  await run('admit --name Elm School --event gala');
  await run(`void ${sale} --ticket ${typed}`);
  // The number that was typed at the gate is now that of two sales.
  expect((await once<'buy'>('buy 1 gala')).tickets).toEqual([typed]);
  await run(`cancel ${(await once<'buy'>('buy 1')).requestId}`);
  await run('shift close 10');
  await run(`recount 11 --shift ${shift} --reason miscounted`);
  for (const line of ['1 --add 10 --reason safe', 'take-back 1 --reason wrong']) await run(`bank ${line}`);
  await run('bank earlier none', 'not_allowed');
  await once('shift open 30');

  const importList = (name: string, codes: string[], events?: string[]) =>
    run({ op: 'list', action: { kind: 'import', name, codes, events, confirmed: true } });
  await importList('Guests', ['100200300', '100200301'], ['gala']);
  await run('admit 100200300 --event gala');
  await run('list card Guests --number 100200300 --swipe ;6397100200300012=2806?');
  await expectRefusedAsOther('list forget-cards Guests');
  await run('list forget-cards Guests');
  await run('list change Guests --places yes');
  await importList('Guests', ['100200300', '100200302', '100200303']);
  await once('list change Guests --events match --places no');
  await run('list decline Guests --events gala');
  await run('list admit Guests --events gala');
  await importList('Old', ['900200300'], ['gala']);
  await run('list erase Old');
  await importList('Old', ['900200301'], ['match']);

  await site.start(4);
  await run('add_kiosk 4');
  await run(`change address 4 127.0.0.1:${(await site.readSite()).kiosks[3]!.port}`);
  await run('change add 4');
  await run('change leader 2');
  await run('change leader 1');
  await run('change remove 4');
  await run('retire 4');
  await site.kill(4);
  await run('stolen 5');
  expect([...new Set(firsts.map(({ request }) => toKind(request)))].sort()).toEqual([...ALL_KINDS].sort());

  // The default event is now another one.
  await once('event close match');
  await site.start(3);
  await repeatAll(3, 'at a kiosk that was off');
  await repeatAll(1, 'after the state has moved on');
  await site.killKiosks([1, 2, 3]);
  await site.startAll([1, 2, 3]);
  await repeatAll(2, 'after a restart');
  const steps = (await site.log(1)).flatMap(({ commands }) => commands).filter(({ op, result }) => op === 'list' && !result.duplicate);
  expect(steps.filter(({ result }) => !result.ok)).toEqual([]);

  // A kiosk without a majority can't rule out an earlier attempt, whether it refuses for that reason or by its own state.
  const note = 'an earlier attempt with --id new may have succeeded';
  expect(await site.runTextCommand(2, 'shift close 10 --id new')).not.toContain(note);
  await site.killKiosks([1, 3]);
  await site.expectStatus(2, { majority: false });
  for (const line of ['shift close 10', 'buy 1 gala']) expect(await site.runTextCommand(2, `${line} --id new`)).toContain(note);
});

it('the client repeats a `list import`, although its preview would refuse it now', async () => {
  const site = await LiveSite.open({ kiosks: 1 });
  const importFile = async (id: string, first: number) => {
    const file = path.join(site.folder, `${first}.csv`);
    await writeFile(file, ['Barcode', ...[0, 1, 2, 3, 4].map((index) => first + index)].join('\n'));
    return site.runJsonCommand(1, `list import ${file} --name Guests --events match --yes --id ${id}`);
  };
  const { file, preview, ...first } = await importFile('a', 40718260);
  expect(await importFile('a', 40718260)).toMatchObject({ ...first, file, preview: { added: 5 } });
  for (const start of [40718263, 40718266]) expect(await importFile(`from-${start}`, start)).toMatchObject({ ok: true });
  expect(await importFile('a', 40718260)).toEqual(first);
  expect(await importFile('b', 40718260)).toMatchObject({ said: { code: 'list_unrelated' } });
  expect(await importFile('a', 40718263)).toMatchObject({ reason: 'id_reused' });
});
