import { ScanLine } from 'lucide-react';
import { useMemo, useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { ListPreview } from '../../shared/commands/gate/list.format';
import { listSpellings, normalizeCode } from '../../shared/domain/gate/listCodes';
import type { CardRule } from '../../shared/domain/gate/lists';
import { type Answers, createRowCheck, DISAGREEMENTS_SHOWN, type Filter, type Selection } from '../../shared/guestFiles/filters';
import type { Guests } from '../../shared/guestFiles/layout';
import type { Sheet } from '../../shared/guestFiles/sheet';
import { localized } from '../../shared/i18n/messages';
import { formatValue, shorten } from '../features/files/cells';
import { formatSheetName, Omissions } from '../features/files/TableParts';
import { listEventOptions } from '../input/filters';
import { type ScannedCode, useCardScan } from '../input/useScan';
import { messages } from '../messages';
import { capitalize, formatNumber } from '../ui/format';
import { ScrollRegion, StatusLine } from '../ui/layout';

const SAMPLE_COUNT = 3;

interface DifferenceProps {
  readonly preview: ListPreview;
  readonly selection: Selection;
  readonly sheetsLeftOut: readonly Sheet[];
  readonly view: KioskView;
}

/** Shows what an import would change, a few of its codes, and what is left out. */
export function Difference({ preview, selection, sheetsLeftOut, view }: DifferenceProps) {
  const { codes, leftOut, omissions, refused, disagreements } = selection;
  const texts = messages.lists;
  const { name, isNew, removed, removedUsed, takesPlaces, overlaps } = preview;
  const events = view.events.filter(({ id }) => preview.events.includes(id));
  const figures: (readonly [string, number])[] = [
    ...(isNew ? (['count'] as const) : (['count', 'added', 'removed'] as const)).map((key) => [texts.figures[key], preview[key]] as const),
    ...refused.map(({ column, value, count }) => [texts.leftOutValue(shorten(column), formatValue(value)), count] as const),
    ...(['overruled', 'repeated', 'blank', 'odd', 'aboveHeader'] as const)
      .filter((why) => leftOut[why] > 0)
      .map((why) => [texts.figures[why], leftOut[why]] as const),
    ...sheetsLeftOut.map(
      (sheet) => [texts.leftOutSheet(formatSheetName(sheet)), sheet.rows.filter((row) => row.some(Boolean)).length] as const,
    ),
  ];
  return (
    <ScrollRegion className="scroll stack-wide" aria-label={texts.difference}>
      {preview.isLargeRemoval && <p className="dialog-warning">{texts.largeRemoval(formatNumber(removed), name)}</p>}
      {overlaps.map((other) => (
        <p key={other.name}>{texts.overlap(other.name, formatNumber(other.count))}</p>
      ))}
      {preview.keepsUnformatted && <p className="dialog-warning">{messages.omissions.keepsUnformatted}</p>}
      <Omissions omissions={omissions} />
      {disagreements.length > 0 && (
        <div>
          <p className="dialog-warning">{texts.disagreeing(formatNumber(disagreements.length))}</p>
          <ScrollRegion className="list-disagreements" aria-label={texts.disagreeing(formatNumber(disagreements.length))}>
            {disagreements.slice(0, DISAGREEMENTS_SHOWN).map(({ code, admittingRow, refusingRow, column, value }) => (
              <p key={code}>{texts.disagreement(shorten(code), admittingRow, refusingRow, shorten(column), formatValue(value))}</p>
            ))}
            {disagreements.length > DISAGREEMENTS_SHOWN && <p>{texts.moreEvents(disagreements.length - DISAGREEMENTS_SHOWN)}</p>}
          </ScrollRegion>
        </div>
      )}
      <div>
        <h3 className="label">{texts.firstCodes}</h3>
        <p className="list-sample">{codes.slice(0, SAMPLE_COUNT).map(shorten).join(' · ')}</p>
      </div>
      <table className="figures">
        <tbody>
          {figures.map(([label, n], index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the rows have no state, and two long values may be shortened to one text
            <tr key={index}>
              <th scope="row">{label}</th>
              <td className="numeric">{formatNumber(n)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {removedUsed > 0 && <p>{texts.removedUsed(formatNumber(removedUsed))}</p>}
      <p>{texts.kindHints[takesPlaces ? 'places' : 'counted']}</p>
      <div>
        <h3 className="label">{texts.admitsTo}</h3>
        <ul>
          {listEventOptions(events, view.site.timeZone).map(({ value, label }) => (
            <li key={value}>{label}</li>
          ))}
        </ul>
      </div>
    </ScrollRegion>
  );
}

interface TrialScanProps {
  readonly guests: Guests;
  readonly filters: readonly Filter[];
  readonly answers: Answers;
  readonly cards: readonly CardRule[];
}

/** Says whether a scanned ticket or card would admit, and if not, why. The scan is neither shown nor sent. */
export function TrialScan({ guests, filters, answers, cards }: TrialScanProps) {
  const texts = messages.lists.trial;
  const [outcome, setOutcome] = useState<string | null>(null);
  const judge = ({ code, otherLayout }: ScannedCode) => {
    const codes = listSpellings([code, otherLayout ?? code], cards, false).flat();
    const isScanned = (cell: string) => codes.includes(normalizeCode(cell));
    const rows = guests.withCode.filter((guest) => isScanned(guest.code));
    const objections = rows.map(createRowCheck(guests, filters, answers));
    if (objections.includes(undefined)) return texts.admits;
    if (objections[0] !== undefined) return texts.leftOut(shorten(objections[0].filter.name), formatValue(objections[0].value));
    const other = guests.withCode.find(({ cells }) => cells.some(isScanned));
    return other === undefined ? texts.missing : texts.otherColumn(shorten(other.table.names[other.cells.findIndex(isScanned)]!));
  };
  useCardScan((scan) => setOutcome(scan === null ? capitalize(messages.formatMessage(localized('code_incomplete'))) : judge(scan)));
  return (
    <StatusLine tone={outcome === null ? undefined : outcome === texts.admits ? 'good' : 'waits'} icon={ScanLine}>
      <span>{outcome ?? texts.invitation}</span>
    </StatusLine>
  );
}

export function AdmittingCount({ guests, filters, answers }: Omit<TrialScanProps, 'cards'>) {
  const count = useMemo(() => {
    const findObjection = createRowCheck(guests, filters, answers);
    return guests.withCode.filter((guest) => findObjection(guest) === undefined).length;
  }, [guests, filters, answers]);
  return (
    <p role="status" className="semibold numeric">
      {messages.lists.admitting(formatNumber(count), formatNumber(guests.withCode.length))}
    </p>
  );
}
