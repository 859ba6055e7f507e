import { toDateInput } from '../../../shared/domain/day';
import type { Cell } from '../../../shared/reports/table';
import type { CsvCell } from './csv';

/** Converts a cell of a report's table. An event has only its date, and none if it is postponed. */
export function toCsvCell(cell: Cell, timeZone: string): CsvCell {
  if (cell === null || typeof cell !== 'object' || 'cents' in cell || 'at' in cell) return cell ?? '';
  if ('hour' in cell) return { at: cell.hour };
  if ('day' in cell) return { date: toDateInput(cell.day, timeZone) };
  const { starts, postponed } = cell.startOf;
  return starts === undefined || postponed ? '' : { date: toDateInput(Date.parse(starts), timeZone) };
}
