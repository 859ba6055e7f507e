import type { Uncertain } from '../../../shared/api/backups';
import { flows } from '../../../shared/i18n/en/flows';
import { formatMoney, type MoneyFormat } from '../../../shared/i18n/formatters';
import { type LocalizedMessage, localized, toEnglish } from '../../../shared/i18n/messages';
import { pluralize } from '../../../shared/i18n/pluralize';
import { describeReconciliationNote } from '../../../shared/i18n/reserveText';
import type { ShopReader } from '../../core/tickets';
import { escapeControls } from '../../lib/terminal';
import {
  describeDifferences,
  describeMoneyWithoutShift,
  findUncertain,
  type LedgerPlan,
  NOTHING_UNLOGGED,
  planLedgers,
  toLedgers,
  type Unlogged,
} from '../handIn';
import type { HistoryEnd } from './backupFile';
import { formatEntry, HistoryVerifier, type InvalidEntry, type SiteMetadata, type Totals } from './historyVerifier';
import { checkRetiredBackup } from './retiredBackup';
import type { HistorySource } from './source';
import { listNotes } from './source';
import { checkSignature, type SignatureCheck, type Signer, type TrustAnchor } from './trustAnchor';

/** The result of auditing one history. `audit --json` prints it as is, so its field names and values must not change. */
export interface AuditResult {
  readonly source: string;
  readonly totals: Totals;
  /** How many of the sales in the totals were made offline and are not in the log yet. */
  readonly offline: number;
  /** How many scans were made offline and are not in the log yet. */
  readonly offlineScans: number;
  /** What may have happened after the last slot. It is not in the totals. */
  readonly uncertain: Uncertain | null;
  /** Messages for the operator, for example about offline sales. They do not fail the audit. */
  readonly notes: readonly string[];
  /** The first entry that is invalid or differs from another history, or null if there is none. */
  readonly finding: InvalidEntry | null;
  /** Errors other than `finding`. Any of them fails the audit. */
  readonly problems: readonly string[];
  /**
   * Set if another audited history is longer. `source` names the longest one, and `slots` is how far ahead that one is. Being behind is not
   * an error, because a running kiosk can lag a little.
   */
  readonly behind: { readonly source: string; readonly slots: number } | null;
  /** The result of the signature check, or `none` for a data folder, which is unsigned. */
  readonly signature: SignatureCheck['signature'] | 'none';
  readonly signer: Signer | null;
}

export function isVerified({ finding, problems }: Pick<AuditResult, 'finding' | 'problems'>): boolean {
  return finding === null && problems.length === 0;
}

/** Verifies histories, compares them slot by slot, and returns a result for each. */
export function audit(sources: readonly HistorySource[], anchor: TrustAnchor): Promise<readonly AuditResult[]> {
  return compare(sources.map((source) => new HistoryReader(source, anchor)));
}

/** Verifies one history. Besides the result, it returns the offline work to restore, what it records about the site, and whether it is newer. */
export async function auditOne(
  source: HistorySource,
  anchor: TrustAnchor,
): Promise<{
  result: AuditResult;
  offlineWork: LedgerPlan;
  unlogged: Unlogged;
  shop: ShopReader;
  shiftNotes: readonly LocalizedMessage[];
  metadata: SiteMetadata | null;
  isNewer: boolean;
}> {
  const reader = new HistoryReader(source, anchor);
  const [result] = await compare([reader]);
  const { offlineWork, unlogged, shiftNotes, verifier, isNewer } = reader;
  return { result: result!, offlineWork, unlogged, shop: verifier.shop, shiftNotes, metadata: verifier.metadata, isNewer };
}

async function compare(readers: readonly HistoryReader[]): Promise<readonly AuditResult[]> {
  for (let slot = 1; readers.some((reader) => reader.isReading); slot += 1) {
    for (const reader of readers) await reader.readSlot(slot);
    const activeReaders = readers.filter((reader) => reader.currentEntry !== undefined);
    if (activeReaders.every(({ currentEntry }) => currentEntry!.hash === activeReaders[0]!.currentEntry!.hash)) continue;
    for (const reader of activeReaders)
      reader.markDivergence(activeReaders.find(({ currentEntry }) => currentEntry!.hash !== reader.currentEntry!.hash)!, slot);
  }
  const longest = readers.reduce((longestSoFar, other) => (other.verifier.slots > longestSoFar.verifier.slots ? other : longestSoFar));
  return Promise.all(readers.map((reader) => reader.result(longest)));
}

/** Reads and verifies one history, one slot per `readSlot`. */
class HistoryReader {
  /** The entry read by the last call to `readSlot`. Undefined if this history has ended, or diverged at an earlier slot. */
  currentEntry: { readonly hash: unknown } | undefined;
  isReading = true;
  /** Whether the reading has ended at an entry that needs a newer program. */
  isNewer = false;
  offlineWork: LedgerPlan = { stages: [], lost: [], shifts: [], notEntered: [], warnings: [] };
  unlogged = NOTHING_UNLOGGED;
  shiftNotes: readonly LocalizedMessage[] = [];
  readonly verifier: HistoryVerifier;
  private finding: InvalidEntry | null = null;
  private signature: AuditResult['signature'];
  private signer: Signer | null = null;
  private offline = 0;
  private uncertain: Uncertain | null = null;
  private readonly notes: string[] = [];
  private readonly problems: string[] = [];

