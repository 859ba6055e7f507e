import type { ComponentProps } from 'react';
import { hasAccess } from '../../shared/api/access';
import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import { type Closing, getLatestCount, type ShiftHeader, type ShiftView, sumSinceClosing } from '../../shared/domain/money/shifts';
import { formatZNumber } from '../../shared/i18n/ticketText';
import { CsvButton } from '../features/files/ExportButton';
import { Picker } from '../input/filters';
import { messages } from '../messages';
import { formatMoney, formatTimeRange, joinFacts } from '../ui/format';
import { ListRow } from '../ui/List';
import { LongList } from '../ui/LongList';
import { Section, useWindowSize } from '../ui/layout';
import { Pager } from '../ui/Pager';

/** As in shift.css. */
const NARROW_PX = 860;

interface ShiftProps {
  readonly shift: ShiftHeader & Partial<Pick<ShiftView, 'closed'>>;
  readonly view: KioskView;
}

function OpenerAndHours({ shift, view }: ShiftProps) {
  const hours = formatTimeRange(shift.openedAt, shift.closed?.at ?? null, view.site.timeZone);
  return (
    <span className="flex-column">
      {messages.shift.openedBy(findName(view.session.clerks, shift.clerk))}{' '}
      <span>{shift.closed ? hours : messages.shift.since(hours)}</span>
    </span>
  );
}

export function formatKiosk({ shift, view }: ShiftProps): string {
  return view.kiosks.find(({ id }) => id === shift.kiosk)?.name ?? messages.common.kiosk(shift.kiosk);
}

function formatShiftNumber({ shift, closed }: ShiftView): string {
  return joinFacts(messages.shift.numbered(shift), closed && messages.shift.z(formatZNumber(closed)));
}

function StateChip({ shift: { closed } }: Pick<ShiftProps, 'shift'>) {
  return <span className={`chip ${closed ? 'chip-closed' : 'chip-member'}`}>{messages.shift.states[closed ? 'closed' : 'open']}</span>;
}

/** A row with a shift's kiosk and state, who opened it, and its hours. */
export function ShiftSummary(props: ShiftProps) {
  return (
    <ListRow
      title={joinFacts(formatKiosk(props), props.shift.closed && messages.shift.numbered(props.shift.shift))}
      detail={<OpenerAndHours {...props} />}
      value={<StateChip shift={props.shift} />}
    />
  );
}

interface ShiftListProps {
  /** Null until the list has been loaded. */
  readonly shifts: readonly ShiftView[] | null;
  readonly pager: ComponentProps<typeof Pager>;
  readonly selectedShiftNumber: number | null;
  readonly view: KioskView;
  readonly onSelect: (shift: number) => void;
}

/** A drop-down list of the shifts. It replaces `ShiftList` in a narrow window. */
export function ShiftPicker({ shifts, selectedShiftNumber, view, onSelect }: ShiftListProps) {
  const isNarrow = useWindowSize(() => innerWidth <= NARROW_PX);
  if (!isNarrow || !shifts?.length) return null;
  const options = shifts.map((shift) => ({
    value: String(shift.shift),
    label: `${formatKiosk({ shift, view })} · ${formatShiftNumber(shift)} · ${formatTimeRange(shift.openedAt, null, view.site.timeZone)}`,
  }));
  const isListed = shifts.some(({ shift }) => shift === selectedShiftNumber);
  return (
    <div className="shift-picker">
      <Picker
        label={messages.shift.shifts}
        value={isListed ? String(selectedShiftNumber) : ''}
        options={isListed ? options : [{ value: '', label: messages.shift.chooseHint }, ...options]}
        onChange={(value) => onSelect(Number(value))}
      />
    </div>
  );
}

export function ShiftList({ shifts, pager, selectedShiftNumber, view, onSelect }: ShiftListProps) {
  return (
    <div className="shift-list stack">
      <Section title={messages.shift.shifts}>
        {shifts?.length === 0 && <p className="hint">{messages.shift.listEmpty}</p>}
        <LongList
          className="scroll"
          key={pager.page}
          items={shifts ?? []}
          renderRow={(shift) => (
            <ListRow
              key={shift.shift}
              title={`${messages.shift.numbered(shift.shift)} · ${formatKiosk({ shift, view })}`}
              detail={<OpenerAndHours shift={shift} view={view} />}
              value={
                shift.closed === null ? (
                  <StateChip shift={shift} />
                ) : (
                  <>
                    <span className="chip chip-closed">{messages.shift.z(formatZNumber(shift.closed))}</span>
                    <CashDifference closed={shift.closed} currency={view.site.currency} />
                  </>
                )
              }
              selected={shift.shift === selectedShiftNumber}
              onOpen={() => onSelect(shift.shift)}
            />
          )}
        />
      </Section>
      <Pager {...pager} />
      {hasAccess(view.session, ['reports']) && (
        <div className="cluster">
          <CsvButton query={{ what: 'shifts' }} label={`${messages.shift.shifts} (CSV)`} />
          <CsvButton query={{ what: 'pay-ins-and-outs' }} label={`${messages.shift.movements} (CSV)`} />
        </div>
      )}
    </div>
  );
}

function CashDifference({ closed, currency }: { readonly closed: Closing; readonly currency: string }) {
  const cents = getLatestCount(closed).difference;
  const amount = formatMoney(Math.abs(cents), currency);
  return (
    <>
      {cents === 0 ? messages.shift.balanced : <span className="text-bad">{messages.shift[cents < 0 ? 'short' : 'over'](amount)}</span>}
      {sumSinceClosing(closed, 'cash') !== 0 && <span className="quiet">{messages.reserve.corrected}</span>}
      {closed.recounts && <span className="quiet">{messages.reports.drawerFigures.recounted}</span>}
    </>
  );
}
