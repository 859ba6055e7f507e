import { hasAccess } from '../../shared/api/access';
import { findName } from '../../shared/api/orderText';
import type { GateTicket, KioskView } from '../../shared/api/service';
import type { AdmitRequest, ManualTicketRef } from '../../shared/commands/gate/admit.format';
import { CUSTOMER_NAME_LENGTH_MAX } from '../../shared/constants';
import { GATE_NAMES_MAX } from '../../shared/domain/gate/groups';
import { LIST_CODE_PATTERN } from '../../shared/domain/gate/listCodes';
import { LOG_TAG_PATTERN } from '../../shared/i18n/ticketText';
import { routeQuery, useQuery } from '../api/queries';
import { isOffline } from '../features/stock/offline';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { List, ListRow } from '../ui/List';
import { EmptyState, ScrollRegion } from '../ui/layout';
import { GroupRow } from './GroupRow';
import { findRefusalTitle } from './Verdict';

export type GateMode = 'in' | 'out' | 'verify';
/** Identifies a ticket by its scanned code or by its numbers, or a group by its sale. */
export type TicketInput = Pick<AdmitRequest, 'code' | 'otherLayout' | 'manual' | 'ticket' | 'count'>;

const TYPED_NUMBER = new RegExp(`^0*([1-9]\\d{0,6})(?:[-.,]([1-9]\\d{0,6})(?:[-.,](${LOG_TAG_PATTERN}))?)?$`);

/** Parses a ticket number such as 12, or a sale number such as 34-1, 34.1, 34,1 or 34-1-k3f. Returns null for any other text. */
export function parseTicketNumber(text: string): ManualTicketRef | null {
  const [, first, second, tag] = TYPED_NUMBER.exec(text.trim().toLowerCase()) ?? [];
  if (first === undefined) return null;
  return second === undefined ? { number: Number(first) } : { sale: `${first}.${second}${tag === undefined ? '' : `.${tag}`}` };
}

/** Whether the gate offers groups and names. Guests leave one by one. */
export function offersGroups(mode: GateMode): boolean {
  return mode !== 'out';
}

export function nameManualEntry(mode: GateMode): string {
  return offersGroups(mode) ? messages.gate.byNumberOrName : messages.gate.byNumber;
}

/** Returns typed text if it may be a name, and otherwise undefined. */
export function parseName(text: string): string | undefined {
  const name = text.trim();
  return /\p{L}/u.test(name) && name.length <= CUSTOMER_NAME_LENGTH_MAX && parseTicketNumber(name) === null ? name : undefined;
}

interface ManualEntryProps {
  readonly text: string;
  readonly mode: GateMode;
  /** The id of the gate's event, or null for the events that are on. */
  readonly gateEventId: string | null;
  readonly view: KioskView;
  readonly onChoose: (ticket: TicketInput, mode: GateMode) => void;
}

/**
 * Lets the clerk type a number or a name in place of a scan. It lists the matching groups, and then the tickets, valid ones first. This is
 * not a dialog, because an open dialog would block scanning.
 */
