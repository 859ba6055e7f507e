import type { KioskSummary, KioskView } from '../../shared/api/service';
import { groupBy } from '../../shared/domain/groupBy';
import { isOnline } from '../../shared/readiness/members';
import type { Fault } from '../../shared/readiness/readiness';
import { formatIds } from '../../shared/readiness/readyChecks';
import { isGateConflict } from '../features/stock/offline';
import { messages } from '../messages';
import { splitFirstClause } from '../ui/firstClause';
import { capitalize, joinFacts } from '../ui/format';

export interface FaultRow extends Pick<Fault, 'name' | 'state' | 'what' | 'remedy'> {
  readonly title: string;
  /** The kiosks that have this fault. There are none if it is the site's. */
  readonly kiosks: readonly KioskSummary[];
  /** The event for which the guest lists need an answer. */
  readonly event?: string;
}

/** Returns a row for each fault. Running kiosks that have the same fault share one. */
export function listFaultRows(faults: readonly Fault[], view: Pick<KioskView, 'warnings'>): readonly FaultRow[] {
  const described = faults.map((fault) => ({ ...fault, ...describeFault(fault, view) }));
  const getKey = ({ title, what, remedy, kiosk, ...fault }: (typeof described)[number]) =>
    JSON.stringify([title, what, remedy, 'event' in fault && fault.event, kiosk && !isOnline(kiosk) && kiosk.id]);
  return groupBy(described, getKey).map((same) => {
    const kiosks = same.flatMap(({ kiosk }) => kiosk ?? []).sort((a, b) => a.id - b.id);
    return { ...same[0]!, kiosks, title: joinFacts(nameKiosks(kiosks), same[0]!.title) };
  });
}

function nameKiosks(kiosks: readonly KioskSummary[]): string | undefined {
  return kiosks.length > 1 ? messages.ready.kiosks(formatIds(kiosks)) : kiosks[0] && messages.flows.kioskName(kiosks[0].id, kiosks[0].name);
}

/** A warning has no check to be named after, so its first clause is its title, and the rest its remedy. */
function describeFault(fault: Fault, { warnings }: Pick<KioskView, 'warnings'>): Pick<FaultRow, 'title' | 'what' | 'remedy'> {
  const texts = messages.ready;
  if (fault.name !== 'warnings') return { title: texts.names[fault.name], what: fault.what, remedy: fault.remedy };
  const latest = fault.warnings.at(-1)!;
  if (isGateConflict(latest)) {
    const what = messages.reserve.conflictCount(warnings.filter(isGateConflict).length);
    return { title: messages.reserve.conflicts, what, remedy: texts.conflictsRemedy };
  }
  const [clause, rest] = splitFirstClause(latest);
  const others = fault.warnings.length - 1;
  const remedy = rest === '' ? null : `${capitalize(rest.replace(/^[\p{P}\s]+?\s/u, ''))}.`;
  return { title: others > 0 ? texts.troubles.more(clause, others) : clause, what: '', remedy };
}
