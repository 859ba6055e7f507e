import { act } from '@testing-library/react/pure';
import { DEFAULT_SETTINGS, EMPTY_CHECKOUT } from '../../shared/api/defaults';
import type { Bridge } from '../../shared/api/ipc';
import { describeError } from '../../shared/i18n/messages';
import type { Argument, Result, RouteName } from '../api/call';
import { getCached, subscribeToKiosk } from '../api/queries';
import { makePrintQueue, makeRefundFacts, makeView } from './fixtures';

/** For each route its result, or a function that returns it. A function that throws refuses the call. */
export type Answers = { [N in RouteName]?: Result<N> | ((argument: Argument<N>) => Result<N> | Promise<Result<N>>) };

const NO_ACTIONS = { version: 0, actions: [] };
const DEFAULT_ANSWERS: Answers = {
  view: makeView(),
  settings: DEFAULT_SETTINGS,
  windowMode: 'plain',
  checkout: EMPTY_CHECKOUT,
  printQueue: makePrintQueue(),
  openSales: { version: 0, unprinted: [], remoteSales: [] },
  actions: NO_ACTIONS,
  acknowledge: NO_ACTIONS,
  refundFacts: makeRefundFacts(),
  // A dialog calls this as it closes, after its test. Left pending, it would hold up the invitations of all later tests.
  cancelInvitation: () => {},
};

let answers = DEFAULT_ANSWERS;
let calls: { route: RouteName; argument: unknown }[] = [];
let listener: Parameters<Bridge['onUpdate']>[0];

const bridge: Bridge = {
  async call(route: RouteName, argument) {
    calls.push({ route, argument: structuredClone(argument) });
    if (!(route in answers)) return new Promise(() => {});
    const answer: unknown = answers[route];
    try {
      return { ok: true, value: typeof answer === 'function' ? await answer(argument) : answer };
    } catch (error) {
      return { ok: false, error: describeError(error) };
    }
  },
  onUpdate(next) {
    listener = next;
  },
};
Object.assign(window, { kiosk: bridge });
subscribeToKiosk();

/** The main process, played by the test. A call of a route that has no answer is recorded, and stays pending. */
export const kiosk = {
  answer(more: Answers): void {
    answers = { ...answers, ...more };
  },

  /** Returns the argument of each call of a route so far. */
  calls<N extends RouteName>(route: N): Argument<N>[] {
    return calls.filter((call) => call.route === route).map(({ argument }) => argument as Argument<N>);
  },

  /** Pushes a result to the page, under the next version, and answers later calls with it. */
  async push<N extends 'view' | 'printQueue' | 'openSales' | 'actions'>(route: N, fields: Omit<Result<N>, 'version'>): Promise<void> {
    const previous: { version: number } | undefined = getCached(route);
    const result = { ...fields, version: (previous?.version ?? 0) + 1 };
    kiosk.answer({ [route]: result });
    await act(async () => listener(route, { result }));
  },

  reset(): void {
    answers = DEFAULT_ANSWERS;
    calls = [];
  },
};
