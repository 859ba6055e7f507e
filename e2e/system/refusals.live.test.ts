/** A refusal changes nothing, in the log or beside it. To repeat a run: SEED=7 npm test -- refusals.live.test.ts */

import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { keysFolder } from '../../main/io/site/keyFiles';
import { Random } from '../../main/simulator/random';
import { parseLine } from '../../shared/api/commandLine';
import type { MutatingRequest } from '../../shared/api/requests';
import type { Refusal, Response, Success } from '../../shared/api/responses';
import { byDepth } from '../../shared/testing/depth';
import { VENUE_SETTINGS } from '../../shared/testing/venue';
import { LiveSite } from '../harness/liveSite';
import { ALL_KINDS, toKind } from './requestKinds';

const SEED = Number(process.env.SEED ?? byDepth({ quick: 1, all: 1, nightly: Date.now() % 1_000_000 }));
const ROUNDS = byDepth({ quick: 3, all: 3, nightly: 30 });
const CODES = ['100200300', '100200301', '100200302', '100200303', '100200304'];

/** These refusals say what the kiosk has done all the same, because a thief must be locked out, and a majority found, without the log. */
const DONE_HERE = ['stolen_only_here', 'stolen_not_logged', 'address_being_tried'];
const WORK_OFFLINE = ['admit', 'cancel', 'print', 'confirm'];

/** A request of each kind, as a line or as JSON. Of the alternatives in `<a|b>`, the first is right at the start. */
const listTemplates = (sale: string, hold: string, saleRequest: string, folder: string) => [
  'buy <1|99> <match|gala|off|none>/<adult|none> --pay <cash|free>',
  'buy 1 <gala|match>/package:<pair|none>',
  `buy 1 --hold <${hold}|1.1>`,
  'hold <1|99> <gala|off> --until <2090-01-01T10:00:00Z|2020-01-01T10:00:00Z> --for Kim',
  `hold release <${hold}|1.1>`,
  `void <${sale}|1.1> --ticket <2|77>`,
  `payment <${sale}|1.1> <card|cash=999,card>`,
  `replace <${sale}|1.1> --ticket <3|77>`,
  `reprint <${sale}|1.1>`,
  `pick-up <${sale}|1.1>`,
  `cancel <${saleRequest}|used>`,
  `{"op":"paid","sale":"<${sale}|1.1>"}`,
  ...['print', 'confirm'].map((op) => `{"op":"${op}","sale":"<${sale}|1.1>","tickets":[{"event":"gala","number":<1|77>}]}`),
  ...['', '--undo'].map((action) => `admit --sale <${sale}|1.1> --count <1|77> --event <gala|off> ${action}`),
  ...['', '--out', '--undo'].flatMap((action) => [
    `admit --ticket <1|77> --event gala ${action}`,
    `admit <100200300|999> --event gala ${action}`,
  ]),
  'event create <cup|gala> --capacity 5 --price adult=1 --starts 2090-01-01T19:00:00Z --name <Cup|Gala>',
  'event change <gala|off|none> --capacity <60|1> --price <adult|none>=7 --starts <2090-01-01T19:00:00Z|2091-01-01T19:00:00Z>',
  ...['open', 'close', 'postpone', 'revalidate', 'cancel'].map((kind) => `event ${kind} <spare|off|none>`),
  'package create <trio|pair> --price 9 --tickets <adult|none>=3',
  'package change <pair|none> --price 9 --events <gala|none>',
  'package withdraw <other|none>',
  'clerk add <ben|ann> --pin <4711|1111> --may all --name <Ben|Ann>',
  'clerk change <ann|none> --pin <4712|1111>',
  'shift open 10',
  ...['float <20|30>', 'in 5 --reason coins', 'out <5|9999> --reason bank', 'drop <1|9999>', 'take-back <1|9999>', 'close 10'].map(
    (rest) => `shift ${rest} --shift <2|1|77>`,
  ),
  'recount 11 --shift <1|77> --reason miscounted',
  'bank <1|9999> --shifts <1|77>',
  'bank take-back <1|77> --reason wrong',
  'bank earlier none',
  'site --name <Hall|Arena>',
  '{"op":"reset-code","code":"7QK2M-0DX9T-ZB41H-RW6NE"}',
  `{"op":"list","action":{"kind":"import","name":"<Guests|New>","codes":<["100200300","100200301","100200302","100200303","100200304","7"]|["900200300"]>,"events":["<gala|none>"]}}`,
  '{"op":"list","action":{"kind":"import","name":"<Fresh|Wrong>","codes":["555666777","555666778"],"events":["<match|off|none>"]}}',
  'list change <Guests|None> --events <gala,match|none> --places <no|yes>',
  ...['admit', 'decline'].map((kind) => `list ${kind} <Guests|None> --events <spare|none>`),
  'list card <Guests|None> --number <100200300|100200399> --swipe ;6397100200300012=2806?',
  ...['forget-cards', 'erase'].map((kind) => `list ${kind} <Old|None>`),
  'write-off <1.1|2.1> match=0',
  ...['confirm', 'release'].map((kind) => `withhold ${kind} <1.1|2.1>`),
  `import <${folder}|${path.join(folder, 'none')}>`,
  'update finish',
  '{"op":"update","action":{"kind":"take-turn","package":"1.0.0-1"}}',
  '{"op":"update","action":{"kind":"end-turn","turn":1}}',
];

/** These would change who votes. Their first alternatives are used only where they must be refused anyway. */
const MEMBERSHIP = [
  'add_kiosk <4|9> 127.0.0.1:1',
  'change add <4|9> 127.0.0.1:1',
  'change address <4|5|9> 127.0.0.1:1',
  'change remove <3|9>',
  'change leader <2|4|9>',
  'retire <5|9>',
  'stolen <1|9>',
];

