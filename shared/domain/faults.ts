import type { KioskId } from '../ballot';

/**
 * What is wrong with a member, as one kiosk sees it. A `silent` member responds to nobody that this kiosk reaches, and a `suspended` one
 * responds but does not vote. `link` means that this kiosk's link to the member is slow or loses packets.
 */
export type FaultKind = 'silent' | 'suspended' | 'disk' | 'processor' | 'link' | 'behind';

export interface Fault {
  readonly kiosk: KioskId;
  readonly kind: FaultKind;
}
