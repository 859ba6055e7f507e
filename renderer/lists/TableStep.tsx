import { Check } from 'lucide-react';
import { useMemo, useState } from 'react';
import { lacksBarcodes } from '../../shared/guestFiles/known';
import { formatPlace, type Guests, listEnds, proposeHeader, readGuests, type Table, toTable } from '../../shared/guestFiles/layout';
import { listVisibleSheets, type Sheet } from '../../shared/guestFiles/sheet';
import { localized } from '../../shared/i18n/messages';
import { shorten } from '../features/files/cells';
import { formatColumnName, formatSheetName, HeaderField } from '../features/files/TableParts';
import { messages } from '../messages';
import { ToggleButton } from '../ui/Button';
import { DialogActions, DialogForm } from '../ui/Dialog';
import { useLayoutEffect } from '../ui/effects';
import { ErrorLine, messageError, toDisplayError } from '../ui/errors';
import { Checkbox, FieldGroup } from '../ui/fields';
import { formatNumber } from '../ui/format';
import { ScrollRegion } from '../ui/layout';
import { AllButton, bindTickedRows, bindTicks } from '../ui/ticks';

const SHOWN_ROWS = 5;
/** How many rows a warning names. */
const NAMED_ROWS = 2;
/** How many words that may be codes have a tick of their own. */
const SHOWN_WORDS = 200;

/** Returns a sheet with the header and the column that we propose. If another table's column has a name that it has too, that is it. */
export function proposeTable(sheet: Sheet, others: readonly Table[] = [], header = proposeHeader(sheet).header): Table {
  const table = toTable(sheet, header);
  const chosen = others.map(({ names, column, header }) => (header === null || column === null ? null : names[column]));
  const same = table.names.findIndex((name) => chosen.includes(name));
  return same === -1 ? table : { ...table, column: same };
}

interface TableStepProps {
  readonly sheets: readonly Sheet[];
  /** One for each chosen sheet, in the order of the sheets. */
  readonly tables: readonly Table[];
  readonly onChange: (tables: readonly Table[]) => void;
  /** The words that the manager has said to be codes. */
  readonly codeWords: ReadonlySet<string>;
  readonly onCodeWords: (words: ReadonlySet<string>) => void;
  readonly onContinue: (guests: Guests) => void;
}

/** Shows the first rows of a file, and lets the manager choose its sheets, their headers and their columns of codes. */
export function TableStep({ sheets, tables, onChange, codeWords, onCodeWords, onContinue }: TableStepProps) {
  const texts = messages.lists;
  /** The tables for which the manager has agreed to leave out the rows without a code, and to let each code admit once. */
  const [skippedIn, setSkippedIn] = useState<readonly Table[] | null>(null);
  const [onceIn, setOnceIn] = useState<readonly Table[] | null>(null);
  const { guests, error } = useMemo(() => {
    try {
      const isChosen = tables.length > 0 && tables.every(({ column }) => column !== null);
      return { guests: isChosen ? readGuests(tables, (word) => codeWords.has(word)) : null, error: null };
    } catch (failure) {
      return { guests: null, error: toDisplayError(failure) };
    }
  }, [tables, codeWords]);
  const { odd = [], words = [], repeated = [] } = guests ?? {};
  const isReady = guests !== null && (odd.length === 0 || skippedIn === tables) && (repeated.length === 0 || onceIn === tables);
  const unanswered = tables.find(({ column }) => column === null);
  const findTable = (sheet: Sheet, among = tables) => among.find((table) => table.sheet === sheet);
  const put = (old: readonly Table[], next: Table) =>
    sheets.flatMap((sheet) => {
      if (sheet === next.sheet) return next;
      const table = findTable(sheet, old);
      return (table?.column === null ? proposeTable(sheet, [next], table.header) : table) ?? [];
    });
  const add = (old: readonly Table[], sheet: Sheet) => (findTable(sheet, old) ? old : put(old, proposeTable(sheet, old)));
  const ticks = bindTicks<Sheet>(
    (sheet) => findTable(sheet) !== undefined,
    (some, checked) => onChange(checked ? some.reduce(add, tables) : tables.filter(({ sheet }) => !some.includes(sheet))),
  );
  return (
    <>
      <DialogForm onSubmit={() => isReady && onContinue(guests)}>
        {sheets.length > 1 && (
          <FieldGroup className="list-values" label={texts.sheets}>
            {sheets.map((sheet) => (
              <Checkbox key={sheet.name} label={formatSheetName(sheet)} {...ticks([sheet])} />
            ))}
            {sheets.length > 2 && <AllButton ticks={ticks} rows={listVisibleSheets(sheets)} />}
          </FieldGroup>
        )}
        {tables.map((table) => (
          <SheetTable key={table.sheet.name} table={table} isNamed={sheets.length > 1} onChange={(next) => onChange(put(tables, next))} />
        ))}
      </DialogForm>
      {odd.length + words.length + repeated.length > 0 && (
        <div className="list-questions stack">
          {words.length > 0 && <WordFields words={words} codeWords={codeWords} onCodeWords={onCodeWords} />}
          {odd.length > 0 && (
            <div className="list-question">
              <p className="dialog-warning">
                {texts.noCode(
                  odd
                    .slice(0, NAMED_ROWS)
                    .map((guest) => texts.row(formatPlace(guest), shorten(guest.code)))
                    .concat(odd.length > NAMED_ROWS ? texts.moreEvents(odd.length - NAMED_ROWS) : [])
                    .join(' · '),
                )}
              </p>
              <Checkbox
                label={texts.skipOdd(odd.length, formatNumber(odd.length))}
                checked={skippedIn === tables}
                onChecked={(checked) => setSkippedIn(checked ? tables : null)}
              />
            </div>
          )}
          {repeated.length > 0 && (
            <div className="list-question">
              <p className="dialog-warning">
                {texts.repeated(repeated.length, formatNumber(repeated.length), shorten(repeated[0]![0]!.code))}
              </p>
              <Checkbox label={texts.eachOnce} checked={onceIn === tables} onChecked={(checked) => setOnceIn(checked ? tables : null)} />
            </div>
          )}
        </div>
      )}
      {tables.length > 1 && unanswered !== undefined && <p className="dialog-warning">{texts.needsColumn(unanswered.sheet.name)}</p>}
      <ErrorLine error={error} />
      <DialogActions confirm={messages.common.continue} disabled={!isReady} />
    </>
  );
}

