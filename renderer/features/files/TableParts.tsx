// What the imports of a guest list and of a pass list both show of a table.

import { useMemo } from 'react';
import { listTopRows, type Table } from '../../../shared/guestFiles/layout';
import type { Omission } from '../../../shared/guestFiles/omissions';
import { isHiddenColumn, type Sheet } from '../../../shared/guestFiles/sheet';
import { messages } from '../../messages';
import { SelectField } from '../../ui/fields';
import { formatNumber } from '../../ui/format';
import { shorten } from './cells';

/** How many cells tell the rows apart that may be the header. */
const NAMED_CELLS = 4;
const UNANSWERED = '?';

interface HeaderFieldProps {
  readonly sheet: Sheet;
  /** Null if there is none, and undefined until somebody has said. */
  readonly header: number | null | undefined;
  readonly onChange: (header: number | null) => void;
}

export function HeaderField({ sheet, header, onChange }: HeaderFieldProps) {
  const texts = messages.lists;
  const topRows = useMemo(() => listTopRows(sheet), [sheet]);
  return (
    <SelectField
      label={texts.header}
      value={header === undefined ? UNANSWERED : String(header ?? '')}
      options={[
        ...(header === undefined ? [{ value: UNANSWERED, label: messages.passList.chooseColumn }] : []),
        { value: '', label: texts.noHeader },
        ...topRows.map(({ number, cells }) => ({
          value: String(number),
          label: texts.row(number, cells.filter(Boolean).slice(0, NAMED_CELLS).map(shorten).join(', ')),
        })),
      ]}
      onChange={(value) => value !== UNANSWERED && onChange(value === '' ? null : Number(value))}
    />
  );
}

export function formatColumnName({ sheet, names }: Table, column: number): string {
  const name = shorten(names[column]!);
  return isHiddenColumn(sheet, column) ? messages.omissions.hidden(name) : name;
}

export function formatSheetName({ name, looks }: Sheet): string {
  return looks?.isHidden ? messages.omissions.hidden(name) : name;
}

/** Names the rows and columns that the sender of a workbook has hidden or struck through. */
export function Omissions({ omissions }: { readonly omissions: readonly Omission[] }) {
  const texts = messages.lists;
  return omissions.map(({ kind, count, named }) => (
    <div key={kind}>
      <p className="dialog-warning">{messages.omissions[kind](count, formatNumber(count))}</p>
      <p className="hint">
        {named
          .map(({ row, name }) => (row === undefined ? shorten(name) : texts.row(row, shorten(name))))
          .concat(count > named.length ? texts.moreEvents(count - named.length) : [])
          .join(' · ')}
      </p>
    </div>
  ));
}
