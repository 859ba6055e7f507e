/** What a ledger brings back into a log. A hand-in, a backup, a restore and a kiosk that has set its data aside all ask `planLedgers`. */
import type { KioskId } from '../../../../shared/ballot';
import type { SaleHistory } from '../../../../shared/domain/handIn/handIn';
import type { RequestId } from '../../../../shared/domain/ids';
import type { ReserveSale } from '../../../../shared/domain/reserves/reserves';
import { type LocalizedMessage, localized } from '../../../../shared/i18n/messages';
import { type CommandRecord, findKiosk, type LedgerRecord, mayBeOf, type OfflineCommand } from '../../../core/formats/ledger';
import { deriveReserveId, Ledger, listFollowUps, type ShopReader, withoutFirstPrints } from '../../../core/tickets';
import type { Difference } from '../differences';
import type { HandedInLedger, HandIn } from '../handIn';
import { findOwnShift, isOfKnownLog, type LateShift, listLateShifts } from '../money/shifts';

export interface PlannedImport {
  readonly op: 'import';
  readonly sale: ReserveSale;
  readonly history?: SaleHistory;
  /** How many tickets of a known sale were printed there. The command makes their codes valid. */
  readonly printed?: number;
  /** The command that opened the sale's shift offline. The shift has no number until the log has that. */
  readonly opening?: RequestId | undefined;
}

/** A command without the fields that it gets when it is sent. */
export type PlannedCommand = PlannedImport | OfflineCommand | { readonly op: 'stolen'; readonly kiosk: KioskId };

export interface LedgerPlan {
  /** The commands of a stage may be applied in any order, but only after those of the stages before it. */
  readonly stages: (readonly PlannedCommand[])[];
  /** The sales whose events the log lacks. Each has a command that raises its alarm, unless it has that alarm already. */
  readonly lost: PlannedImport[];
  /** The shifts of the ledgers' work, whether or not the log has that already. */
  readonly shifts: readonly LateShift[];
  /** What the commands leave out. */
  readonly notEntered: Difference[];
  /** What is damaged, forged or of another site, and so can't be entered. */
  readonly warnings: LocalizedMessage[];
}

interface Origin extends Pick<HandIn, 'kiosk'> {
  /** Oldest first. */
  readonly ledgers: readonly HandedInLedger[];
  /** The uid of the site that takes the ledgers. */
  readonly uid: string;
  /** Whether they were written beside this very log. Another log may have given a guest's number to another code. */
  readonly isOwnLog: boolean;
  /** Returns this log's number for a code that has this number in the other log, or null if it is unknown. */
  readonly findGuest?: (list: string, number: number) => number | null;
}

