import { setImmediate, setTimeout } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { type Refusal, refusalFactory } from '../../../../shared/api/responses';
import type { CommandBase } from '../../../../shared/commands';
import {
  DIGESTS_PER_COMMAND,
  type ListCommand,
  type ListPreview,
  type ListPreviewRequest,
  type ListRequest,
} from '../../../../shared/commands/gate/list.format';
import { DEMO_REQUEST_PREFIX, LIST_CARD_RULES_MAX } from '../../../../shared/constants';
import { foldCode, learnCardRules, readsBankCards } from '../../../../shared/domain/gate/listCodes';
import { isPast } from '../../../../shared/domain/gate/listEvents';
import type { GuestList } from '../../../../shared/domain/gate/lists';
import { supports } from '../../../../shared/domain/site/features';
import { type MessageFields, messageFields, toMessageFields } from '../../../../shared/i18n/messages';
import { checkListPlan, listEventIds, listUsedNumbers } from '../../../core/tickets';
import { sha256 } from '../../../lib/hash';
import { visitAll } from '../../../lib/visitAll';
import { type Attempt, final, tryAgain } from '../../outbox/attempt';
import type { HandlerDeps, SendOptions } from '../handler';
import { type Earlier, findEarlier } from '../repeats';
import { toAttempt } from '../submitter';
import { type CodeDigest, digestCodes, type FileCodes, findCodeNumbers, toStageFields } from './listDigests';
import { checkErasing, checkImported, checkListEvents, toAnswerAction } from './listEvents';

/** An import must be confirmed if it removes more than this share of a list's codes. */
const LARGE_REMOVAL_SHARE = 0.1;
/** A file that has none of a list's codes is another game's, unless the list is so short that all of them may have been cancelled. */
const SHORT_LIST_COUNT = 4;
/** A new list that has this share of another one's codes, for the same event, is a newer export of it. */
const NEWER_EXPORT_SHARE = 0.9;
/** So many codes are enough to tell whether a file is that of another list. */
const SAMPLE_COUNT = 200;
const STEP_HASH_LENGTH = 24;
const KEY_WAIT_MS = 5_000;
const KEY_POLL_MS = 50;

type Import = Omit<ListPreviewRequest, 'op'> & { readonly confirmed?: boolean | undefined };