  constructor(
    private readonly source: HistorySource,
    private readonly anchor: TrustAnchor,
  ) {
    this.verifier = source.verifier ?? new HistoryVerifier();
    this.signature = source.header === null ? 'none' : 'not_checked';
    this.notes.push(...listNotes(source));
    if (anchor.uid !== null && source.uid !== anchor.uid)
      this.problems.push(`it belongs to another site (uid ${source.uid}), not to this one (uid ${anchor.uid})`);
  }

  async result(longest: HistoryReader): Promise<AuditResult> {
    const { verifier, offline, uncertain, notes, finding, problems, signature, signer } = this;
    const slots = longest.verifier.slots - verifier.slots;
    const behind = finding !== null || this.isNewer || slots === 0 ? null : { source: longest.source.name, slots };
    const totals = await verifier.computeTotals();
    const offlineScans = this.offlineWork.stages.flat().filter(({ op }) => op === 'admit').length;
    return { source: this.source.name, totals, offline, offlineScans, uncertain, notes, finding, problems, behind, signature, signer };
  }

  async readSlot(slot: number): Promise<void> {
    this.currentEntry = undefined;
    if (!this.isReading) return;
    const next = await this.source.entries.next();
    if (next.done) {
      this.isReading = false;
      await this.checkEnd(next.value);
      return;
    }
    const finding = this.verifier.verify(next.value);
    if (finding !== null) {
      if (finding.isNewer) this.problems.push(toEnglish(localized('data_newer', this.source.name)));
      else this.finding ??= finding;
      this.isNewer = finding.isNewer ?? false;
      this.isReading = false;
      await this.source.entries.return({ kind: 'broken', what: 'not read to its end' });
      return;
    }
    const entry = next.value as { readonly hash: unknown };
    if (this.finding === null) this.currentEntry = entry;
    const { snapshot } = this.source;
    if (snapshot?.slot === slot && snapshot.hash !== entry.hash) {
      this.problems.push(
        `the history has hash ${String(entry.hash)} at slot ${slot}, but the snapshot there has ${snapshot.hash}: earlier entries were rewritten, with new hashes`,
      );
    }
  }

  /** Records that this history differs from `other` at `slot`. The rest is still read, to compute the totals and check the signature. */
  markDivergence(other: HistoryReader, slot: number): void {
    const [entry, otherEntry] = [this, other].map(({ currentEntry, verifier }) => formatEntry(currentEntry, verifier.venue));
    const what = `it differs here from ${other.source.name}, which has: ${otherEntry}. One of the two was rewritten, with new hashes: compare them with a third one, or with a signed backup`;
    this.finding = { slot, what, entry: entry! };
  }

  private async checkEnd(end: HistoryEnd): Promise<void> {
    if (end.kind === 'broken') {
      this.problems.push(end.what);
      return;
    }
    const { header, name, uid, kiosk } = this.source;
    const isDoubted = header !== null && this.anchor.believed?.includes(header.kiosk) === false;
    // A doubted signer may add sales from its reserve, but `gaveUp` would also cancel a sale of the log, and a scan would use it up.
    const { sales, scans, ledgers } = end.unlogged;
    const work = isDoubted ? { ...NOTHING_UNLOGGED, sales: sales.map(({ gaveUp: _, ...sale }) => sale) } : end.unlogged;
    if (isDoubted && [...scans, ...ledgers.flatMap(({ records }) => records)].some(({ t }) => t === 'command'))
      this.notes.push('its offline shifts, prints and scans are left out; import it if you trust it');
    this.unlogged = work;
    if (this.verifier.slots > 0) this.uncertain = await findUncertain(uid, this.verifier.shop, end.unlogged);
    this.offlineWork = planLedgers(this.verifier.shop, { ledgers: toLedgers(name, uid, work), kiosk, uid, isOwnLog: true });
    const { stages, shifts, warnings, notEntered } = this.offlineWork;
    this.notes.push(...warnings.map((warning) => toEnglish(warning)), ...describeDifferences(this.verifier.shop, notEntered));
    const { added, notes } = this.verifier.addOfflineWork(stages, kiosk);
    this.offline = added;
    this.shiftNotes = describeMoneyWithoutShift(this.verifier.shop, shifts);
    this.notes.push(...this.shiftNotes.map(toEnglish));
    this.notes.push(...notes.map((note) => toEnglish(describeReconciliationNote(note))), ...this.verifier.overbooking.map(toEnglish));
    for (const holder of this.verifier.reserveHolders)
      if (holder !== kiosk) this.notes.push(`kiosk ${holder} holds a reserve, and may have offline sales that are not included`);
    const { events, slots, hash } = this.verifier;
    for (const { id, capacity, sold, remaining } of events)
      if (sold + remaining > capacity) this.problems.push(`${id}: ${sold} sold and ${remaining} left are more than ${capacity}`);
    if (slots === 0) this.problems.push('it has no entries');
    const { trailer } = end;
    if (header === null || trailer === null) return;
    if (trailer.slots !== slots || trailer.hash !== hash)
      this.problems.push(
        `it says that it ends at slot ${trailer.slots} with hash ${trailer.hash}, but it ends at slot ${slots} with ${hash}`,
      );
    const check = checkSignature(header, trailer, this.anchor);
    const isRetired = check.problem === null && isDoubted;
    const problem = isRetired ? await checkRetiredBackup(header, trailer, sales, this.anchor) : check.problem;
    this.signature = problem === null ? check.signature : 'not_checked';
    this.signer = check.signer;
    if (problem !== null) this.problems.push(problem);
    else if (isRetired)
      this.notes.push(
        `kiosk ${header.kiosk} is retired, so this backup's commands and results were compared with the log; details such as its name, date and ballots, sales from its unsettled reserve and what may have happened rest on its word`,
      );
  }
}

