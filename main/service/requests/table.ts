import { respondToHelp } from '../../../shared/api/commandLine';
import type { Operation } from '../../../shared/api/requests';
import { hashResetCode } from '../../io/site/backupCode';
import { getVenueSettings, listGuestLists } from '../status/status';
import { clerk } from './clerks/clerk';
import { event } from './events/events';
import { buildHold } from './events/hold';
import { ticketPackage } from './events/packages';
import { admit, verify } from './gate/admit';
import { attendance } from './gate/attendance';
import { addGateDoubts, handleClock } from './gate/doubts';
import { buildList, previewImport, sendList } from './gate/lists';
import { handleImport } from './handIn/import';
import { copyFields, type Handler } from './handler';
import { bank, deposits } from './money/bank';
import { handleDeposit } from './money/deposit';
import { payment } from './money/payment';
import { handleShifts, recount, shift } from './money/shifts';
import { buy } from './sales/buy';
import { handleRefunds } from './sales/dueRefunds';
import { importPassList } from './sales/passList';
import { previewPassList } from './sales/passPlan';
import { voidSale } from './sales/refund';
import { cancel, print, replace, reprint } from './sales/soldTickets';
import { pickUp, willCall } from './sales/willCall';
import { handleBackups, handleCable, handleExit, handleStop } from './site/control';
import { handleInvite } from './site/invite';
import { changeMembers } from './site/membership';
import { handleRecover } from './site/recover';
import { checkWriteOff, lockOutStolen, sendStolen } from './site/roster';
import { handleShow } from './site/show';
import { handleStatus, handleTrace } from './site/status';
import { buildUpdate } from './site/update';

/** What the kiosk does with each request. A missing one does not compile. */
export const HANDLERS: { readonly [Op in Operation]: Handler<Op> } = {
  buy,
  cancel,
  void: voidSale,
  payment,
  'will-call': willCall,
  'pick-up': pickUp,
  print,
  confirm: { build: copyFields },
  paid: { build: copyFields },
  reprint,
  replace,
  hold: { build: buildHold },
  'pass-list': { answer: importPassList, isLong: true },
  'pass-list-preview': { answer: previewPassList, isLong: true },

  admit,
  verify,
  clock: { answer: handleClock },
  list: { build: buildList, send: sendList, isLong: true },
  'list-preview': { answer: previewImport, isLong: true },
  lists: { answer: ({ op }, deps) => ({ ok: true, op, lists: listGuestLists(deps) }) },

  event,
  package: ticketPackage,
  site: { build: copyFields },
  clerk,
  'reset-code': { build: ({ op, code }, base) => ({ op, ...base, hash: hashResetCode(code) }) },
  shift,
  shifts: { answer: handleShifts, isLong: true },
  recount,
  bank,
  deposits,
  deposit: { answer: (request, deps) => handleDeposit(request, deps.reports, deps.engine, getVenueSettings(deps).timeZone), isLong: true },

  // This is long too, but takes its turn by itself, after a majority has confirmed it.
  show: { answer: (request, deps, _, caller) => handleShow(request, deps, caller), amend: addGateDoubts },
  status: { answer: handleStatus },
  trace: { answer: ({ after }, deps) => handleTrace(deps, after), isLong: true },
  refunds: { answer: (request, { engine }) => handleRefunds(request, engine.shop), isLong: true },
  attendance,
  help: { answer: ({ command }) => respondToHelp(command) },

  invite: { answer: handleInvite },
  add_kiosk: changeMembers('add_kiosk'),
  retire: changeMembers('retire'),
  change: changeMembers('change'),
  stolen: { build: lockOutStolen, send: sendStolen },
  'write-off': { check: checkWriteOff, build: copyFields },
  withhold: { build: copyFields },
  import: { build: handleImport, isLong: true },
  recover: { answer: handleRecover },
  update: { build: buildUpdate },
  backups: { answer: handleBackups },
  unplug: { answer: handleCable },
  plug: { answer: handleCable },
  stop: { answer: handleStop },
  exit: { answer: handleExit },
};