/** Turns a request into the command that changes a list. For an import, it first sends the commands that come before that one. */
export async function buildList(
  { action, timeoutMs }: ListRequest,
  base: CommandBase,
  deps: HandlerDeps,
  earlier?: Earlier<'list'>,
): Promise<ListCommand | Refusal> {
  const { engine, submitter } = deps;
  const { requestId } = base;
  const refuse = refusalFactory('list', requestId);
  const notReady = await submitter.checkReady('list', requestId);
  if (notReady !== null) return notReady;
  const { lists } = engine.shop;
  const isRepeat = engine.lookUp(requestId).state === 'decided';
  // The list of a repeated request may have been erased, and its name may be another list's.
  const earlierList = isRepeat ? lists.all.find(({ id }) => id === earlier?.list) : undefined;
  const current = earlierList?.name.toLowerCase() === action.name.toLowerCase() ? earlierList : lists.findByName(action.name);
  if (action.kind === 'import' && !isRepeat) return stageImport(action, base, deps, timeoutMs);
  if (action.kind === 'import' && (current === undefined || (await isOtherFile(action, current, requestId, deps))))
    return refuse('id_reused', messageFields('id_reused', requestId));
  if (current === undefined) return refuse('unknown_list', messageFields('unknown_list', action.name));
  const fields = { op: 'list', ...base, list: current.id, name: current.name } as const;
  const unlessRefused = (change: ListCommand['action'], why: MessageFields | null) =>
    why === null || isRepeat ? { ...fields, action: change } : refuse('not_allowed', why);
  switch (action.kind) {
    case 'import':
    case 'change': {
      const change = { kind: 'change', ...resolveSettings(action, current, earlier?.events, earlier?.takesPlaces) } as const;
      return unlessRefused(change, checkImported(current) ?? checkListEvents(change, current, deps));
    }
    case 'admit':
    case 'decline': {
      const answer = toAnswerAction(action, current, deps, earlier?.events, earlier?.takesPlaces);
      return unlessRefused(answer, checkImported(current) ?? checkListEvents(answer, current, deps));
    }
    case 'erase':
      return unlessRefused({ kind: 'erase' }, checkErasing(current, deps));
    case 'forget-cards':
      return { ...fields, action: { kind: 'cards', rules: [] } };
    case 'card': {
      const learned = learnCardRules(action.readings, action.number);
      if (learned === null) return refuse('bad_request', messageFields('card_lacks_number'));
      if (learned.some(readsBankCards)) return refuse('not_allowed', messageFields('card_like_bank_card'));
      // This only fetches the first result, and the rules are no part of the fingerprint.
      if (isRepeat) return { ...fields, action: { kind: 'cards', rules: [...learned] } };
      // Only a number that the list has shows that the rule reads the right digits.
      const listed = await findListed(current, { codes: [action.number] }, deps);
      if (listed === null) return refuse('cannot_check', messageFields('list_key_missing', current.name));
      if (listed.size === 0) return refuse('not_allowed', messageFields('card_not_listed', current.name));
      const rules = [...current.cards, ...learned.filter((rule) => !current.cards.some((other) => isDeepStrictEqual(rule, other)))];
      if (rules.length > LIST_CARD_RULES_MAX) return refuse('not_allowed', messageFields('card_rules_full', current.name));
      return { ...fields, action: { kind: 'cards', rules } };
    }
  }
}

/** Confirms an erasure only once the list's key is deleted. Otherwise its codes would admit again after a power cut, while offline. */
export async function sendList(command: ListCommand, { submitter, links }: HandlerDeps, { timeoutMs }: SendOptions): Promise<Attempt> {
  const attempt = toAttempt(command, await submitter.send(command, timeoutMs));
  const [{ response }, { action }] = [attempt, command];
  if (response.ok && response.op === 'list' && 'events' in action) return final({ ...response, events: action.events });
  if (!response.ok || action.kind !== 'erase') return attempt;
  const error = await links.listKeys.deleteErased().catch((cause: NodeJS.ErrnoException) => cause.code ?? cause.message);
  return error === undefined ? attempt : tryAgain(command, messageFields('list_key_not_deleted', error));
}

function resolveSettings(
  { events, takesPlaces, isPresale = false }: Pick<Import, 'events' | 'takesPlaces' | 'isPresale'>,
  current: GuestList | undefined,
  defaultEvents = current === undefined ? [] : listEventIds(current),
  defaultTakesPlaces = current?.takesPlaces ?? isPresale,
) {
  return { events: events ?? defaultEvents, takesPlaces: takesPlaces ?? defaultTakesPlaces };
}

/** Reports whether a successful import was of other codes. Its fingerprint does not say. Without the list's key, only their number does. */
async function isOtherFile(file: FileCodes, list: GuestList, requestId: string, deps: HandlerDeps): Promise<boolean> {
  const result = deps.engine.lookUp(requestId).decision?.stored?.result;
  if (!result?.ok || result.op !== 'list') return false;
  if (result.count !== file.codes.length) return true;
  const draft = await makeDraft(await digestCodes(list.id, file, deps), requestId);
  if (draft === null || deps.engine.lookUp(deriveStepId(requestId, `${draft.id} 0`)).state === 'decided') return false;
  // The steps of an import in a stored log may have random ids.
  return (await findListed(list, file, deps))?.size !== file.codes.length;
}