function WordFields({ words, codeWords, onCodeWords }: Pick<Guests, 'words'> & Pick<TableStepProps, 'codeWords' | 'onCodeWords'>) {
  const texts = messages.lists;
  const all = new Set(words.map(({ code }) => code));
  const ticks = bindTickedRows(codeWords, (ticked) => onCodeWords(new Set(ticked)));
  return (
    <FieldGroup className="list-words cluster" label={texts.words}>
      {all.size > 2 && <Checkbox label={texts.allWords(formatNumber(all.size))} {...ticks([...all])} />}
      {[...new Set(listEnds(words, SHOWN_WORDS).map(({ code }) => code))].map((word) => (
        <Checkbox key={word} label={shorten(word)} {...ticks([word])} />
      ))}
    </FieldGroup>
  );
}

const NO_BARCODES = messageError(localized('guests_no_barcodes'));

function SheetTable({ table, isNamed, onChange }: { table: Table; isNamed: boolean; onChange: (table: Table) => void }) {
  const texts = messages.lists;
  const { sheet, header, names, rows, shop, column } = table;
  const [chosenHeader, setChosenHeader] = useState<HTMLElement | null>(null);
  // A shop's column of codes may be far to the right.
  useLayoutEffect(() => {
    const region = chosenHeader?.closest('.list-table');
    if (chosenHeader && region && chosenHeader.getBoundingClientRect().right > region.getBoundingClientRect().right)
      region.scrollLeft = chosenHeader.offsetLeft - region.clientWidth / 3;
  }, [chosenHeader]);
  const choose = (position: number) => onChange({ ...table, column: position });
  const facts = [isNamed && sheet.name, shop !== null && texts.exportOf(shop), texts.rows(rows.length, formatNumber(rows.length))];
  return (
    <section className="list-sheet">
      <div role="status">
        <p className="hint">{facts.filter(Boolean).join(' · ')}</p>
        <strong>{column === null ? texts.tapColumn : texts.codesIn(shorten(names[column] ?? ''))}</strong>
      </div>
      <HeaderField
        sheet={sheet}
        header={header}
        onChange={(row) => {
          const next = toTable(sheet, row);
          onChange({ ...next, column: next.column ?? (column !== null && column < next.names.length ? column : null) });
        }}
      />
      {column === null && lacksBarcodes(names) && <ErrorLine error={NO_BARCODES} className="dialog-warning" />}
      <ScrollRegion className="list-table" aria-label={[isNamed && sheet.name, texts.firstRows].filter(Boolean).join(': ')}>
        <table>
          <thead>
            <tr>
              {names.map((name, position) => (
                <th key={name} ref={position === column ? setChosenHeader : undefined} scope="col">
                  <ToggleButton className="choice-row" pressed={position === column} onClick={() => choose(position)}>
                    {position === column && <Check aria-hidden="true" />}
                    {formatColumnName(table, position)}
                  </ToggleButton>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.slice(0, SHOWN_ROWS).map(({ number, cells }) => (
              <tr key={number}>
                {names.map((name, position) => (
                  // biome-ignore lint/a11y/useKeyWithClickEvents: keyboard users press the button above the column
                  <td key={name} data-chosen={position === column} onClick={() => choose(position)}>
                    {shorten(cells[position] ?? '')}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </ScrollRegion>
    </section>
  );
}
