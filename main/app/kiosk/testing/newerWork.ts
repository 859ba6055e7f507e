import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect } from 'vitest';
import writeXlsxFile from 'write-excel-file/node';
import type { LiveSite } from '../../../../e2e/harness/liveSite';
import type { DepositBook } from '../../../../shared/domain/money/deposit';

/**
 * Does at kiosk 1 what `runOfficeDay` must leave out, because the last release can't do it. It follows that day, which is called `1`, and
 * leaves a shift open as the day does.
 */
export async function runNewerWork(site: LiveSite): Promise<void> {
  const run = async (line: string) => {
    const response = await site.runJsonCommand(1, `${line} --clerk ann-1`);
    expect(response, `${line}: ${response.message}`).toMatchObject({ ok: true });
    return response;
  };
  const write = async (name: string, content: string | Buffer) => {
    await writeFile(path.join(site.folder, name), content);
    return path.join(site.folder, name);
  };
  await run('event create derby --capacity 40 --price adult=12,guest=0 --comp guest --starts 2090-12-12T19:00:00-08:00');
  await run('buy 2 derby --pay check --reference 1042');
  await run('buy 1 derby --pay invoice --reference Alumni');
  await run(`void ${(await run('buy 2 derby --pay cash=4,card')).sale} --payment-failed`);
  await run(`void ${(await run('buy 2 derby --pay cash=4,card')).sale} --payment-failed --cash-taken`);
  const { hold } = await run('hold 2 derby --until 2090-12-12T18:00:00-08:00 --for Okafor');
  await run(`cancel ${(await run(`buy 2 derby --hold ${hold}`)).requestId}`);

  const { sale, tickets } = await run('buy 3 derby --pick-up Müller');
  const handedOver = (tickets as number[]).map((number) => ({ event: 'derby', number }));
  // Kiosk 2 hands over the rest.
  for (const [kiosk, part, after] of [
    [1, handedOver.slice(0, 1), undefined],
    [2, handedOver.slice(1), 1],
  ] as const) {
    await site.askUntilOk(kiosk, { op: 'print', sale: sale as string, tickets: part, handOver: true, after, id: `hand-over-${kiosk}` });
    await site.askUntilOk(kiosk, { op: 'confirm', sale: sale as string, tickets: part, id: `handed-over-${kiosk}` });
  }
  await run(`admit --sale ${sale} --count 2 --event derby`);
  await site.askUntilOk(1, { op: 'paid', sale: sale as string, id: 'paid' });
  await run(`pass-list import ${await write('passes.csv', 'Guest,Tickets,Player\nRosa Delgado,2,Sam Lee\n')} --event derby`);
  await run('list decline presale-1 --events derby');
  const cards = await writeXlsxFile([['Card'], [{ value: 41_234, format: '"S"0000000' }]]).toBuffer();
  for (const file of [await write('cards.csv', 'Card\n41234\n'), await write('cards.xlsx', cards)])
    await run(`list import ${file} --name cards --events derby --yes`);
  await run('admit S0041234 --event derby');

  await run('site --ticket-line No refunds after kick-off');
  await run('shift drop 2');
  await run('shift take-back 2');
  await run('shift drop 20');
  await run('shift close 62 --checks 1042');
  const { shifts } = (await site.runJsonCommand(1, 'deposits')).waiting as DepositBook['waiting'];
  const total = (shifts.reduce((sum, shift) => sum + shift.total, 0) / 100).toFixed(2);
  for (const line of [`${total} --bag A1`, 'take-back 1 --reason Wrong bag', `${total} --bag A17`]) await run(`bank ${line}`);
  await run('shift open 50');
}
