import type { ResponsesByOp } from '../commands/index';
import { clerkWords } from './clerks/clerk';
import { resetCodeWords } from './clerks/resetCode';
import type { CommandWords } from './definition';
import { eventWords } from './events/event';
import { holdWords } from './events/hold';
import { packageWords } from './events/package';
import { admitWords } from './gate/admit';
import { attendanceWords } from './gate/attendance';
import { listPreviewWords, listsWords, listWords } from './gate/list';
import { verifyWords } from './gate/verify';
import { importWords } from './handIn/import';
import { bankWords, depositsWords } from './money/bank';
import { depositWords } from './money/deposit';
import { paymentWords } from './money/payment';
import { recountWords } from './money/recount';
import { shiftWords } from './money/shift';
import { shiftsWords } from './money/shifts';
import { withholdWords } from './reserves/withhold';
import { writeOffWords } from './reserves/writeOff';
import { buyWords } from './sales/buy';
import { cancelWords } from './sales/cancel';
import { confirmWords } from './sales/confirm';
import { passListPreviewWords, passListWords } from './sales/passList';
import { printWords } from './sales/print';
import { refundsWords } from './sales/refunds';
import { replaceWords } from './sales/replace';
import { reprintWords } from './sales/reprint';
import { voidWords } from './sales/void';
import { pickUpWords, willCallWords } from './sales/willCall';
import { backupsWords } from './site/backups';
import { plugWords, unplugWords } from './site/cable';
import { addKioskWords, changeWords, retireWords } from './site/change';
import { clockWords } from './site/clock';
import { exitWords, helpWords, stopWords } from './site/control';
import { inviteWords } from './site/invite';
import { recoverWords } from './site/recover';
import { showWords } from './site/show';
import { siteWords } from './site/site';
import { statusWords } from './site/status';
import { stolenWords } from './site/stolen';
import { traceWords } from './site/trace';
import { updateWords } from './site/update';

/** The words of every request. If a mistyped command is equally close to two names, the earlier one is suggested. */
export const WORDS: { readonly [Op in keyof ResponsesByOp]: CommandWords<ResponsesByOp[Op]> } = {
  buy: buyWords,
  cancel: cancelWords,
  void: voidWords,
  refunds: refundsWords,
  payment: paymentWords,
  hold: holdWords,
  'will-call': willCallWords,
  'pick-up': pickUpWords,
  'pass-list': passListWords,
  'pass-list-preview': passListPreviewWords,
  print: printWords,
  confirm: confirmWords,
  paid: confirmWords,
  reprint: reprintWords,
  replace: replaceWords,
  admit: admitWords,
  verify: verifyWords,
  clock: clockWords,
  list: listWords,
  'list-preview': listPreviewWords,
  lists: listsWords,
  event: eventWords,
  package: packageWords,
  clerk: clerkWords,
  'reset-code': resetCodeWords,
  site: siteWords,
  shift: shiftWords,
  shifts: shiftsWords,
  recount: recountWords,
  deposit: depositWords,
  deposits: depositsWords,
  bank: bankWords,
  attendance: attendanceWords,
  show: showWords,
  status: statusWords,
  trace: traceWords,
  invite: inviteWords,
  add_kiosk: addKioskWords,
  retire: retireWords,
  change: changeWords,
  stolen: stolenWords,
  import: importWords,
  'write-off': writeOffWords,
  withhold: withholdWords,
  recover: recoverWords,
  backups: backupsWords,
  update: updateWords,
  unplug: unplugWords,
  plug: plugWords,
  stop: stopWords,
  exit: exitWords,
  help: helpWords,
};
