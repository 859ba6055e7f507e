import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { DELAY_THRESHOLD_MS } from '../../../shared/api/actions';
import type { MutatingRequest } from '../../../shared/api/requests';
import type { RefusalReason, Response } from '../../../shared/api/responses';
import type { Command } from '../../../shared/commands';
import type { PaymentCommand } from '../../../shared/commands/money/payment.format';
import type { CancelCommand } from '../../../shared/commands/sales/cancel.format';
import { tempPath } from '../../../shared/testing/folder';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { setAside } from '../../io/storage/setAside';
import { Actions } from './actions';
import { type Attempt, final, refusedHere } from './attempt';
import { type CardRole, CardSales, type CardSalesDeps } from './cardSales';
import { Outbox, type OutboxDeps, RETRY_MS, type Submission } from './outbox';
import { Questions } from './questions';

const BASE = { kiosk: 1, clerk: 'ann', issued: 7, at: 0 };
const PAY_OUT: Command = { ...BASE, op: 'shift', requestId: 'a', action: { kind: 'out', cents: 5_000, reason: 'ice', shift: 1 } };
const BUY: Command = { ...BASE, op: 'buy', requestId: 'b', items: [{ event: 'match', category: 'adult', n: 1 }], secret: 1 };
const CANCEL: CancelCommand = { ...BASE, op: 'cancel', requestId: 'c', target: 'b' };
const SUCCESS = { ok: true } as Response;
const allVisible = () => true;
const refusal = (reason: RefusalReason): Response => ({ ok: false, op: 'shift', reason, message: '' });
const endWith = (response: Response): Attempt =>
  response.ok ? final(response) : response.reason === 'timeout' ? { kind: 'try-again', response } : refusedHere(response);

let file: string;
/** Sale 8.1, as the log has it. */
let sale: NonNullable<ReturnType<CardSalesDeps['findSale']>>;
beforeEach(() => {
  const payment = { kind: 'card', given: 900, change: 0, rounding: 0 } as const;
  sale = { sale: '8.1', requestId: 'b', kiosk: 1, clerk: 'ann', status: 'live', total: 900, payment, reversals: [] };
  file = tempPath('actions.json');
  vi.useFakeTimers({ toFake: ['setTimeout'] });
});

const readSaved = (): unknown => JSON.parse(readFileSync(file, 'utf8'));

/** Creates the outbox as a new process would. Its retries get the given responses in order. */
function start(...retryResponses: Response[]) {
  const resubmit = vi.fn<OutboxDeps['resume']>(async () => endWith(retryResponses.shift()!));
  const questions = new Questions(tempPath('questions.json'));
  const outbox = new Outbox({ file, notes: questions, resume: resubmit, log() {} });
  const cards = new CardSales(outbox, questions, {
    findSale: (id) => (id === '8.1' ? sale : null),
    getFormat: () => VENUE_SETTINGS,
    getSignIn: () => 1,
    getLog: () => ({ commandsVersion: 5 }),
    buildBaseFields: () => ({ ...BASE, requestId: 'p' }),
  });
  const actions = new Actions(outbox, cards);
  outbox.restore();
  const run = (fields: Command, send: () => Response | Promise<Response>, role: CardRole = fields.op === 'buy' ? 'may-ask' : 'answer') => {
    const command = { ...fields };
    const submission: Submission = { command, send: async () => endWith(await send()), explain: (why) => why };
    return outbox.run(
      command.requestId,
      command,
      { clerk: command.clerk, signIn: 1 },
      async () => cards.enter(command, role) ?? submission,
    );
  };
  /** Resolves once the command is sent, with a function that responds to it and returns the outcome. */
  const startInFlight = (command: Command, role?: CardRole) =>
    new Promise<(response: Response) => Promise<Response>>((onSent) => {
      const outcome = run(
        command,
        () =>
          new Promise((respond) =>
            onSent((response) => {
              respond(response);
              return outcome;
            }),
          ),
        role,
      );
    });
  return { outbox, actions, cards, resubmit, run, startInFlight };
}

