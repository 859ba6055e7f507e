import { useMemo, useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { isPassPrice } from '../../shared/domain/sales/passList';
import { toTable } from '../../shared/guestFiles/layout';
import {
  chooseColumns,
  ONE_EACH,
  PASS_COLUMNS,
  type PassColumn,
  proposePassHeader,
  proposePassSheet,
  toPassTable,
} from '../../shared/guestFiles/passColumns';
import { listPassFilters, readPassRows } from '../../shared/guestFiles/passes';
import { listVisibleSheets, type Sheet } from '../../shared/guestFiles/sheet';
import { appError } from '../../shared/i18n/messages';
import { getSiteTime } from '../api/clock';
import { formatColumnName, formatSheetName, HeaderField } from '../features/files/TableParts';
import { findDefaultEvent } from '../features/stock/stock';
import { listEventOptions } from '../input/filters';
import { messages } from '../messages';
import { toDisplayError } from '../ui/errors';
import { Checkbox, SelectField } from '../ui/fields';
import { joinFacts } from '../ui/format';

function proposeTable(sheet: Sheet, { header, isSure } = proposePassHeader(sheet)) {
  return { ...toPassTable(toTable(sheet, header)), hasSureHeader: isSure };
}

/** The first choices of a pass list's import: its game, its price, its sheet, its header and its columns. */
export function usePassListFields(view: KioskView, sheets: readonly Sheet[], onChange: () => void) {
  const texts = messages.passList;
  const [eventId, setEventId] = useState(() => findDefaultEvent(view.events, getSiteTime())?.id);
  const [priceId, setPriceId] = useState<string>();
  const [passTable, setPassTable] = useState(() => proposeTable(proposePassSheet(sheets) ?? listVisibleSheets(sheets)[0]!));
  const { table, columns, plusGuest, hasSureHeader } = passTable;
  // The chosen event stays in the list even if it closes, so that the choice never changes unnoticed.
  const events = view.events.filter(({ id, open }) => open || id === eventId);
  const event = events.find(({ id }) => id === eventId) ?? events[0];
  const prices = event?.categories.filter(isPassPrice) ?? [];
  const category = (prices.find(({ id }) => id === priceId) ?? prices[0])?.id;
  const { id: gameId = '', name: gameName = '' } = event ?? {};
  const read = useMemo(
    () =>
      attempt(() => {
        if (!passTable.hasSureHeader) throw appError('guests_choose_header');
        const rows = readPassRows(passTable);
        return { rows, filters: listPassFilters(rows, [gameId, gameName]) };
      }),
    [passTable, gameId, gameName],
  );
  const change =
    <T,>(set: (value: T) => void) =>
    (value: T): void => {
      set(value);
      onChange();
    };
  const listColumnOptions = (column: PassColumn) => [
    { value: '', label: column === 'host' ? texts.noColumn : texts.chooseColumn },
    ...(column === 'count' ? [{ value: String(ONE_EACH), label: texts.oneEach }] : []),
    ...table.names.map((_, position) => ({
      value: String(position),
      label: joinFacts(formatColumnName(table, position), table.header === null && table.rows[0]?.cells[position]),
    })),
  ];
  const fields = (
    <>
      <div className="pass-fields">
        <SelectField
          label={messages.sales.event}
          value={event?.id ?? ''}
          options={listEventOptions(events, view.site.timeZone)}
          onChange={change(setEventId)}
        />
        {prices.length > 1 && (
          <SelectField
            label={texts.price}
            value={category!}
            options={prices.map(({ id, name }) => ({ value: id, label: name }))}
            onChange={change(setPriceId)}
          />
        )}
        {sheets.length > 1 && (
          <SelectField
            label={texts.sheet}
            value={String(sheets.indexOf(table.sheet))}
            options={sheets.map((sheet, position) => ({ value: String(position), label: formatSheetName(sheet) }))}
            onChange={change((position) => setPassTable(proposeTable(sheets[Number(position)]!)))}
          />
        )}
        <HeaderField
          sheet={table.sheet}
          header={hasSureHeader ? table.header : undefined}
          onChange={change((header) => setPassTable(proposeTable(table.sheet, { header, isSure: true })))}
        />
      </div>
      <div className="pass-fields">
        {PASS_COLUMNS.map((column) => (
          <SelectField
            key={column}
            label={texts.columns[column]}
            value={String(columns[column] ?? '')}
            options={listColumnOptions(column)}
            onChange={change((value) =>
              setPassTable({ ...passTable, ...chooseColumns(passTable, { [column]: value === '' ? null : Number(value) }) }),
            )}
          />
        ))}
      </div>
      {columns.count !== null && columns.count !== ONE_EACH && (
        <Checkbox
          label={texts.plusGuest}
          checked={plusGuest}
          onChecked={change((checked) => setPassTable({ ...passTable, plusGuest: checked }))}
        />
      )}
    </>
  );
  return { fields, target: { event: event?.id, category }, read };
}

/** Returns what a step of reading gives, or why the file is not understood. */
export function attempt<T>(read: () => T) {
  try {
    return { value: read(), error: null };
  } catch (failure) {
    return { value: null, error: toDisplayError(failure) };
  }
}
