import { countSaleTickets, type PassChange, type PassPlan, type Reduction, type Respelling } from '../../shared/domain/sales/passList';
import { type PassNames, toPassKey } from '../../shared/domain/sales/passNames';
import type { PassSelection } from '../../shared/guestFiles/passes';
import type { Sheet } from '../../shared/guestFiles/sheet';
import { formatValue, shorten } from '../features/files/cells';
import { formatSheetName, Omissions } from '../features/files/TableParts';
import { messages } from '../messages';
import { formatNumber, joinFacts } from '../ui/format';
import { ListRow } from '../ui/List';
import { LongList } from '../ui/LongList';
import { EmptyState, ScrollRegion, Section } from '../ui/layout';
import { AllButton, bindTickedRows } from '../ui/ticks';

interface PassListChangesProps {
  /** The game's date and the price. */
  readonly facts: string;
  readonly plan: PassPlan;
  readonly leftOut: Pick<PassSelection, 'refused' | 'omissions'> & { readonly sheetsLeftOut: readonly Sheet[] };
  readonly ticked: readonly Reduction[];
  readonly onTicked: (ticked: readonly Reduction[]) => void;
}

/** Shows what a pass list changes. What needs a decision comes first, where a long list can't hide it. */
export function PassListChanges({ facts, plan, leftOut, ticked, onTicked }: PassListChangesProps) {
  const { additions, reductions, unchanged, respellings = [] } = plan;
  const texts = messages.passList;
  const ticks = bindTickedRows(ticked, onTicked);
  const refundable = reductions.filter(({ surplus }) => surplus.length > 0);
  const describeHost = ({ host }: PassNames) => host !== undefined && texts.guestOf(host);
  const countGuests = ({ length }: { readonly length: number }) => texts.guests(length, formatNumber(length));
  const renderReduction = (reduction: Reduction) => {
    const { guest, n, has, isMissing, isPickedUp, surplus } = reduction;
    const usedCount = has - n - countSaleTickets(surplus);
    const { checked, onChecked } = ticks([reduction]);
    return (
      <ListRow
        key={toPassKey(reduction)}
        title={guest}
        detail={joinFacts(
          describeHost(reduction),
          isMissing && texts.missing,
          isPickedUp && texts.pickedUp,
          usedCount > 0 && texts.used(usedCount),
        )}
        value={texts.insteadOf(n, has)}
        checked={checked}
        disabled={surplus.length === 0}
        onOpen={() => onChecked(!checked)}
      />
    );
  };
  const renderAddition = (addition: PassChange) => (
    <ListRow
      key={toPassKey(addition)}
      title={addition.guest}
      detail={describeHost(addition)}
      value={addition.has === 0 ? messages.common.tickets(addition.n) : texts.insteadOf(addition.n, addition.has)}
    />
  );
  const renderRespelling = (names: Respelling) => (
    <ListRow
      key={toPassKey(names)}
      title={joinFacts(names.guest, describeHost(names))}
      detail={texts.issuedAs(joinFacts(names.issuedAs.guest, describeHost(names.issuedAs)))}
    />
  );
  const notes = [
    ...leftOut.refused.map(
      ({ column, value, count }) => `${messages.lists.leftOutValue(shorten(column), formatValue(value))} (${formatNumber(count)})`,
    ),
    ...leftOut.sheetsLeftOut.map((sheet) => messages.lists.leftOutSheet(formatSheetName(sheet))),
  ];
  return (
    <ScrollRegion className="scroll stack-wide" aria-label={messages.lists.difference}>
      <p>{joinFacts(facts, unchanged > 0 && texts.unchanged(countGuests({ length: unchanged })))}</p>
      <Omissions omissions={leftOut.omissions} />
      {notes.length > 0 && <p className="hint">{notes.join(' · ')}</p>}
      {additions.length + reductions.length === 0 && <EmptyState title={texts.nothingNew} hint={texts.nothingNewHint} />}
      {reductions.length > 0 && (
        <Section title={texts.reductions} note={texts.reductionsHint}>
          <LongList items={reductions} renderRow={renderReduction} />
          {refundable.length > 2 && <AllButton ticks={ticks} rows={refundable} />}
        </Section>
      )}
      {additions.length > 0 && (
        <Section title={texts.additions} note={countGuests(additions)}>
          <LongList items={additions} renderRow={renderAddition} />
        </Section>
      )}
      {respellings.length > 0 && (
        <Section title={texts.respellings} note={countGuests(respellings)}>
          <LongList items={respellings} renderRow={renderRespelling} />
        </Section>
      )}
    </ScrollRegion>
  );
}
