import type { ListCommand } from '../../../../shared/commands/gate/list.format';
import { LIST_DIGEST_LENGTH, LIST_ID_LENGTH } from '../../../../shared/domain/gate/lists';
import type { Random } from '../../../simulator/random';
import type { CommandBody } from '../../engine';
import type { ShopReader } from '../shopReader';

/** Returns the fields that name a made-up list. `key` is a hexadecimal digit. */
export function fakeList(key: string, name = `List ${key}`) {
  return { op: 'list', list: key.repeat(LIST_ID_LENGTH), name } as const;
}

/** Returns the made-up digests of these codes, as a command carries them. */
export function fakeDigests(codes: readonly number[]): string {
  return codes.map((code) => String(code).padStart(LIST_DIGEST_LENGTH, '0')).join('');
}

/** Generates the next step in the life of a list, or a scan of one of its codes. A list has up to `codeCount` codes. */
export function drawListCommand(random: Random, { lists }: ShopReader, eventIds: readonly string[], codeCount: number): CommandBody {
  const current = lists.current.length > 0 && random.chance(0.9) ? random.pick(lists.current) : undefined;
  const fields = fakeList(current?.id[0] ?? random.pick([...'0123456789abcdef']), current?.name ?? random.pick(['Presale', 'Students']));
  const events = [...new Set([random.pick(eventIds), random.pick(eventIds)])];
  const settings = { events, takesPlaces: random.chance(0.7) };
  const toCommand = (action: ListCommand['action']): CommandBody => ({ ...fields, action });
  if (current === undefined) return toCommand(random.chance(0.8) ? { kind: 'create', ...settings } : { kind: 'erase' });
  if (current.count > 0 && random.chance(0.6)) {
    const event = random.chance(0.9) ? random.pick(current.events).event : random.pick(eventIds);
    const number = random.pick(lists.listNumbers(current.id).slice(0, 3));
    return {
      op: 'admit',
      action: random.pick(['in', 'in', 'out', 'undo']),
      list: current.id,
      event,
      number,
      gate: event,
      ...(number % 2 === 0 && { onOtherList: true }),
    };
  }
  if (random.chance(0.2)) {
    if (random.chance(0.2)) return toCommand({ kind: 'erase' });
    if (events.length > 1 || current.count === 0) return toCommand({ kind: 'change', ...settings });
    return {
      ...fakeList((lists.all.length % 16).toString(16), current.name),
      action: { kind: 'create', ...settings, replaces: current.id },
    };
  }
  const { draft } = current;
  if (draft !== undefined && random.chance(0.7))
    return toCommand({ kind: 'change', ...settings, draft: { ...draft, count: draft.count + (random.chance(0.1) ? 1 : 0) } });
  const codes = Array.from({ length: random.int(1, codeCount) }, () => random.int(1, codeCount));
  return toCommand({ kind: 'stage', draft: random.pick(['one', 'one', 'two']), isFirst: random.chance(0.7), digests: fakeDigests(codes) });
}