it('saves a command before it is sent, and keeps it until its own clerk has seen the outcome', async () => {
  const { actions, startInFlight } = start();
  const respond = await startInFlight(PAY_OUT);
  expect(readSaved()).toEqual([PAY_OUT]);
  for (const id of ['a', 'unknown']) expect(await actions.acknowledge(id, allVisible)).toBeNull();
  expect(actions.hasOpenAction).toBe(true);
  await respond(SUCCESS);
  expect(actions.hasOpenAction).toBe(false);
  actions.acknowledge('a', (clerk) => clerk === 'bob');
  expect(actions.view(allVisible).actions).toEqual([]);
  vi.advanceTimersByTime(DELAY_THRESHOLD_MS);
  expect(actions.view(allVisible).actions).toMatchObject([{ command: { requestId: 'a' }, response: SUCCESS }]);
  expect(actions.view(() => false).actions).toEqual([]);
  actions.acknowledge('a', allVisible);
  expect(actions.view(allVisible).actions).toEqual([]);
  await expect.poll(readSaved).toEqual([]);
});

it.each([SUCCESS, refusal('no_shift'), refusal('expired')])(
  'after a timeout, retries the same command until the log responds with %j',
  async (finalResponse) => {
    const { resubmit, startInFlight } = start(refusal('no_majority'), refusal('faulty'), refusal('timeout'), finalResponse);
    const outcome = (await startInFlight(PAY_OUT))(refusal('timeout'));
    await vi.advanceTimersByTimeAsync(RETRY_MS - 1);
    expect(resubmit).toHaveBeenCalledTimes(1);
    await vi.advanceTimersByTimeAsync(3 * RETRY_MS);
    expect(await outcome).toBe(finalResponse);
    expect(resubmit.mock.calls).toMatchObject(Array(4).fill([PAY_OUT, { isRestored: false }]));
  },
);

it('continues after a restart, even if the outcome was known but not seen', async () => {
  await start().run(PAY_OUT, () => SUCCESS);
  const { actions, resubmit } = start(SUCCESS);
  await expect.poll(() => actions.view(allVisible).actions).toMatchObject([{ response: SUCCESS }]);
  expect(resubmit).toHaveBeenCalledExactlyOnceWith(PAY_OUT, { isRestored: true, onProgress: expect.anything() });
  expect(actions.view((clerk) => clerk === 'ann').actions).toHaveLength(1);
});

it('does not say that nothing was done if the log has forgotten an action from before the restart', async () => {
  await start().run(PAY_OUT, () => SUCCESS);
  expect(await start(refusal('expired')).outbox.list()[0]!.outcome).toMatchObject({ said: { code: 'outcome_forgotten' } });
  expect(await start(refusal('no_shift')).outbox.list()[0]!.outcome).toEqual(refusal('no_shift'));
});

it('says that nothing was done only when no restart can send the command', async () => {
  const { run, startInFlight } = start(SUCCESS);
  expect(await run(PAY_OUT, () => refusal('no_majority'))).toMatchObject({ reason: 'no_majority' });
  expect(readSaved()).toEqual([]);
  const respond = await startInFlight(BUY);
  rmSync(file);
  mkdirSync(file);
  expect(await respond(refusal('no_majority'))).toBe(SUCCESS);
  rmSync(file, { recursive: true });
  await run({ ...PAY_OUT, requestId: 'next' }, () => SUCCESS);
  expect(readSaved()).toMatchObject([BUY, { requestId: 'next' }]);
});

it('warns if it cannot read what an earlier process has saved, until that is dealt with', async () => {
  expect(start().outbox.warning).toBeNull();
  writeFileSync(file, '[{');
  const { outbox } = start();
  expect(outbox.warning).toMatchObject({ code: 'actions_lost' });
  await outbox.endLostWarning();
  expect([outbox.warning, start().outbox.warning]).toEqual([null, null]);
});

