import type { KioskId } from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import type { CommandResult } from '../../../shared/commands/results.format';
import type { ReserveSale } from '../../../shared/domain/reserves/reserves';
import { mergeKeys } from '../../../shared/domain/site/keys';
import { commandsIn } from '../../core/formats/values';
import { checkSigner, ShopState } from '../../core/tickets';
import { readHistory, readStoredLog } from '../../io/history/dataFolder';
import { canonicalJson } from '../../lib/hash';
import type { BackupHeader, BackupTrailer } from './backupFile';
import type { TrustAnchor } from './trustAnchor';

const REMEDY =
  '. Audit it at a member that is up to date. If it has always been in your hands, you can restore it on a machine that has no kiosk of this site';

/**
 * Checks a backup whose signer is not believed: its key is revoked or unknown here. Whoever has such a key
 * can sign anything, with any date, so everything in the backup must be borne out by what this machine knows. The one exception is an
 * offline sale from the kiosk's unsettled reserve.
 * @returns why the backup must not be trusted, or null
 */
export async function checkRetiredBackup(
  { kiosk, keys }: BackupHeader,
  trailer: BackupTrailer,
  offline: readonly ReserveSale[],
  anchor: TrustAnchor,
): Promise<string | null> {
  const fail = (why: string) => `kiosk ${kiosk} is RETIRED or not known here, so a stranger may have made this backup: ${why}${REMEDY}`;
  const disputed = keys.find((key) => mergeKeys(anchor.keys, [key]) !== anchor.keys)?.enrolment.kiosk;
  if (disputed !== undefined) return fail(`what it says about the keys of kiosk ${disputed} is not known here`);
  let hasLog = false;
  // Every log must agree, because any one of them may be false, or lack the newest sales.
  for (const folder of anchor.dataFolders) {
    const log = await readLog(folder, trailer.slots, offline.length > 0).catch(() => null);
    if (log === null) continue;
    const difference = log.hash === trailer.hash ? findInventedSale(log, kiosk, offline) : `its slots 1 to ${trailer.slots} are not those`;
    if (difference !== null) return fail(`${difference} in the log in ${folder}`);
    hasLog = true;
  }
  return hasLog ? null : fail('this machine has no whole log to compare it with');
}

interface OwnLog {
  /** The hash at the backup's last slot, or null if the log ends before that. */
  readonly hash: string | null;
  readonly shop: ShopState;
  /** The offline sales that the log has recorded, by their ids there, as `describeSale` returns them. */
  readonly reported: Map<string, string>;
}

/**
 * Reads the log in a data folder. Returns null if it is empty or has a gap.
 * @param needsSales if false, only the hash is looked up, which is much faster
 */
async function readLog(folder: string, slot: number, needsSales: boolean): Promise<OwnLog | null> {
  const log = { hash: null as string | null, shop: new ShopState(), reported: new Map<string, string>() };
  const history = readHistory((await readStoredLog(folder)).history);
  let next = await history.next();
  if (next.done) return null;
  for (; !next.done; next = await history.next()) {
    const entry = next.value;
    if (entry.slot === slot) log.hash = entry.hash;
    if (!needsSales && log.hash !== null) return log;
    if (!needsSales) continue;
    const results = log.shop.apply(entry.slot, entry.value);
    for (const [index, command] of commandsIn(entry.value).entries()) noteRecordedSales(log, command, results[index]!);
  }
  return next.value === null ? log : null;
}

/**
 * Notes the offline sales that a command has recorded. Even one that succeeds skips a sale whose event is unknown or whose id is taken, so
 * only its result counts.
 */
function noteRecordedSales({ shop, reported }: OwnLog, command: Command, result: CommandResult): void {
  if (!result.ok || result.duplicate || (result.op !== 'settle' && result.op !== 'import')) return;
  const listEvents = (items: readonly { readonly event: string }[]) => items.map(({ event }) => event).join(' ');
  for (const sale of command.op === 'settle' ? command.sales : command.op === 'import' ? [command.sale] : []) {
    const id = shop.sales.deriveRecordedId(sale);
    const isRecorded = result.sales.some((other) => other.sale === id && listEvents(other.items) === listEvents(sale.items));
    if (isRecorded && !reported.has(id)) reported.set(id, describeSale(sale));
  }
}

/** Names the first offline sale that the log neither has nor leaves open, or returns null. */
function findInventedSale({ shop, reported }: OwnLog, kiosk: KioskId, offline: readonly ReserveSale[]): string | null {
  const soldNumbers = new Set<string>();
  const isFromReserve = ({ sale, secret, kiosk: seller, items }: ReserveSale) =>
    seller === kiosk &&
    shop.sales.find(sale) === null &&
    items.every(({ event, tickets: numbers }) =>
      numbers.every((number) => {
        const isNew = !soldNumbers.has(`${event} ${number}`);
        soldNumbers.add(`${event} ${number}`);
        return isNew && checkSigner(shop, { sale, event, number, secret }, kiosk, 'retired') === null;
      }),
    );
  const invented = offline.find((sale) => reported.get(shop.sales.deriveRecordedId(sale)) !== describeSale(sale) && !isFromReserve(sale));
  return invented === undefined ? null : `its offline sale ${invented.sale} is neither recorded nor from its unsettled reserve`;
}

/** Returns the contents of an offline sale as text, without the fields that are filled in later. */
function describeSale({ confirmed: _, shift: __, ...sale }: ReserveSale): string {
  return canonicalJson(sale);
}
