import { type Lsn, RULES, type Rules } from '../paxos';

/** The decisions about the disk that safety depends on. Tests replace one at a time with a wrong one and must catch it. */
export interface EngineRules extends Rules {
  /** Whether a message that depends on all records up to `after` may leave: only once they are durable. */
  mayLeave(after: Lsn, durable: Lsn): boolean;
  /** Whether the application may go on from another kiosk's snapshot: only once that is on the disk. */
  mayInstall(saved: boolean): boolean;
  /** Whether a client may hear of the ledger's records up to `after`: only once they are durable. */
  mayAnswer(after: number, durable: number): boolean;
  /** Whether a closed reserve may be given back: only once the whole ledger is durable (Barbará and Garcia-Molina, 1992). */
  maySettle(written: number, durable: number): boolean;
  /** Whether a kiosk may end a reserve of which its ledger may lack sales: only if no numbers are left that this would free. */
  mayEndLost(isEmpty: boolean): boolean;
}

export const ENGINE_RULES: EngineRules = {
  ...RULES,
  mayLeave: (after, durable) => after <= durable,
  mayInstall: (saved) => saved,
  mayAnswer: (after, durable) => after <= durable,
  maySettle: (written, durable) => written <= durable,
  mayEndLost: (isEmpty) => isEmpty,
};