it(`a refused request has changed nothing (seed ${SEED})`, async () => {
  const site = await LiveSite.open();
  const random = new Random(SEED);
  let count = 0;
  const toRequest = (text: string, id?: string): MutatingRequest => {
    const parsed = text.startsWith('{') ? ({ ok: true, request: JSON.parse(text) } as const) : parseLine(text, VENUE_SETTINGS)!;
    if (!parsed.ok) throw new Error(`${text}: ${parsed.message}`);
    count += 1;
    return { ...parsed.request, id: id ?? `r${count}` };
  };
  const fill = (template: string, choose: (values: string[]) => string) =>
    template.replace(/<([^>]*)>/g, (_, values: string) => choose(values.split('|')));
  const once = <Op>(text: string, id?: string) => site.askUntilOk(1, toRequest(text, id)) as Promise<Success<Op>>;

  await once('clerk add ann --pin 4711 --may all --name Ann', 'used');
  for (const id of ['gala', 'off', 'spare']) await once(`event create ${id} --capacity 50 --price adult=30 --starts 2090-01-01T19:00:00Z`);
  for (const line of ['event cancel off', 'shift open 10', 'shift close 10', 'shift open 10']) await once(line);
  for (const id of ['pair', 'other']) await once(`package create ${id} --price 50 --tickets adult=2`);
  for (const [name, codes] of Object.entries({ Guests: CODES, Old: ['800200300'] }))
    await once(JSON.stringify({ op: 'list', action: { kind: 'import', name, codes, events: ['gala'] } }));
  const { hold } = await once<'hold'>('hold 5 gala --until 2090-01-01T10:00:00Z --for Kim');
  const { sale } = await once<'buy'>('buy 3 gala');
  const templates = listTemplates(sale, hold, (await once<'buy'>('buy 1 gala')).requestId, site.dataFolder(5));

  const done: string[] = [];
  let lastSlot = 0;
  /** What the log has done, and what kiosk 1 keeps beside it: its keys, and the files of its settings and fences. */
  async function readWorld() {
    const shown = (await site.ask(1, { op: 'show', from: Math.max(1, lastSlot), last: 10_000, confirm: false })) as Success<'show'>;
    const { applied, hash: _, leader: __, ...state } = shown.state;
    expect(shown.log.at(-1)?.slot).toBe(applied);
    const commands = shown.log.flatMap((entry) => (entry.slot > lastSlot ? entry.commands : []));
    done.push(...commands.filter(({ result }) => result.ok && !result.duplicate).map(({ requestId }) => requestId));
    lastSlot = applied;
    const files: Record<string, string> = { [site.siteFile]: await readFile(site.siteFile, 'latin1') };
    // The other kiosks write their keys whenever these arrive. Kiosk 1 writes its own before it responds.
    for (const folder of [keysFolder(site.siteFolder, 1), site.dataFolder(1)])
      for (const entry of await readdir(folder, { recursive: true, withFileTypes: true })) {
        const file = path.join(entry.parentPath, entry.name);
        if (entry.isFile() && !/\.(db|log|tmp|new)\b|[\\/](history|backups|snapshots?)[\\/]/.test(file))
          files[file] = await readFile(file, 'latin1');
      }
    return { state, done: [...done], files, lists: await site.ask(1, { op: 'lists' }) };
  }

  const refusedKinds = new Set<string>();
  const isRefusal = (response: Response): response is Refusal =>
    !response.ok && response.reason !== 'timeout' && !DONE_HERE.includes(response.said?.code ?? '');
  let world = await readWorld();
  async function attempt(request: MutatingRequest): Promise<void> {
    const response = await site.ask(1, request);
    const before = world;
    world = await readWorld();
    if (!isRefusal(response)) return;
    refusedKinds.add(toKind(request));
    expect.soft(world, `${JSON.stringify(request)}: ${response.message}`).toEqual(before);
  }
  const chooseRight = (values: string[]) => values[0]!;
  const chooseWrong = (values: string[]) => random.pick(values.slice(1));

  // The log refuses a used id last, after all that the kiosk does for the request.
  for (const template of [...templates, ...MEMBERSHIP]) await attempt(toRequest(fill(template, chooseRight), 'used'));

  // What is refused for lack of a majority must not take effect when that is back.
  await site.killKiosks([2, 3]);
  await site.expectStatus(1, { majority: false });
  const requests = [...templates, ...MEMBERSHIP]
    .map((template) => toRequest(fill(template, chooseRight)))
    .filter(({ op }) => !WORK_OFFLINE.includes(op));
  const responses = await Promise.all(requests.map((request) => site.ask(1, request)));
  expect(responses.filter((response) => !isRefusal(response)).map(({ op }) => op)).toEqual([]);
  await site.startAll([2, 3]);
  await site.expectStatus(1, { majority: true });
  await site.waitForConvergence([1, 2, 3]);
  expect(await readWorld()).toEqual(world);

  for (let round = 0; round < ROUNDS; round += 1) {
    for (const template of MEMBERSHIP) await attempt(toRequest(fill(template, chooseWrong)));
    for (const template of templates) await attempt(toRequest(fill(template, (values) => random.pick(values))));
  }
  expect([...refusedKinds].sort()).toEqual([...ALL_KINDS].sort());

  // A kiosk that is added without an address gets the newest that is known.
  const { host, port } = (await site.readSite()).kiosks[3]!;
  expect(await site.ask(1, toRequest('{"op":"add_kiosk","kiosk":4,"timeoutMs":100}'))).toMatchObject({
    message: expect.stringContaining(`${host}:${port}`),
  });
});
