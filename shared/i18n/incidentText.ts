import type { IncidentView } from '../domain/incidents';
import type { Catalogue } from './catalogue';

/** Says what happened and who did it and, if there is anything to add, why or what to do. `findClerkName` turns a clerk's id into a name. */
export function describeIncident(
  { kind, reason, kiosk, address, clerk, needsAttention }: IncidentView,
  texts: Catalogue['incidents'],
  findClerkName: (id: string) => string,
): { readonly title: string; readonly detail: string | null } {
  if (kind === 'wrong-pin')
    return {
      title: texts.kinds[kind](clerk === undefined ? texts.otherClerks : findClerkName(clerk)),
      detail: needsAttention ? texts.guessing : null,
    };
  const withAddress = address === undefined ? '' : ` (${address})`;
  const source = kiosk === undefined ? (address ?? texts.otherMachines) : `${texts.kiosk(kiosk)}${withAddress}`;
  if (kind === 'lost-data') return { title: texts.kinds[kind](source), detail: texts.healed };
  return { title: texts.kinds[kind](source), detail: reason === undefined ? null : texts.reasons[reason] };
}