/** Every attempt of an import gives its steps the same ids. So each takes effect once, and no attempt interrupts another. */
function deriveStepId(requestId: string, step: string): string {
  // The steps of the demo's import are housekeeping too.
  const prefix = requestId.startsWith(DEMO_REQUEST_PREFIX) ? DEMO_REQUEST_PREFIX : '';
  return `${prefix}list-${sha256(`${requestId} ${step}`).slice(0, STEP_HASH_LENGTH)}`;
}

/** Sorts the digests of the codes, and adds an id that depends on them and on the request. Without digests, it returns null. */
async function makeDraft(digests: CodeDigest[] | null, requestId: string) {
  if (digests === null) return null;
  // The order of the file might tell who is behind a digest.
  digests.sort((a, b) => (a.digest < b.digest ? -1 : 1));
  await setImmediate();
  return { id: deriveStepId(requestId, toStageFields(digests).digests), digests };
}

/** Makes the list if it is new, and sends the digests as a draft. Returns the command that puts the draft into effect. */
async function stageImport(request: Import, base: CommandBase, deps: HandlerDeps, timeoutMs?: number): Promise<ListCommand | Refusal> {
  const { engine, links, driver, submitter } = deps;
  const { requestId } = base;
  const refuse = refusalFactory('list', requestId);
  // A kiosk that is behind would show a wrong difference, or make a list that exists.
  if (!(await driver.confirm())) return refuse('no_majority', messageFields('list_needs_majority'));
  const { lists } = engine.shop;
  const createId = deriveStepId(requestId, `create ${request.name.toLowerCase()}`);
  const earlierList = findEarlier('list', engine.lookUp(createId))?.list;
  // If an earlier attempt has just made the list at another kiosk, its key is on the way.
  const lacksKey = () => lists.current.some(({ id }) => id === earlierList && !links.listKeys.ids.includes(id));
  for (const deadline = performance.now() + KEY_WAIT_MS; lacksKey() && performance.now() < deadline;) await setTimeout(KEY_POLL_MS);
  const known = await digestForNamesake(request, deps);
  const preview = await planImport(request, known, deps);
  if (!preview.ok) return refuse(preview.reason, toMessageFields(preview.said!));
  const { name, count, removed, takesPlaces, replaces } = preview;
  if (replaces !== undefined && replaces.used > 0 && request.confirmed !== true)
    return refuse('not_allowed', messageFields('list_admits_again', name, replaces.used));
  if (preview.isLargeRemoval && request.confirmed !== true)
    return refuse('not_allowed', messageFields('list_large_removal', name, removed));
  const events = [...preview.events];
  const namesake = lists.findByName(name);
  const [existing, replaced] = replaces === undefined ? [namesake, undefined] : [undefined, namesake];
  const list = existing?.id ?? earlierList ?? (await links.listKeys.create().catch((error: NodeJS.ErrnoException) => error));
  if (typeof list !== 'string') return refuse('faulty', messageFields('action_unsaved', list.code ?? list.name));
  const submitStep = async (id: string, action: ListCommand['action']): Promise<Refusal | null> => {
    const fields = submitter.buildBaseFields({ id, clerk: base.clerk }, base.approver);
    const response = await submitter.submit({ op: 'list', ...fields, list, name, action }, timeoutMs);
    if (response.ok) return null;
    // Whatever becomes of this step, this attempt can't take effect without its last command.
    const isLost = response.reason === 'timeout' || response.reason === 'no_majority';
    return isLost ? refuse('no_majority', messageFields('list_needs_majority')) : { ...response, requestId };
  };
  const creation = { kind: 'create', events, takesPlaces, ...(replaced && { replaces: replaced.id }) } as const;
  const notCreated = existing === undefined ? await submitStep(createId, creation) : null;
  // An attempt at another kiosk has made the list first.
  if (notCreated?.reason === 'id_reused' && lists.findByName(name)?.id !== replaced?.id) return stageImport(request, base, deps, timeoutMs);
  if (notCreated !== null) return notCreated;
  const draft = await makeDraft(known?.list === list ? known.digests : await digestCodes(list, request, deps), requestId);
  if (draft === null) return refuse('cannot_check', messageFields('list_key_missing', name));
  for (let start = 0; start < count; start += DIGESTS_PER_COMMAND) {
    const digests = toStageFields(draft.digests.slice(start, start + DIGESTS_PER_COMMAND));
    const action = { kind: 'stage', draft: draft.id, isFirst: start === 0, ...digests } as const;
    const refusal = await submitStep(deriveStepId(requestId, `${draft.id} ${start}`), action);
    if (refusal !== null) return refusal;
  }
  return { op: 'list', ...base, list, name, action: { kind: 'change', events, takesPlaces, draft: { id: draft.id, count } } };
}

