/** Collects the facts that the subjects' tables read, and lets the kiosk's other work run in between. */

import { type Fact, identifyFact } from '../../../../shared/domain/handIn/facts';
import { type Facts, readVisits, type ShopReader, type Visit } from '../../../core/tickets';
import { visitAll } from '../../../lib/visitAll';

export async function indexFacts(facts: Iterable<Fact>): Promise<Facts> {
  const index: Facts = new Map();
  await visitAll(facts, (fact) => fact.value !== null && index.set(identifyFact(fact), fact));
  return index;
}

export async function listVisits(shop: ShopReader): Promise<Visit[]> {
  const visits: Visit[] = [];
  await visitAll(readVisits(shop), (visit) => visit !== null && visits.push(visit));
  return visits;
}