/** The text that the report appends for each result of the signature check. The keys are the values that `audit --json` prints. */
const SIGNATURE_LABELS: Readonly<Record<AuditResult['signature'], string>> = {
  checked: '; signed by the site',
  not_checked: '',
  none: '',
};

/** Returns a line that names a backup's signer, and the kiosks through which it joined. */
export function formatSigner({ chain, stolen, fingerprint }: Signer): string {
  const kiosks = chain.map((kiosk) => `kiosk ${kiosk}${stolen.includes(kiosk) ? ' (STOLEN)' : ''}`);
  return `signer: ${kiosks.join(', enrolled by ')}; fingerprint ${fingerprint ?? 'unknown'}`;
}

/** Returns the lines in which `audit`, `backup` and `restore` name what may have happened. */
export function formatUncertainLines(uncertain: Uncertain | null, site: MoneyFormat): string[] {
  if (uncertain === null) return [];
  const { sales, cents, refunded, used, lines } = uncertain;
  return [
    `UNCERTAIN, and not in the books: ${pluralize(sales, 'sale')} for ${formatMoney(cents, site)}, ${pluralize(refunded, 'refunded ticket')}, ${pluralize(used, 'used ticket')}. The kiosk had not yet noted whether these took effect, or with just these numbers; check them against the drawer and the card terminal`,
    ...lines.map((line) => `  ${escapeControls(line)}`),
    ...(sales > 0 ? [`A restore keeps these numbers off sale. ${flows.handIn.paid}`] : []),
  ];
}

/** Formats a result as the text that `audit` prints, without a final newline. */
export function formatReport(result: AuditResult): string {
  const { source, totals, offline, offlineScans, uncertain, notes, finding, problems, behind, signature, signer } = result;
  const lines = [source];
  lines.push(
    totals.slots === 0
      ? '  nothing is verified'
      : `  verified: slots 1 to ${totals.slots}, generation ${totals.generation}, hash ${totals.hash}${SIGNATURE_LABELS[signature]}`,
  );
  if (signer !== null) lines.push(`  ${formatSigner(signer)}`);
  if (finding !== null) {
    lines.push(`  FIRST CHANGED ENTRY: slot ${finding.slot}: ${finding.what}`);
    lines.push(`    ${finding.entry}`);
    lines.push(totals.slots < finding.slot ? '  totals of the slots before it:' : '  totals of the whole history as it is here:');
  }
  if (behind !== null) lines.push(`  ${behind.source} has ${behind.slots} more slots`);
  for (const note of notes) lines.push(`  note: ${note}`);
  for (const problem of problems) lines.push(`  NOT VERIFIED: ${problem}`);
  for (const { id, capacity, sold, remaining } of totals.events) lines.push(`  ${id}: ${sold} of ${capacity} sold, ${remaining} left`);
  const [revenue, refunds, netRevenue] = [totals.taken, totals.givenBack, totals.taken - totals.givenBack].map((cents) =>
    formatMoney(cents, totals),
  );
  lines.push(
    `  ${pluralize(totals.sales, 'sale')}: ${revenue} taken, ${refunds} refunded for ${pluralize(totals.returned, 'ticket')}, ${netRevenue} in all`,
  );
  if (offline > 0) lines.push(`  ${offline} of these sales were made offline and are not in the log yet`);
  if (offlineScans > 0) lines.push(`  scans that were made offline and are not in the log yet: ${offlineScans}`);
  lines.push(...formatUncertainLines(uncertain, totals).map((line) => `  ${line}`));
  lines.push(isVerified({ finding, problems }) ? '  THE HISTORY IS VERIFIED' : '  THE HISTORY IS NOT VERIFIED');
  // A backup's texts could otherwise start a line of their own, and show another verdict.
  return lines.map(escapeControls).join('\n');
}
