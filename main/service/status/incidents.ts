import { existsSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { type KioskId, kioskIdSchema } from '../../../shared/ballot';
import {
  FOLDER_CHARS_MAX,
  type Incident,
  type IncidentReport,
  type IncidentRow,
  type IncidentView,
  incidentRowsSchema,
  type MeshIncident,
  type SeenMark,
  SOURCES_MAX,
} from '../../../shared/domain/site/incidents';
import { openStateFile, type StateFile } from '../../io/storage/stateFile';

/** Incidents on the network are saved at most this often, so that a flood can't keep the disk busy. */
const SAVE_INTERVAL_MS = 10_000;
/** A refused machine retries every few seconds. Once a manager has seen that, it is news again only after a pause this long. */
const PAUSE_MS = 60 * 60_000;
/** Fewer new wrong PINs for one clerk are listed, but are taken for typos, and raise no notice. */
const SUSPICIOUS_PINS_MIN = 3;
const ADDRESS_CHARS_MAX = 64;
/**
 * A manager is told to switch on, or leave on, a kiosk that is retired or was left behind, so its calls are only logged. A saved file may
 * have such rows, which raise no notice.
 */
const EXPECTED_REASONS: readonly Incident['reason'][] = ['retired', 'left_behind'];

type KioskRow = IncidentRow & { readonly at: KioskId };

export const fileSchema = z
  .object({ serial: z.int().min(0), rows: incidentRowsSchema, received: z.array(z.tuple([kioskIdSchema, incidentRowsSchema])) })
  .readonly();
export type IncidentFile = StateFile<z.infer<typeof fileSchema>>;

export function openIncidentFile(folder: string, log: (line: string) => void): Promise<IncidentFile> {
  return openStateFile(path.join(folder, 'incidents.json'), fileSchema, log);
}

export interface IncidentsDeps {
  readonly self: KioskId;
  readonly file: IncidentFile;
  /** Returns the time of a monotonic clock, in ms. */
  readonly now: () => number;
  /** Returns the site's time, in ms since 1970. */
  readonly siteTime: () => number;
  /** Returns what the other members last reported. */
  readonly listReports: () => ReadonlyMap<KioskId, IncidentReport>;
  /** Reports whether a kiosk's key is known, and not revoked. */
  readonly isKnown: (kiosk: KioskId) => boolean;
}

/**
 * The incidents that managers are told of. Each kiosk folds and saves its own, and sends them to the others in its report. They never enter
 * the log, so a stranger can't make it grow, and no majority is needed.
 */
export class Incidents {
  /** This kiosk's rows, by kind and reason. Each group has its own limit, so that a flood of one can't push out another. */
  private readonly groups = new Map<string, IncidentRow[]>();
  private serial: number;
  /** The other kiosks' rows that nobody has seen. They are kept and saved here, because a kiosk that is stolen never reports them again. */
  private received: ReadonlyMap<KioskId, readonly IncidentRow[]>;
  /** What a manager here has seen of other kiosks' incidents. A mark is reported until that kiosk has applied it. */
  private marks: readonly SeenMark[] = [];
  private isSaved = true;
  private savedAt = Number.NEGATIVE_INFINITY;

  constructor(private readonly deps: IncidentsDeps) {
    this.serial = deps.file.saved?.serial ?? 0;
    this.received = new Map(deps.file.saved?.received);
    for (const row of deps.file.saved?.rows ?? []) this.findGroup(row).push(row);
  }

  /** Counts an incident. This only changes memory, and takes constant time. */
  onMeshIncident(incident: MeshIncident): void {
    if (EXPECTED_REASONS.includes(incident.reason)) return;
    this.add('address' in incident ? { ...incident, address: incident.address.slice(0, ADDRESS_CHARS_MAX) } : incident);
  }

  /** Counts a wrong PIN, and resolves once that is saved. */
  onWrongPin(clerk: string): Promise<void> {
    this.add({ kind: 'wrong-pin', clerk });
    return this.flush();
  }

  /**
   * Counts that this kiosk has lost its data and is loading the log again. Resolves once that is saved.
   * @param setAside where its data go, if other kiosks have contradicted them. The loss itself is then no further news
   */
  async onLostData(setAside?: { readonly folder: string; readonly logsDiffer?: true }): Promise<void> {
    if (setAside === undefined && this.rows.some(({ folder, unseen }) => folder !== undefined && unseen > 0)) return;
    await this.addLoss(setAside && { ...setAside, folder: setAside.folder.slice(0, FOLDER_CHARS_MAX) });
  }

  /** Counts that this kiosk's disk has caused a fork, and that the kiosk has gone on. Resolves once that is saved. */
  onLostVotes(): Promise<void> {
    return this.addLoss({ keepsData: true });
  }

  /** The folders that this kiosk has set aside, and that are still there and not imported. Marking an incident as seen does not end that. */
  listFoldersToImport(): readonly string[] {
    return this.rows.flatMap(({ folder, isImported }) => (folder === undefined || isImported || !existsSync(folder) ? [] : folder));
  }

  /** Call it when `import` has read and entered all of a path. Resolves once that is saved. */
  onImported(file: string): Promise<void> {
    const group = this.findGroup({ kind: 'lost-data' });
    const index = group.findIndex(({ folder }) => folder === path.resolve(file));
    if (index === -1) return Promise.resolve();
    group[index] = { ...group[index]!, isImported: true };
    this.isSaved = false;
    return this.flush();
  }

  /** Marks each kiosk's incidents as seen, up to the given serial number. */
  markSeen(marks: readonly SeenMark[]): Promise<void> {
    this.marks = [...this.marks.filter(({ at }) => !marks.some((mark) => mark.at === at)), ...marks];
    this.applyMarks();
    return this.flush();
  }

  /** Takes in the other kiosks' rows and marks, and saves any changes. Call it regularly, and when a report has changed. */
  tick(): void {
    this.applyMarks();
    if (this.deps.now() - this.savedAt >= SAVE_INTERVAL_MS) void this.flush();
  }

  async flush(): Promise<void> {
    if (this.isSaved) return;
    this.isSaved = true;
    this.savedAt = this.deps.now();
    await this.deps.file.save({ serial: this.serial, rows: this.rows, received: [...this.received] });
  }

  report(): IncidentReport {
    return { rows: this.rows, marks: this.marks };
  }

  /** Returns the incidents of all members, and the unseen ones of former members, the most important first. */
  view(): readonly IncidentView[] {
    const received = [...this.received].map(([at, rows]): [KioskId, IncidentReport] => [at, { rows, marks: [] }]);
    const reports = new Map([...received, ...this.deps.listReports(), [this.deps.self, this.report()]]);
    const marks = [...reports.values()].flatMap((report) => report.marks);
    const groups = new Map<string, KioskRow[]>();
    for (const [at, { rows }] of reports)
      for (const row of rows) {
        const key = isForkSighting(row) ? 'fork' : [row.kind, row.reason, identifySource(row), row.kind === 'wrong-pin' ? at : ''].join();
        groups.set(key, [...(groups.get(key) ?? []), { ...row, at, unseen: isMarked(row, at, marks) ? 0 : row.unseen }]);
      }
    const addHasLeft = (view: IncidentView): IncidentView =>
      view.folder === undefined || this.deps.isKnown(view.at[0]!) ? view : { ...view, hasLeft: true };
    return [...groups.values()]
      .map(fold)
      .map(addHasLeft)
      .sort((a, b) => rank(b) - rank(a) || b.lastAt - a.lastAt);
  }

  private get rows(): readonly IncidentRow[] {
    return [...this.groups.values()].flat();
  }

  private findGroup({ kind, reason }: Incident): IncidentRow[] {
    const key = `${kind} ${reason}`;
    return this.groups.get(key) ?? this.groups.set(key, []).get(key)!;
  }

  private addLoss(details?: Pick<Incident, 'folder' | 'logsDiffer' | 'keepsData'>): Promise<void> {
    // The serial number may be lost too, and an old mark at another kiosk must not hide the news.
    this.serial = Math.max(this.serial, Math.round(this.deps.siteTime()));
    this.add({ kind: 'lost-data', kiosk: this.deps.self, ...details });
    return this.flush();
  }

  private add(incident: Incident): void {
    const group = this.findGroup(incident);
    const source = makeRoom(group, incident);
    const index = group.findIndex((row) => isSameSource(row, source));
    const now = Math.round(this.deps.siteTime());
    const old = group[index];
    const isNews = old === undefined || old.kind === 'wrong-pin' || old.kind === 'lost-data' || Math.abs(now - old.lastAt) >= PAUSE_MS;
    const { count = 0, unseen = 0, firstAt = now, serial = 0 } = old ?? {};
    if (isNews) this.serial += 1;
    group[old === undefined ? group.length : index] = {
      ...source,
      count: count + 1,
      unseen: isNews || unseen > 0 ? unseen + 1 : 0,
      firstAt: Math.min(firstAt, now),
      lastAt: now,
      serial: isNews ? this.serial : serial,
    };
    this.isSaved = false;
  }

  private applyMarks(): void {
    const reports = this.deps.listReports();
    const marks = [...this.marks, ...[...reports.values()].flatMap((report) => report.marks)];
    for (const group of this.groups.values())
      for (const [index, row] of group.entries()) {
        if (row.unseen === 0 || !isMarked(row, this.deps.self, marks)) continue;
        group[index] = { ...row, unseen: 0 };
        this.isSaved = false;
      }
    this.keepUnseen(reports, marks);
    // A kiosk that does not report can't apply a mark, so the mark stays for those that keep its rows.
    const isNeeded = ({ at, serial }: SeenMark) =>
      reports.get(at)?.rows.some((row) => row.unseen > 0 && row.serial <= serial) ?? at !== this.deps.self;
    this.marks = this.marks.filter(isNeeded);
  }

  private keepUnseen(reports: ReadonlyMap<KioskId, IncidentReport>, marks: readonly SeenMark[]): void {
    const received = new Map<KioskId, readonly IncidentRow[]>();
    for (const at of new Set([...this.received.keys(), ...reports.keys()])) {
      const unseen = (reports.get(at)?.rows ?? this.received.get(at)!).filter((row) => row.unseen > 0 && !isMarked(row, at, marks));
      if (unseen.length > 0) received.set(at, unseen);
    }
    if (!isDeepStrictEqual(received, this.received)) this.isSaved = false;
    this.received = received;
  }
}

/**
 * Returns the source under which an incident is counted. If its group is full, the oldest row that was seen makes way. A row that nobody
 * has seen is never dropped: further sources then share one row that names none.
 */
function makeRoom(group: IncidentRow[], incident: Incident): Incident {
  const { kind, reason } = incident;
  const others = reason === undefined ? { kind } : { kind, reason };
  const named = group.filter((row) => !isSameSource(row, others));
  if (named.length < SOURCES_MAX[kind] || named.some((row) => isSameSource(row, incident))) return incident;
  const [oldest] = named
    .filter(({ unseen, folder, isImported }) => unseen === 0 && (folder === undefined || isImported))
    .sort((a, b) => a.lastAt - b.lastAt);
  if (oldest === undefined) return others;
  group.splice(group.indexOf(oldest), 1);
  return incident;
}

/** Joins the rows that several kiosks have of one source. The newest row supplies the address. */
function fold(rows: readonly KioskRow[]): IncidentView {
  const { serial: _, ...newest } = rows.reduce((a, b) => (b.lastAt > a.lastAt ? b : a));
  const unseen = rows.reduce((sum, row) => sum + row.unseen, 0);
  return {
    ...newest,
    at: [...new Set(rows.flatMap((row) => (isForkSighting(row) ? [row.at, row.kiosk ?? row.at] : row.at)))].sort((a, b) => a - b),
    marks: rows.map(({ at, serial }) => ({ at, serial })),
    count: rows.reduce((sum, { count }) => sum + count, 0),
    unseen,
    firstAt: Math.min(...rows.map(({ firstAt }) => firstAt)),
    needsAttention: !EXPECTED_REASONS.includes(newest.reason) && unseen >= (newest.kind === 'wrong-pin' ? SUSPICIOUS_PINS_MIN : 1),
  };
}

/** Anybody can cause refusals without a kiosk's key, so they must not hide the rest at the bottom of the list. */
function rank({ kind, kiosk, needsAttention, unseen }: IncidentView): number {
  if (!needsAttention) return unseen > 0 ? 1 : 0;
  return kind === 'refused-link' && kiosk === undefined ? 2 : 3;
}

/** Every kiosk of one side reports every kiosk of the other. Managers see that as one incident, at all of these kiosks. */
function isForkSighting({ logsDiffer, folder }: Incident): boolean {
  return logsDiffer === true && folder === undefined;
}

function isSameSource(a: Incident, b: Incident): boolean {
  return identifySource(a) === identifySource(b);
}

/** A kiosk is one source, however many addresses it has. A differing log, a bad disk and a folder to import each need a remedy of their own. */
function identifySource({ kiosk, address, clerk, logsDiffer, folder, keepsData }: Incident): string {
  return JSON.stringify([kiosk ?? address ?? clerk, logsDiffer, folder, keepsData]);
}

function isMarked({ serial }: IncidentRow, at: KioskId, marks: readonly SeenMark[]): boolean {
  return marks.some((mark) => mark.at === at && mark.serial >= serial);
}