interface ListDigests {
  readonly list: string;
  readonly digests: CodeDigest[] | null;
}

/** Returns a file's digests for the list with its name, if there is one. They take long, so an import's preview and draft share them. */
async function digestForNamesake(request: Import, deps: HandlerDeps): Promise<ListDigests | undefined> {
  const list = deps.engine.shop.lists.findByName(request.name)?.id;
  return list === undefined ? undefined : { list, digests: await digestCodes(list, request, deps) };
}

/** Returns what an import would change, or why it is refused. */
export async function previewImport(request: Import, deps: HandlerDeps): Promise<ListPreview | Refusal> {
  return planImport(request, await digestForNamesake(request, deps), deps);
}

async function planImport(request: Import, known: ListDigests | undefined, deps: HandlerDeps): Promise<ListPreview | Refusal> {
  const refuse = refusalFactory('list-preview');
  const { codes } = request;
  const { shop } = deps.engine;
  const { lists } = shop;
  const namesake = lists.findByName(request.name);
  const name = namesake?.name ?? request.name;
  const isLost = namesake !== undefined && deps.links.listKeys.isLost(namesake.id);
  if (isLost && !supports(shop, 'replacedLists')) return refuse('cannot_check', messageFields('list_awaits_update', name));
  const [current, replaced] = isLost ? [undefined, namesake] : [namesake, undefined];
  const { takesPlaces, events: wanted } = resolveSettings(request, namesake);
  const events = replaced === undefined ? wanted : withoutPastEvents(wanted, replaced, deps);
  if (events.length === 0) return refuse('bad_request', messageFields('list_needs_events', name));
  const unfit = checkListEvents({ kind: 'change', events }, current, deps);
  if (unfit !== null) return refuse('not_allowed', unfit);
  const distinctCodes = new Set<string>();
  await visitAll(codes, (code) => distinctCodes.add(foldCode(code)));
  const digest = async ({ id }: GuestList) => (known?.list === id ? known.digests : digestCodes(id, request, deps));
  const numbers = current === undefined ? [] : await findCodeNumbers(current.id, await digest(current), deps);
  // A file may have a code both with and without its number format.
  const duplicateCount = codes.length - distinctCodes.size || (numbers?.length ?? 0) - new Set(numbers).size;
  if (duplicateCount > 0) return refuse('bad_request', messageFields('list_duplicates', duplicateCount));
  const kept = numbers && new Set(numbers.filter((number) => lists.isListed(number)));
  if (kept === null) return refuse('cannot_check', messageFields('list_key_missing', name));
  const oldCount = namesake?.count ?? 0;
  if (!isLost && kept.size === 0 && oldCount > SHORT_LIST_COUNT) return refuse('bad_request', messageFields('list_unrelated', name));

  const overlaps: { name: string; count: number }[] = [];
  /** Like `overlaps`, but with the codes that a list has without their number format. */
  const alike: typeof overlaps = [];
  const sample = codes.filter((_, index) => index % Math.ceil(codes.length / SAMPLE_COUNT) === 0);
  // The same students may well be on the lists of two terms.
  const isForOneGame = request.isPresale || (takesPlaces && !sample.every((code) => /^\d+$/.test(code)));
  for (const other of lists.current.filter(({ id }) => id !== namesake?.id)) {
    if (listEventIds(other).some((event) => events.includes(event))) {
      const count = (await findListed(other, { codes }, deps))?.size ?? 0;
      const former = request.unformatted === undefined ? count : ((await findListed(other, request, deps))?.size ?? 0);
      if (former > 0) alike.push({ name: other.name, count: former });
      if (count > 0) overlaps.push({ name: other.name, count });
    } else if (oldCount === 0 && isForOneGame && ((await findListed(other, { codes: sample }, deps))?.size ?? 0) > sample.length / 2)
      return refuse('bad_request', messageFields('list_of_other_game', other.name));
  }

  // A small list, such as the staff's, may be in the file too. The older export is the one with the most codes.
  const older = alike
    .toSorted((a, b) => b.count - a.count)
    .find((other) => other.count >= NEWER_EXPORT_SHARE * (lists.findByName(other.name)?.count ?? Number.POSITIVE_INFINITY));
  if (oldCount === 0 && older !== undefined && !request.keepsBoth)
    return refuse('not_allowed', messageFields('list_newer_export', older.name));

  const count = codes.length;
  const refusal = checkListPlan(shop, current, { events, takesPlaces, count, isListed: (number) => kept.has(number) }, replaced);
  if (refusal !== null) return refuse(refusal.reason, toMessageFields(refusal.said));
  const removedNumbers =
    current === undefined ? [] : lists.listNumbers(current.id).filter((number) => lists.isListed(number) && !kept.has(number));
  const removedUsed = current === undefined ? 0 : await countUsed(current, listEventIds(current), removedNumbers, deps);
  const removed = isLost ? Math.max(0, oldCount - count) : removedNumbers.length;
  const replaces = replaced && { count: oldCount, used: await countUsed(replaced, events, lists.listNumbers(replaced.id), deps) };
  const changes = {
    added: count - kept.size,
    removed,
    removedUsed,
    isLargeRemoval: removed > LARGE_REMOVAL_SHARE * oldCount,
    ...(replaces && { replaces }),
  };
  const keepsUnformatted = current !== undefined && request.unformatted !== undefined && !supports(shop, 'codeAliases');
  const notes = { overlaps, ...(keepsUnformatted && { keepsUnformatted }) };
  return { ok: true, op: 'list-preview', name, isNew: current === undefined, events, takesPlaces, count, ...changes, ...notes };
}