it('warns of the actions that were set aside with the data folder, and does not send them', async () => {
  await start().startInFlight(PAY_OUT);
  await setAside(path.dirname(file));
  const { outbox } = start();
  expect(outbox.warning).toMatchObject({ code: 'actions_lost' });
  expect(outbox.findPendingCommand('a')).toBeNull();
  writeFileSync(file, '[]');
  await setAside(path.dirname(file));
  expect(start().outbox.warning).toBeNull();
});

it('sends nothing that it cannot save, nor saves it later for a restart to send', async () => {
  mkdirSync(file);
  const { run } = start();
  const send = vi.fn();
  expect(await run(PAY_OUT, send)).toMatchObject({ reason: 'faulty', said: { code: 'action_unsaved' } });
  expect(send).not.toHaveBeenCalled();
  rmSync(file, { recursive: true });
  await run(BUY, () => SUCCESS);
  expect(readSaved()).toEqual([BUY]);
});

it('gives a repeated id the first outcome, and refuses an open action under a new id', async () => {
  const { run, startInFlight } = start();
  const respond = await startInFlight(PAY_OUT);
  const send = vi.fn();
  const repeatedOutcome = run(PAY_OUT, send);
  expect(await run({ ...PAY_OUT, clerk: 'bob' }, send)).toMatchObject({ reason: 'id_reused' });
  expect(await run({ ...BUY, requestId: 'a' }, send)).toMatchObject({ reason: 'id_reused' });
  expect(await run({ ...PAY_OUT, requestId: 'again' }, send)).toMatchObject({ said: { code: 'still_checking' } });
  await respond(SUCCESS);
  expect(await repeatedOutcome).toBe(SUCCESS);
  expect(send).not.toHaveBeenCalled();
  await startInFlight(BUY);
  expect(await run({ ...BUY, requestId: 'next-customer' }, () => SUCCESS)).toBe(SUCCESS);
});

it('takes a second pay-out for a repeat whatever its reason, but not a colleague’s, nor the refund of another sale', async () => {
  const { run, startInFlight } = start();
  const refund: Command = { ...BASE, op: 'void', requestId: 'v', sale: '8.1' };
  for (const command of [PAY_OUT, refund]) await startInFlight(command);
  const again: Command = { ...BASE, op: 'shift', requestId: 'again', action: { kind: 'out', cents: 5_000, reason: 'cubes', shift: 1 } };
  expect(await run(again, () => SUCCESS)).toMatchObject({ said: { code: 'still_checking' } });
  expect(await run({ ...PAY_OUT, requestId: 'bobs', clerk: 'bob' }, () => SUCCESS)).toBe(SUCCESS);
  expect(await run({ ...refund, requestId: 'other', sale: '9.1' }, () => SUCCESS)).toBe(SUCCESS);
});

it.each([
  [SUCCESS, refusal('cancelled')],
  [refusal('printed'), SUCCESS],
])('a sale that succeeds while it is being cancelled waits for the cancellation: %j', async (cancellation, expected) => {
  const { actions, startInFlight } = start(refusal('cancelled'));
  const [respondToBuy, respondToCancel] = [await startInFlight(BUY), await startInFlight(CANCEL)];
  const outcome = respondToBuy(SUCCESS);
  await vi.advanceTimersByTimeAsync(DELAY_THRESHOLD_MS);
  expect(actions.view(allVisible).actions).toMatchObject([{ state: 'cancelling', response: null }]);
  await respondToCancel(cancellation);
  expect(await outcome).toEqual(expected);
  await expect.poll(readSaved).toEqual([BUY]);
});

it('shows a cancellation only once it is on disk', async () => {
  const { outbox, actions, startInFlight } = start();
  await startInFlight(BUY);
  vi.advanceTimersByTime(DELAY_THRESHOLD_MS);
  const pendingSend = startInFlight(CANCEL);
  // Only microtasks run here, so the write can't have finished.
  while (outbox.findPendingCommand('c') === null) await Promise.resolve();
  expect(actions.view(allVisible).actions).toMatchObject([{ state: 'checking' }]);
  await pendingSend;
  expect(actions.view(allVisible).actions).toMatchObject([{ state: 'cancelling' }]);
});

