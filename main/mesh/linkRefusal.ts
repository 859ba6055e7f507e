import type { KioskId, Slot } from '../../shared/ballot';
import type { Hello, LogStatus } from '../log/messages';
import type { LinkRefusal } from './index';

/**
 * Why a kiosk is refused a link: it has another log, or was removed from the site. Null if it may link.
 * @param own the log of this kiosk
 * @param removedFrom the slot at which the other kiosk was removed, or null
 */
export function linkRefusal(hello: Hello, self: KioskId, own: LogStatus, removedFrom: Slot | null): LinkRefusal | null {
  if (isOtherLog(hello, own)) {
    return {
      message: `since a recovery kiosk ${hello.kiosk} (generation ${hello.generation}) and kiosk ${self} (generation ${own.generation}) have two logs of the site, and only one may be sold from: the kiosk that holds back says what to do`,
      standing: own,
    };
  }
  if (removedFrom === null) return null;
  return {
    message: `kiosk ${hello.kiosk} was removed from the site at slot ${removedFrom}; add it again with add_kiosk ${hello.kiosk}`,
    removedFrom,
  };
}

/** False if one of them has no log yet: it can learn either. */
export function isOtherLog(a: LogStatus, b: LogStatus): boolean {
  return a.generation > 0 && b.generation > 0 && (a.generation !== b.generation || a.recovery !== b.recovery);
}
