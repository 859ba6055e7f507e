import type { KioskId } from '../../ballot';

/** Why a kiosk has stopped until it is restarted, as it tells the others. `suspended` stands for every other cause. */
export const FAILURES = ['disk_full', 'disk_error', 'suspended'] as const;
export type Failure = (typeof FAILURES)[number];

export function isFailure(kind: FaultKind | null): kind is Failure {
  return FAILURES.some((failure) => failure === kind);
}

/**
 * What is wrong with a member, as one kiosk sees it. A `silent` member responds to nobody that this kiosk reaches, and a `suspended` one
 * does not vote. `link` means that its answers come late or not at all: from here, a poor link looks the same as a process that pauses.
 */
export type FaultKind = Failure | 'silent' | 'disk' | 'processor' | 'link' | 'behind';

export interface Fault {
  readonly kiosk: KioskId;
  readonly kind: FaultKind;
}