/** Plans what a state lacks of each ledger: its shifts, then its sales, and then its prints and scans. It changes nothing. */
export function planLedgers(shop: ShopReader, { ledgers, kiosk, uid, isOwnLog, findGuest }: Origin): LedgerPlan {
  const plan: Omit<LedgerPlan, 'shifts'> = { stages: [], lost: [], notEntered: [], warnings: [] };
  const ownRecords: LedgerRecord[][] = [];
  // Two ledgers may be copies of each other. And two sales may have one id, if a disk was restored from a copy.
  const seen = new Set<string>();
  const isFirstSight = (key: string) => seen.size < seen.add(key).size;
  for (const { file, records, missingRecords, missingSales } of ledgers) {
    const note = ({ length: n }: readonly unknown[], what: Extract<Difference, { kind: 'ledger' }>['what']) =>
      n > 0 && plan.notEntered.push({ kind: 'ledger', file, what, n });
    // A ledger without its folder does not say whose it is, so its records must agree.
    const [named, other] = new Set(kiosk === undefined ? records.flatMap((record) => findKiosk(record) ?? []) : [kiosk]);
    const owner = other === undefined && isOfSite(records, shop, uid) ? named : null;
    const unreported = records.filter((record) => isUnreported(shop, record));
    const forged = unreported.filter((record) => !mayBeOf(owner, record));
    if (missingRecords.length > 0)
      plan.warnings.push(localized('ledger_in_part', file, missingRecords.join(', '), missingSales.join(', ')));
    if (forged.length > 0) plan.warnings.push(localized('hand_in_unread', file));
    note(forged, 'forged');

    ownRecords.push(records.filter((record) => mayBeOf(owner, record)));
    const allowed = unreported.filter((record) => mayBeOf(owner, record));
    const ledger = new Ledger(() => shop, allowed);
    const openings = new Map(records.flatMap((record) => (record.t === 'sale' ? [[record.sale.sale, record.opening]] : [])));
    const sales = ledger
      .unreportedSales()
      .filter(({ sale, secret }) => isFirstSight(`${sale} ${secret}`))
      .map((sale): PlannedImport => {
        const opening = openings.get(sale.sale);
        const numbered = isOwnLog && !isOfKnownLog(shop, sale.sale) ? null : sale.shift;
        // The ledger names the shift of a kiosk that reconnects, and a backup would keep that.
        const shift = opening === undefined ? numbered : findOwnShift(shop, sale, opening);
        return { op: 'import', sale: { ...ledger.toImportedSale(sale), shift }, opening };
      });
    const isLost = (sale: ReserveSale | null) => sale !== null && listLostEvents(shop, sale).length > 0;
    const commands = allowed
      .flatMap((record) => (record.t === 'command' ? toCommands(shop, ledger, record) : []))
      .flatMap((command) => listUnreported(shop, command))
      // The prints and scans of a lost sale wait for it.
      .filter((command) => command.op === 'shift' || !isLost(ledger.findUnreportedSale(command.sale ?? '')))
      .filter(({ requestId }) => isFirstSight(requestId));
    const toOwn = (command: OfflineCommand): OfflineCommand | null => {
      if (command.op !== 'admit' || command.list === undefined || isOwnLog) return command;
      const number = findGuest?.(command.list, command.number) ?? null;
      return number === null ? null : { ...command, number };
    };
    for (const command of commands) if (command.op === 'shift') plan.stages.push([command]);
    plan.stages.push(sales.filter(({ sale }) => !awaitsEvent(shop, sale)));
    for (const command of commands.map(toOwn)) if (command !== null && command.op !== 'shift') plan.stages.push([command]);
    for (const command of sales) if (isLost(command.sale)) plan.lost.push(command);

    const unprinted = sales.filter(({ sale }) => sale.confirmed?.includes(false));
    const getsShift = (opening: RequestId) => shop.findStoredResult(opening)?.result.ok ?? shop.shifts.findOpen(owner ?? 0) === null;
    const withoutShift = [...openings].filter(([sale, opening]) => opening && shop.sales.find(sale)?.shift === null && getsShift(opening));
    note(
      commands.filter((command) => toOwn(command) === null),
      'guests',
    );
    note(unprinted, 'unprinted');
    note(withoutShift, 'no_shift');
  }
  return { ...plan, shifts: listLateShifts(ownRecords.flat()) };
}

/** Returns the sales that a plan's commands import. */
export function listImportedSales(stages: LedgerPlan['stages']): ReserveSale[] {
  return stages.flat().flatMap((command) => (command.op === 'import' ? command.sale : []));
}

/** Returns the ids of a sale's events that the log lacks. */
export function listLostEvents({ inventory }: ShopReader, { items }: ReserveSale): string[] {
  return items.map(({ event }) => event).filter((event) => inventory.get(event) === undefined);
}

/** A sale for an unknown event is sent once, which raises an alarm, and then waits for its event. */
export function awaitsEvent(shop: ShopReader, sale: ReserveSale): boolean {
  return listLostEvents(shop, sale).length > 0 && shop.reserves.alarms.some(({ note }) => note.sale === sale.sale);
}

/** Reports whether a ledger's header names this site. If the header is damaged, it must have a sale from one of this site's reserves. */
export function isOfSite(records: readonly LedgerRecord[], { reserves }: ShopReader, uid: string): boolean {
  const header = records.find((record) => record.t === 'begun');
  const isFromKnownReserve = ({ sale, kiosk }: ReserveSale) => reserves.get(deriveReserveId(sale))?.kiosk === kiosk;
  return header === undefined ? records.some((record) => record.t === 'sale' && isFromKnownReserve(record.sale)) : header.uid === uid;
}

/** Reports whether a record is a sale or a command that the log lacks. */
export function isUnreported(shop: ShopReader, record: LedgerRecord): boolean {
  if (record.t === 'sale') return shop.sales.findReported(record.sale) === null;
  return record.t === 'command' && listUnreported(shop, record.command).length > 0;
}

/** Returns a command if the log lacks it, and otherwise those of its follow-ups that the log lacks. */
export function listUnreported(shop: ShopReader, command: OfflineCommand): OfflineCommand[] {
  if (shop.findKnownResult(command) === null) return [command];
  return listFollowUps(shop, command).filter((followUp) => shop.findKnownResult(followUp) === null);
}

/** Returns the commands that bring a record back. They depend on whether its sale is imported. */
function toCommands({ sales }: ShopReader, ledger: Ledger, record: CommandRecord): OfflineCommand[] {
  const { command } = record;
  if (command.op !== 'print' && command.op !== 'confirm') return [command];
  const sale = ledger.findUnreportedSale(command.sale) === null ? sales.find(command.sale) : null;
  return sale !== null && (sale.own || sale.offlineId === undefined) ? [command] : withoutFirstPrints(record, sale);
}
