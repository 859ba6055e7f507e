import type { RowIndexReader } from '../sales/rowIndex';
import type { Saved, SnapshotHeader, Tables } from '../snapshotHeader';
import { Admissions } from './admissions';
import { CodeDigests } from './codeDigests';
import { GuestLists } from './guestLists';
import { Scans } from './scans';

export interface GateState {
  readonly admissions: Admissions;
  readonly scans: Scans;
  readonly lists: GuestLists;
  readonly codeDigests: CodeDigests;
}

export interface GateReader {
  readonly admissions: Readonly<Pick<Admissions, 'find' | 'listKeys' | 'copyFrom'>>;
  readonly scans: Readonly<Pick<Scans, 'count' | 'read' | 'list'>> & { readonly rowIndex: RowIndexReader<string> };
  readonly lists: Readonly<
    Pick<
      GuestLists,
      | 'all'
      | 'current'
      | 'get'
      | 'findByName'
      | 'groupByEvent'
      | 'findNumber'
      | 'findAlias'
      | 'readDigest'
      | 'hasNumber'
      | 'listNumbers'
      | 'isListed'
      | 'isStaged'
    >
  >;
  readonly codeDigests: Readonly<Pick<CodeDigests, 'list'>>;
}

export function restoreGate({ lists = [] }: SnapshotHeader, tables: Tables): GateState {
  return {
    admissions: new Admissions(tables.admissions),
    scans: new Scans(tables.scans),
    lists: new GuestLists(lists, tables.lists),
    codeDigests: new CodeDigests(tables.digests),
  };
}

export function saveGate({ lists }: GateState): Saved<'lists'> {
  return { lists: lists.all.length === 0 ? undefined : lists.all };
}