it('shows what a waiting sale was quoted at', async () => {
  const { actions, startInFlight } = start();
  await startInFlight(BUY);
  await startInFlight({ ...BUY, requestId: 'held', payment: { kind: 'card' }, expects: 900, hold: '5.1' });
  await startInFlight(PAY_OUT);
  vi.advanceTimersByTime(DELAY_THRESHOLD_MS);
  expect(actions.view(allVisible).actions.map(({ quote }) => quote)).toEqual([
    { kind: 'cash', total: null, hasHold: false },
    { kind: 'card', total: 900, hasHold: true },
    undefined,
  ]);
});

it('still sends a cancellation after the clerk has seen that its sale was refused', async () => {
  const { actions, run, startInFlight } = start();
  await run(BUY, () => refusal('sold_out'));
  await startInFlight(CANCEL);
  await actions.acknowledge('b', allVisible);
  await expect.poll(readSaved).toEqual([CANCEL]);
});

it('refuses a request that throws before it is saved, and frees its id', async () => {
  const { outbox, run } = start();
  expect(await outbox.run('a', PAY_OUT, { clerk: 'ann' }, () => Promise.reject(new Error('bug')))).toMatchObject({ reason: 'faulty' });
  expect(await run(PAY_OUT, () => SUCCESS)).toBe(SUCCESS);
});

it('retries a saved command whose attempts throw, because it may have been sent', async () => {
  vi.useRealTimers();
  const { run, resubmit } = start(SUCCESS);
  resubmit.mockRejectedValueOnce(new Error('bug'));
  expect(await run(PAY_OUT, () => Promise.reject(new Error('bug')))).toBe(SUCCESS);
});

it.each([
  ['Kim', [{ op: 'paid', sale: '8.1' }]],
  [undefined, []],
])('approving a card sale that is kept for %s saves %j without a network, and sends it after a restart', async (pickUp, saved) => {
  const { actions, cards, run } = start(...Array(9).fill(refusal('no_majority')));
  await run(cards.mark({ ...BUY, payment: { kind: 'card' } }, 'may-ask'), () => ({ ok: true, op: 'buy', sale: '8.1', pickUp }) as Response);
  expect(await actions.acknowledge('b', allVisible)).toEqual({ cash: 0, card: 900 });
  expect([readSaved(), actions.view(allVisible).actions]).toMatchObject([saved, []]);
  const restarted = start(SUCCESS);
  await expect.poll(readSaved).toEqual([]);
  expect([restarted.resubmit.mock.calls.map(([command]) => command), restarted.outbox.list()]).toMatchObject([saved, []]);
});