export function ManualEntry({ text, mode, gateEventId, view, onChoose }: ManualEntryProps) {
  const texts = messages.gate.manual;
  const ticket = parseTicketNumber(text);
  const isPermitted = hasAccess(view.session, ['manual']);
  const gateField = gateEventId === null ? {} : { gate: gateEventId };
  const { data: tickets } = useQuery({
    ...routeQuery('gateTickets', {
      ticket: ticket ?? {},
      action: mode === 'out' ? mode : 'in',
      ...gateField,
    }),
    enabled: ticket !== null && isPermitted,
  });
  const hasGroups = offersGroups(mode);
  const name = hasGroups ? parseName(text) : undefined;
  const { data: groups } = useQuery({
    ...routeQuery('gateGroups', { ...(name === undefined ? { sale: ticket?.sale ?? '' } : { name }), ...gateField }),
    enabled: hasGroups && (name ?? ticket?.sale) !== undefined && isPermitted,
  });
  if (!isPermitted) return <EmptyState title={texts.title} hint={texts.notPermitted} />;
  const code = text.trim();
  const mayBeListed = view.lists.length > 0 && ticket?.sale === undefined && LIST_CODE_PATTERN.test(code);
  const noneHint = ticket?.sale === undefined ? texts.noneHint : texts.noSaleHint;
  const explainNone = (hint: string) => (view.isLogOutdated ? messages.gate.wait.loading : isOffline(view) ? texts.offlineHint : hint);
  const { names } = messages.gate;
  const hasRows = (groups?.length ?? 0) + (tickets?.length ?? 0) > 0;
  return (
    <div className="gate-manual">
      <h2 className="visually-hidden">{nameManualEntry(mode)}</h2>
      <ScrollRegion className="gate-tickets stack scroll" aria-label={texts.title} data-testid="gate-tickets">
        {hasRows && <p className="hint">{name === undefined ? texts.compare : names.compare}</p>}
        <List>
          {groups?.map((group) => (
            <GroupRow
              key={`${group.sale} ${group.event}`}
              {...{ group, view }}
              onAdmit={mode === 'in' ? (chosen) => onChoose(chosen, mode) : undefined}
            />
          ))}
        </List>
        {name !== undefined && groups !== undefined && groups.length >= GATE_NAMES_MAX && <p className="hint">{names.more}</p>}
        {mayBeListed && (
          <List>
            <ListRow
              title={messages.gate.lists.typed}
              detail={messages.gate.lists.typedHint}
              action={{ label: messages.gate.modes[mode], onClick: ignoreDoubleTap(() => onChoose({ code, manual: true }, mode)) }}
            />
          </List>
        )}
        {!mayBeListed && ticket === null && name === undefined && (
          <EmptyState title={texts.title} hint={hasGroups ? names.hint : texts.hint} />
        )}
        {name !== undefined && groups?.length === 0 && <p className="hint">{`${names.none}. ${explainNone(names.noneHint)}`}</p>}
        {!mayBeListed && tickets?.length === 0 && <EmptyState title={texts.none} hint={explainNone(noneHint)} />}
        <List>
          {tickets
            ?.toSorted((a, b) => Number(a.refusal !== null) - Number(b.refusal !== null))
            .map((found) => (
              <TicketRow key={[found.sale, found.event, found.number, found.replacement].join()} {...{ found, mode, view, onChoose }} />
            ))}
        </List>
      </ScrollRegion>
    </div>
  );
}

function TicketRow({ found, mode, view, onChoose }: { readonly found: GateTicket } & Pick<ManualEntryProps, 'mode' | 'view' | 'onChoose'>) {
  const { category, refusal, needsId, ...ticket } = found;
  const { number, event, sale, replacement } = ticket;
  const texts = messages.gate.manual;
  const choose = (label: string, chosenMode: GateMode) => ({ label, onClick: ignoreDoubleTap(() => onChoose({ ticket }, chosenMode)) });
  const details = mode === 'out' ? undefined : choose(texts.details, 'verify');
  return (
    <ListRow
      title={`${messages.result.numbers(String(number))} · ${category}`}
      detail={
        <span className="flex-column">
          {findName(view.events, event)} · {messages.result.sale(sale)}
          {replacement !== undefined && <b className="text-warn">{replacement === 0 ? texts.original : texts.replacement(replacement)}</b>}
          {refusal !== null && <b className="text-bad">{findRefusalTitle(refusal) ?? messages.gate.refused}</b>}
          {needsId && <b className="text-warn">{messages.events.checkId}</b>}
          {refusal === null && replacement === undefined && !needsId && <b className="text-good">{messages.gate.valid}</b>}
        </span>
      }
      action={refusal === null ? choose(messages.gate.modes[mode], mode) : details}
    />
  );
}
