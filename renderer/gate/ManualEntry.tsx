import { hasAccess } from '../../shared/api/access';
import { findName } from '../../shared/api/orderText';
import type { GateTicket, KioskView } from '../../shared/api/service';
import type { AdmitRequest, ManualTicketRef } from '../../shared/commands/admit';
import { LIST_CODE_PATTERN } from '../../shared/domain/listCodes';
import { LOG_TAG_PATTERN } from '../../shared/i18n/ticketText';
import { routeQuery, useQuery } from '../api/queries';
import { isOffline } from '../features/offline';
import { Keypad } from '../input/Keypad';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { EmptyState, ScrollRegion } from '../ui/layout';
import { findRefusalTitle } from './Verdict';

export type GateMode = 'in' | 'out' | 'verify';
/** Identifies a ticket, either by its scanned code or by its sale and ticket number. */
export type TicketInput = Pick<AdmitRequest, 'code' | 'otherLayout' | 'manual' | 'ticket'>;

const TYPED_NUMBER = new RegExp(`^0*([1-9]\\d{0,6})(?:[-.,]([1-9]\\d{0,6})(?:[-.,](${LOG_TAG_PATTERN}))?)?$`);

/** Parses a ticket number such as 12, or a sale number such as 34-1, 34.1, 34,1 or 34-1-k3f. Returns null for any other text. */
export function parseTicketNumber(text: string): ManualTicketRef | null {
  const [, first, second, tag] = TYPED_NUMBER.exec(text.trim().toLowerCase()) ?? [];
  if (first === undefined) return null;
  return second === undefined ? { number: Number(first) } : { sale: `${first}.${second}${tag === undefined ? '' : `.${tag}`}` };
}

interface ManualEntryProps {
  readonly text: string;
  readonly onTextChange: (text: string) => void;
  readonly mode: GateMode;
  /** The id of the gate's event, or null for the events that are on. */
  readonly gateEventId: string | null;
  readonly view: KioskView;
  readonly onChoose: (ticket: TicketInput, mode: GateMode) => void;
}

/**
 * Lets the clerk type a ticket's number when its code can't be scanned, and lists the matching tickets, valid ones first. This is not a
 * dialog, because an open dialog would block scanning.
 */
export function ManualEntry({ text, onTextChange, mode, gateEventId, view, onChoose }: ManualEntryProps) {
  const texts = messages.gate.manual;
  const ticket = parseTicketNumber(text);
  const isPermitted = hasAccess(view.session, ['manual']);
  const { data: tickets } = useQuery({
    ...routeQuery('gateTickets', {
      ticket: ticket ?? {},
      action: mode === 'out' ? mode : 'in',
      ...(gateEventId === null ? {} : { gate: gateEventId }),
    }),
    enabled: ticket !== null && isPermitted,
  });
  if (!isPermitted) return <EmptyState title={texts.title} hint={texts.notPermitted} />;
  const code = text.trim();
  const mayBeListed = view.lists.length > 0 && ticket?.sale === undefined && LIST_CODE_PATTERN.test(code);
  const noneHint = ticket?.sale === undefined ? texts.noneHint : texts.noSaleHint;
  return (
    <div className="gate-manual">
      <h2 className="visually-hidden">{messages.gate.byNumber}</h2>
      <Keypad
        onDigit={(digit) => onTextChange(text + digit)}
        onErase={() => onTextChange(text.slice(0, -1))}
        cornerKey={{ label: '-', isCharacter: true, onPress: () => onTextChange(/^\d+$/.test(text) ? `${text}-` : text) }}
      />
      <ScrollRegion className="gate-tickets scroll" aria-label={texts.title} data-testid="gate-tickets">
        {mayBeListed && (
          <div className="gate-ticket flex-row">
            <div>
              <h3 className="gate-ticket-title">{messages.gate.lists.typed}</h3>
              <span>{messages.gate.lists.typedHint}</span>
            </div>
            <Button kind="primary" onClick={ignoreDoubleTap(() => onChoose({ code, manual: true }, mode))}>
              {messages.gate.modes[mode]}
            </Button>
          </div>
        )}
        {!mayBeListed && ticket === null && <EmptyState title={texts.title} hint={texts.hint} />}
        {!mayBeListed && tickets?.length === 0 && (
          <EmptyState
            title={texts.none}
            hint={view.isLogOutdated ? messages.gate.wait.loading : isOffline(view) ? texts.offlineHint : noneHint}
          />
        )}
        {tickets !== undefined && tickets.length > 0 && (
          <>
            <p className="hint">{texts.compare}</p>
            <ul>
              {tickets
                .toSorted((a, b) => Number(a.refusal !== null) - Number(b.refusal !== null))
                .map((found) => (
                  <TicketRow key={[found.sale, found.event, found.number, found.replacement].join()} {...{ found, mode, view, onChoose }} />
                ))}
            </ul>
          </>
        )}
      </ScrollRegion>
    </div>
  );
}

function TicketRow({ found, mode, view, onChoose }: { readonly found: GateTicket } & Pick<ManualEntryProps, 'mode' | 'view' | 'onChoose'>) {
  const { category, refusal, needsId, ...ticket } = found;
  const { number, event, sale, replacement } = ticket;
  const texts = messages.gate.manual;
  return (
    <li className="gate-ticket flex-row">
      <div>
        <h3 className="gate-ticket-title">
          {messages.result.numbers(String(number))} · {category}
        </h3>
        <span>
          {findName(view.events, event)} · {messages.result.sale(sale)}
        </span>
        {replacement !== undefined && (
          <strong className="text-warn">{replacement === 0 ? texts.original : texts.replacement(replacement)}</strong>
        )}
        {refusal !== null && <strong className="text-bad">{findRefusalTitle(refusal) ?? messages.gate.refused}</strong>}
        {needsId && <strong className="text-warn">{messages.events.checkId}</strong>}
        {refusal === null && replacement === undefined && !needsId && <strong className="text-good">{messages.gate.valid}</strong>}
      </div>
      {refusal === null ? (
        <Button kind="primary" onClick={ignoreDoubleTap(() => onChoose({ ticket }, mode))}>
          {messages.gate.modes[mode]}
        </Button>
      ) : (
        mode !== 'out' && <Button onClick={ignoreDoubleTap(() => onChoose({ ticket }, 'verify'))}>{texts.details}</Button>
      )}
    </li>
  );
}
