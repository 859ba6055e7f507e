import type { MutatingRequest } from '../../shared/api/requests';
import { COMMANDS, changesState } from '../../shared/commands';

/** Every request that has an id, with each kind of its action. */
export const ALL_KINDS = COMMANDS.filter(({ op }) => changesState(op)).flatMap(({ op, requestSchema }) => {
  const { action, change } = requestSchema.shape as Record<
    string,
    { _zod: { values?: Set<unknown>; propValues?: { kind?: Set<unknown> } } }
  >;
  const kinds = [...(action?._zod.propValues?.kind ?? (action ?? change)?._zod.values ?? [])].filter(Boolean);
  return kinds.length === 0 ? op : kinds.map((kind) => `${op} ${kind}`);
});

export function toKind(request: MutatingRequest): string {
  if (request.op === 'admit') return `admit ${request.action ?? 'in'}`;
  if (request.op === 'change') return `change ${request.change}`;
  return 'action' in request ? `${request.op} ${request.action.kind}` : request.op;
}