describe('a card sale', () => {
  const CARD_BUY: Command = { ...BUY, payment: { kind: 'card' } };
  const SOLD = { ok: true, op: 'buy', sale: '8.1', requestId: 'b', payment: { kind: 'card' } } as Response;
  const TO_CASH: PaymentCommand = { ...BASE, op: 'payment', requestId: 'p', sale: '8.1', payment: { kind: 'cash' } };
  const isAnswer = (cards: CardSales, request: MutatingRequest) => cards.findRole(request, 'none') === 'answer';
  const SALE = { sale: '8.1', requestId: 'b' };
  const findState = (actions: Actions) => actions.view(allVisible).actions.find(({ command }) => command.op === 'buy')?.state;

  /** How to reach each state, and whether the sale is then unpaid, whether it is open, and which answers it takes. */
  const STATES: Record<string, [(outbox: ReturnType<typeof start>) => Promise<unknown>, boolean, boolean, string]> = {
    checking: [({ startInFlight }) => startInFlight(CARD_BUY), true, true, 'cancel'],
    asking: [({ run }) => run(CARD_BUY, () => SOLD), true, true, 'cancel payment approved'],
    asking_cash: [({ run, startInFlight }) => run(CARD_BUY, () => SOLD).then(() => startInFlight(TO_CASH)), true, true, 'cancel'],
    cancelling: [({ run, startInFlight }) => run(CARD_BUY, () => SOLD).then(() => startInFlight(CANCEL)), true, true, ''],
    not_cancelled: [({ run }) => run(CARD_BUY, () => SOLD).then(() => run(CANCEL, () => refusal('printed'))), true, false, ''],
    refused: [({ run }) => run(CARD_BUY, () => refusal('sold_out')), false, false, ''],
  };

  it.each(Object.entries(STATES))('in the state %s takes only its answers', async (state, [reach, isUnpaid, isOpen, answers]) => {
    const kiosk = start();
    const { cards, actions } = kiosk;
    await reach(kiosk);
    vi.advanceTimersByTime(DELAY_THRESHOLD_MS);
    expect([findState(actions), cards.isUnpaid(SALE), cards.hasOpenSale, actions.hasOpenAction]).toEqual([state, isUnpaid, isOpen, isOpen]);
    const taken = [CANCEL, TO_CASH].filter((answer) => isAnswer(cards, answer)).map(({ op }): string => op);
    if ((await actions.acknowledge('b', allVisible).catch(() => null)) !== null) taken.push('approved');
    expect(taken.join(' ')).toBe(answers);
  });

  it('takes no check or invoice as its answer, which would need no PIN', async () => {
    const { cards, run } = start();
    await run(CARD_BUY, () => SOLD);
    const payments = [{ kind: 'cash' }, { kind: 'check', reference: '1' }, { kind: 'invoice', reference: 'Music' }] as const;
    expect(payments.map((payment) => isAnswer(cards, { ...TO_CASH, payment }))).toEqual([true, false, false]);
  });

  it('is approved only once that is on disk, and takes no other answer from the tap on', async () => {
    const { cards, actions, run } = start();
    await run(CARD_BUY, () => SOLD);
    expect(isAnswer(cards, { ...TO_CASH, payment: { kind: 'split', cash: 1 } })).toBe(false);
    rmSync(file);
    mkdirSync(file);
    await expect(actions.acknowledge('b', allVisible)).rejects.toThrow("can't write");
    expect(findState(actions)).toBe('asking');
    rmSync(file, { recursive: true });
    const approval = actions.acknowledge('b', allVisible);
    expect([isAnswer(cards, CANCEL), cards.isUnpaid(SALE)]).toEqual([false, true]);
    expect(await approval).toEqual({ cash: 0, card: 900 });
    expect([readSaved(), cards.isUnpaid(SALE)]).toEqual([[], false]);
  });

  /** How a card sale gets into the outbox, and its state after a restart. */
  const ORIGINS: Record<string, [(outbox: ReturnType<typeof start>) => Promise<unknown>, string]> = {
    'the window': [({ run }) => run(CARD_BUY, () => SOLD), 'asking'],
    'the console': [({ run }) => run(CARD_BUY, () => SOLD, 'none'), 'done'],
    'a repeat after its approval': [
      async ({ actions, run }) => {
        await run(CARD_BUY, () => SOLD);
        await actions.acknowledge('b', allVisible);
        await run(CARD_BUY, () => SOLD, 'none');
      },
      'done',
    ],
    'an outbox without questions.json': [async () => writeFileSync(file, JSON.stringify([CARD_BUY])), 'done'],
  };

  it.each(Object.entries(ORIGINS))('from %s is asked about after a restart only if it is unpaid', async (_, [save, state]) => {
    await save(start());
    const { cards, actions } = start(SOLD);
    await expect.poll(() => findState(actions)).toBe(state);
    expect(cards.isUnpaid(SALE)).toBe(state === 'asking');
  });

  it('keeps its question beside a saved card sale that has none', async () => {
    await start().run(CARD_BUY, () => SOLD);
    writeFileSync(file, JSON.stringify([CARD_BUY, { ...CARD_BUY, requestId: 'old' }]));
    const { actions } = start(SOLD, { ...SOLD, sale: '9.1' } as Response);
    await expect.poll(() => actions.view(allVisible).actions.map(({ state }) => state)).toEqual(['asking', 'done']);
  });

  it('keeps its question across a restart, beside an action that has none', async () => {
    const { run } = start();
    await run(PAY_OUT, () => SUCCESS);
    await run(CARD_BUY, () => SOLD);
    const { actions } = start(SUCCESS, SOLD);
    await expect.poll(() => findState(actions)).toBe('asking');
  });

  it('is neither saved nor sent before its question is on disk', async () => {
    const { run } = start();
    mkdirSync(tempPath('questions.json'));
    expect(await run(CARD_BUY, () => expect.unreachable())).toMatchObject({ reason: 'faulty' });
    expect(existsSync(file)).toBe(false);
  });

  it('is not taken for paid if the questions are damaged: the clerk is warned once', async () => {
    await start().run(CARD_BUY, () => SOLD);
    writeFileSync(tempPath('questions.json'), '["b');
    const { outbox, actions } = start(SOLD);
    expect([outbox.warning?.code, findState(actions)]).toEqual(['actions_lost', undefined]);
    await outbox.endLostWarning();
    expect(start().outbox.warning).toBeNull();
  });

  it('is not approved while a cancellation is still being checked at this kiosk', async () => {
    const { outbox, actions, run } = start();
    await run(CARD_BUY, () => SOLD);
    void outbox.run('c', CANCEL, { clerk: 'ann' }, () => new Promise(() => {}));
    await expect(actions.acknowledge('b', allVisible)).rejects.toThrow('has just changed');
  });

  const IN_CASH = { cash: 900, card: 0 };
  const listStates = (actions: Actions) => actions.view(allVisible).actions.map(({ command, state }) => `${command.op} ${state}`);

  it('takes no cash that falls short, and asks again', async () => {
    const { outbox, cards, actions, run } = start();
    await run(CARD_BUY, () => SOLD);
    const response = await run({ ...TO_CASH, payment: { kind: 'cash', given: 899 } }, () => expect.unreachable());
    expect(response).toMatchObject({ reason: 'not_paid', op: 'payment', requestId: 'p' });
    expect([listStates(actions), isAnswer(cards, TO_CASH), outbox.list().length]).toEqual([['buy asking'], true, 1]);
  });

  it('says what is owed and the change, before and after the cash is taken', async () => {
    const { actions, run, startInFlight } = start();
    await run(CARD_BUY, () => SOLD);
    await startInFlight({ ...TO_CASH, payment: { kind: 'cash', given: 2_000 } });
    const shown = [{ card: { owed: IN_CASH, payment: { given: 2_000, change: 1_100 }, mayBePaid: false } }];
    expect(actions.view(allVisible).actions).toMatchObject(shown);
    await expect(actions.acknowledge('b', allVisible, { cash: 899, card: 0 })).rejects.toThrow('has just changed');
    await actions.acknowledge('b', allVisible, IN_CASH);
    expect(actions.view(allVisible).actions).toMatchObject(shown);
  });

  it('holds back the receipt and the money, but not the tickets, until the log has its change to cash', async () => {
    const { cards, actions, run, startInFlight } = start();
    const listObstacles = (id = '8.1') => (['tickets', 'receipt', 'money'] as const).map((use) => cards.findObstacle(id, use)?.code);
    const NONE = [undefined, undefined, undefined];
    await startInFlight({ ...BASE, op: 'void', requestId: 'v', sale: '8.1' });
    expect(listObstacles()).toEqual(NONE);
    await run(CARD_BUY, () => SOLD);
    expect(listObstacles()).toEqual(['card_unpaid', 'card_unpaid', undefined]);
    const respond = await startInFlight(TO_CASH);
    await actions.acknowledge('b', allVisible, IN_CASH);
    expect([listObstacles(), listObstacles('9.1')]).toEqual([[undefined, 'change_waits', 'change_waits'], NONE]);
    await respond(refusal('no_shift'));
    expect(listObstacles()).toEqual(NONE);
  });

  it('is not mixed up with an edited payment, which asks for no cash', async () => {
    const { actions, run } = start();
    await run(TO_CASH, () => refusal('no_shift'), 'none');
    vi.advanceTimersByTime(DELAY_THRESHOLD_MS);
    expect(listStates(actions)).toEqual(['payment refused']);
  });

  it('takes no payment once it is being cancelled, even if that is refused', async () => {
    const kiosk = start();
    await STATES.not_cancelled![0](kiosk);
    await expect(kiosk.actions.acknowledge('b', allVisible, { cash: 0, card: 900 })).rejects.toThrow('has just changed');
    expect(findState(kiosk.actions)).toBe('not_cancelled');
  });

  it("does not take another sale's answers for its own", async () => {
    const { cards, actions, run, startInFlight } = start();
    await run(CARD_BUY, () => SOLD);
    await startInFlight({ ...CANCEL, target: 'other' });
    await startInFlight({ ...TO_CASH, sale: '9.1' }, 'none');
    expect(cards.isUnpaid({ sale: '9.1', requestId: 'other' })).toBe(false);
    expect(await actions.acknowledge('b', allVisible)).toEqual({ cash: 0, card: 900 });
    expect(readSaved()).toMatchObject([{ requestId: 'c' }, { requestId: 'p' }]);
  });

  it('lets no seller cancel or edit another sale in the name of an answer, also while it is being checked', async () => {
    const { cards, startInFlight } = start();
    const listAnswers = () =>
      [
        { ...CANCEL, target: 'other' },
        { ...TO_CASH, sale: '9.1' },
      ].filter((request) => isAnswer(cards, request));
    const respond = await startInFlight(CARD_BUY);
    expect(listAnswers()).toEqual([]);
    await respond(SOLD);
    expect(listAnswers()).toEqual([]);
  });

  it('is cancelled when the network is back, whereas an edited payment is refused without one', async () => {
    const { run } = start(SUCCESS);
    expect(await run(TO_CASH, () => refusal('no_majority'), 'none')).toMatchObject({ reason: 'no_majority' });
    await run(CARD_BUY, () => SOLD);
    expect(await run(CANCEL, () => refusal('no_majority'))).toBe(SUCCESS);
  });

  it('stops sending its change to cash once it is cancelled', async () => {
    const { run, startInFlight, resubmit } = start();
    await run(CARD_BUY, () => SOLD);
    const respond = await startInFlight(TO_CASH);
    await run(CANCEL, () => SUCCESS);
    expect(await respond(refusal('timeout'))).toMatchObject({ reason: 'timeout' });
    expect(resubmit).not.toHaveBeenCalled();
    await expect.poll(readSaved).toEqual([]);
  });

  it('is unpaid under its sale id too, which stays if a report gives it another request id', async () => {
    const { cards, run } = start();
    await run(CARD_BUY, () => SOLD);
    sale = { ...sale, requestId: 'reported' };
    expect(cards.isUnpaid(sale)).toBe(true);
  });

  it('is shown anew when the log advances, because a refund changes what it owes', async () => {
    const { outbox, cards, run } = start();
    await run(PAY_OUT, () => SUCCESS);
    vi.advanceTimersByTime(DELAY_THRESHOLD_MS);
    const isShownAnew = () => {
      const { version } = outbox;
      cards.onLogChange();
      return outbox.version > version;
    };
    expect(isShownAnew()).toBe(false);
    await run(CARD_BUY, () => SOLD);
    expect(isShownAnew()).toBe(true);
  });

  it('is forgotten together with its cancellation, and with a change to cash that still waits', async () => {
    const kiosk = start();
    await STATES.asking_cash![0](kiosk);
    await kiosk.run(CANCEL, () => SUCCESS);
    expect([listStates(kiosk.actions), kiosk.actions.hasOpenAction]).toEqual([[], false]);
    await expect.poll(readSaved).toEqual([]);
  });

  it('does not take a change to cash for paid if a restart finds the sale cancelled', async () => {
    const kiosk = start();
    await STATES.asking_cash![0](kiosk);
    await kiosk.startInFlight(CANCEL);
    start(refusal('cancelled'), SUCCESS, refusal('cancelled'));
    await expect.poll(readSaved).toEqual([]);
  });

  it('asks for the cash until it is taken, also after a restart', async () => {
    await STATES.asking_cash![0](start());
    sale = { ...sale, payment: { ...sale.payment, kind: 'cash' } };
    const { actions } = start(SOLD, SUCCESS);
    await expect.poll(() => actions.view(allVisible).actions).toMatchObject([{ state: 'asking_cash', card: { mayBePaid: true } }]);
    await actions.acknowledge('p', allVisible);
    expect(await actions.acknowledge('b', allVisible, IN_CASH)).toEqual(IN_CASH);
    expect(readSaved()).toEqual([]);
  });

  it.each([
    [SUCCESS, []],
    [refusal('no_shift'), ['payment not_changed']],
  ])('takes cash without a network, and never asks again: the log responds %j', async (response, states) => {
    const { cards, actions, run, resubmit } = start();
    resubmit.mockReturnValue(new Promise(() => {}));
    await run(CARD_BUY, () => SOLD);
    void run(TO_CASH, () => refusal('no_majority'));
    await expect.poll(() => resubmit.mock.calls).toHaveLength(1);
    await actions.acknowledge('b', allVisible, IN_CASH);
    expect([readSaved(), listStates(actions)]).toEqual([[TO_CASH], ['payment changing']]);
    expect([cards.isUnpaid(SALE), cards.findObstacle('8.1', 'money') !== null, cards.hasOpenSale]).toEqual([false, true, true]);
    const { actions: restarted, cards: restartedCards } = start(response);
    await expect.poll(() => restartedCards.findPaid('8.1')).toBe(response.ok ? null : 'cash');
    await expect.poll(() => listStates(restarted)).toEqual(states);
    await expect.poll(readSaved).toEqual(response.ok ? [] : [TO_CASH]);
  });

  it('is asked about again if the change is refused before the cash is taken', async () => {
    const { cards, actions, run } = start();
    await run(CARD_BUY, () => SOLD);
    await run(TO_CASH, () => refusal('no_shift'));
    expect([listStates(actions), isAnswer(cards, TO_CASH)]).toEqual([['buy asking'], true]);
    await expect(actions.acknowledge('b', allVisible, IN_CASH)).rejects.toThrow('has just changed');
  });

  it('is approved only for the amount that it owes now', async () => {
    const { actions, run } = start();
    await run(CARD_BUY, () => SOLD);
    sale = { ...sale, reversals: [{ kiosk: 2, clerk: 'bob', total: 300 }] };
    for (const taken of [undefined, { cash: 0, card: 900 }, { cash: 0, card: 0 }])
      await expect(actions.acknowledge('b', allVisible, taken)).rejects.toThrow('has just changed');
    await actions.acknowledge('b', allVisible, { cash: 0, card: 600 });
    expect(readSaved()).toEqual([]);
  });

  it('keeps a refused cancellation across a restart, until the clerk has seen it', async () => {
    await STATES.not_cancelled![0](start());
    const { actions } = start(refusal('printed'), SOLD);
    await expect
      .poll(() => actions.view(allVisible).actions)
      .toMatchObject([{ state: 'not_cancelled', answerRefusal: { reason: 'printed' } }]);
    await actions.acknowledge('c', allVisible);
    expect(findState(actions)).toBe('not_cancelled');
    await actions.acknowledge('b', allVisible);
    await expect.poll(readSaved).toEqual([]);
  });

  it('ends when its cancellation goes through after a restart', async () => {
    await STATES.cancelling![0](start());
    const { actions } = start(SUCCESS, refusal('cancelled'));
    await expect.poll(readSaved).toEqual([]);
    expect(findState(actions)).toBeUndefined();
  });
});