/** A replaced list keeps its past events, whose reports must not change. If it has no others, they stay, so that the refusal names one. */
function withoutPastEvents(events: readonly string[], replaced: GuestList, { engine }: HandlerDeps): readonly string[] {
  const past = engine.shop.events().filter((event) => isPast(event, engine.siteTime) && listEventIds(replaced).includes(event.id));
  const coming = events.filter((event) => !past.some(({ id }) => id === event));
  return coming.length > 0 ? coming : events;
}

/** Counts those of a list's code numbers that were used at one of these events. */
async function countUsed(
  { id }: GuestList,
  events: readonly string[],
  numbers: readonly number[],
  { engine }: HandlerDeps,
): Promise<number> {
  const used = new Set<number>();
  for (const event of events) {
    for (const number of listUsedNumbers(engine.shop, id, event, numbers)) used.add(number);
    await setImmediate();
  }
  return used.size;
}

/** Returns the numbers of those codes that are on a list, or null if this kiosk lacks the list's key. */
async function findListed({ id }: GuestList, file: FileCodes, deps: HandlerDeps): Promise<Set<number> | null> {
  const numbers = await findCodeNumbers(id, await digestCodes(id, file, deps), deps);
  return numbers && new Set(numbers.filter((number) => deps.engine.shop.lists.isListed(number)));
}
