/**
 * The log tells two requests with one id apart by their fingerprints, and these can never change. Some leave out a field that the user has
 * given. This file compares those fields with the first attempt's command, so that no "ok" is about something that was not done.
 */

import { isDeepStrictEqual } from 'node:util';
import type { MutatingRequest } from '../../../shared/api/requests';
import { type Response, refusalFactory } from '../../../shared/api/responses';
import type { Command } from '../../../shared/commands';
import type { PinHash } from '../../../shared/domain/clerks/clerks';
import { findNextTimeOfDay } from '../../../shared/domain/day';
import { messageFields } from '../../../shared/i18n/messages';
import { SerialQueue } from '../../lib/serialQueue';
import { type Attempt, final, tryAgain } from '../outbox/attempt';
import { verifyPin } from '../signIn/pins';
import { getVenueSettings } from '../status/status';
import type { HandlerDeps } from './handler';

/** After this many other PINs, a kiosk refuses every repeat of a request. Otherwise repeats could be used to guess the PIN. */
const OTHER_PINS_MAX = 3;

/** Reports whether the first attempt's command does what a request asks for. */
type Matcher = (first: Command) => boolean | Promise<boolean>;

export class RepeatedContent {
  /** How many other PINs each request id has been repeated with. */
  private readonly otherPins = new Map<string, number>();
  /** Parallel attempts would bypass the limit. */
  private readonly queue = new SerialQueue();

  constructor(private readonly deps: HandlerDeps) {}

  /** Returns the attempt, or a refusal if its success is that of another request with the same id. */
  async check(request: MutatingRequest, command: Command, attempt: Attempt): Promise<Attempt> {
    const { op, requestId } = command;
    const slot = findSlot(attempt.response);
    const matches = slot === null ? null : this.findMatcher(request, command);
    if (slot === null || matches === null) return attempt;
    const [entry] = await this.deps.history.readEntries(slot, slot);
    // The other responses say what was done, but none names a PIN.
    if (entry === undefined) return op === 'clerk' ? tryAgain(command) : attempt;
    const first = entry.value.kind === 'batch' ? entry.value.commands.find((other) => other.requestId === requestId) : undefined;
    // A sale that was handed in has no command of its own.
    if (first?.op !== op || (await matches(first))) return attempt;
    return final(refusalFactory(op, requestId)('id_reused', messageFields('id_reused', requestId)));
  }

  /** Returns null if the fingerprint has all that the request gives. `command` is what the request was built into. */
  private findMatcher(request: MutatingRequest, command: Command): Matcher | null {
    switch (request.op) {
      case 'clerk': {
        const { pin } = request.action;
        if (pin === undefined || command.op !== 'clerk') return null;
        return (first) =>
          first.op === 'clerk' &&
          (first.action.pin?.salt === command.action.pin?.salt || this.isFirstPin(command.requestId, pin, first.action.pin!));
      }
      case 'hold': {
        if (request.action.kind !== 'make') return null;
        const { until } = request.action;
        const resolve = (at: number) => (until.includes('T') ? until : findNextTimeOfDay(until, at, getVenueSettings(this.deps).timeZone));
        return (first) =>
          first.op === 'hold' && 'until' in first.action && Date.parse(first.action.until) === Date.parse(resolve(first.at));
      }
      case 'list': {
        if (command.op !== 'list' || command.action.kind !== 'cards') return null;
        const { rules } = command.action;
        return (first) =>
          first.op === 'list' &&
          first.action.kind === 'cards' &&
          (rules.length === 0 ? first.action.rules.length === 0 : hasAll(first.action.rules, rules));
      }
      case 'package': {
        const named = ('tickets' in request.action && request.action.tickets?.filter(({ name }) => name !== undefined)) || [];
        return named.length === 0
          ? null
          : (first) => first.op === 'package' && 'tickets' in first.action && hasAll(first.action.tickets!, named);
      }
      // A repeat with another payment is still the same sale, and its response says how that was paid.
      case 'buy':
        return matchFields(request, ['guest', 'pickUp', 'hold']);
      case 'void':
        return matchFields(request, ['reason']);
      default:
        return null;
    }
  }

  private isFirstPin(requestId: string, pin: string, hash: PinHash): Promise<boolean> {
    return this.queue.run(async () => {
      const count = this.otherPins.get(requestId) ?? 0;
      const isFirst = count < OTHER_PINS_MAX && (await verifyPin(pin, hash));
      if (!isFirst) this.otherPins.set(requestId, count + 1);
      return isFirst;
    });
  }
}

/** Returns the slot of the command that has succeeded, or null if there is none in the log. */
function findSlot(response: Response): number | null {
  return response.ok && 'slot' in response && typeof response.slot === 'number' && !('unreported' in response) ? response.slot : null;
}

/** Compares those of the fields that the request gives. A command has them under the same names. */
function matchFields<R extends MutatingRequest>(request: R, names: readonly (keyof R & string)[]): Matcher | null {
  const given = names.filter((name) => request[name] !== undefined);
  return given.length === 0 ? null : (first) => given.every((name) => isDeepStrictEqual(Reflect.get(first, name), request[name]));
}

function hasAll<T>(all: readonly T[], wanted: readonly T[]): boolean {
  return wanted.every((one) => all.some((other) => isDeepStrictEqual(one, other)));
}
