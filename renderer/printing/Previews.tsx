import { keepPreviousData } from '@tanstack/react-query';
import { Check } from 'lucide-react';
import { type CSSProperties, useCallback, useState } from 'react';
import type { TicketPreview } from '../../shared/api/ipc';
import { call } from '../api/call';
import { useQuery } from '../api/queries';
import { ticketKey } from '../features/sold-tickets/TicketChoice';
import { messages } from '../messages';
import { ScrollRegion } from '../ui/layout';
import type { Ticks } from '../ui/ticks';
import type { PrintAssessment } from './assessPrint';

/** As `--columns` in printing.css. These are drawn without waiting for the layout, which would cost the usual sale a frame. */
const FIRST_ROW_MAX = 5;

interface PreviewsProps extends PrintAssessment {
  readonly sale: string;
  readonly frozen: readonly TicketPreview[];
  readonly hasFailed: boolean;
  readonly ticks: Ticks<TicketPreview>;
}

function scrollIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

/** A button for each ticket, with which the clerk ticks it. */
export function Previews({ sale, tickets, marks, main, isRefunded, frozen, hasFailed, ticks }: PreviewsProps) {
  const frozenTickets = new Map(frozen.map((ticket) => [ticketKey(ticket), ticket]));
  return (
    <ScrollRegion className="previews" style={{ '--count': tickets?.length } as CSSProperties} aria-label={messages.print.previews}>
      {!tickets && <p className="previews-empty">{hasFailed ? messages.print.noTickets : messages.print.loading}</p>}
      {tickets?.map((ticket, index) => {
        const { checked: isTicked, onChecked } = ticks([ticket]);
        const mark = marks[index];
        const markText = mark && (mark === 'waiting' ? messages.print.waiting : messages.print.progressLabels[mark]);
        return (
          <button
            key={ticketKey(ticket)}
            type="button"
            className="preview"
            ref={index === marks.indexOf('waiting') ? scrollIntoView : undefined}
            disabled={isRefunded}
            aria-pressed={isTicked}
            aria-label={[messages.print.choose(ticket.number, isTicked), markText].filter(Boolean).join(', ')}
            onClick={() => onChecked(!isTicked)}
          >
            <Picture
              sale={sale}
              ticket={frozenTickets.get(ticketKey(ticket)) ?? ticket}
              isRefunded={isRefunded}
              isInFirstRow={index < FIRST_ROW_MAX}
            />
            {isTicked && main !== 'wait' && <Check className="preview-tick" aria-hidden="true" />}
            {mark && <span className={mark === 'waiting' ? 'preview-waiting' : 'preview-mark'}>{markText}</span>}
          </button>
        );
      })}
    </ScrollRegion>
  );
}

interface PictureProps {
  readonly sale: string;
  readonly ticket: TicketPreview;
  readonly isRefunded: boolean;
}

/** Draws a ticket once it comes into view. Drawing all hundred of a large sale would keep the kiosk and the page busy for seconds. */
function Picture({ isInFirstRow, ...props }: PictureProps & { readonly isInFirstRow: boolean }) {
  const [wasInView, setWasInView] = useState(isInFirstRow);
  const observe = useCallback((blank: HTMLElement) => {
    const observer = new IntersectionObserver((entries) => entries.some(({ isIntersecting }) => isIntersecting) && setWasInView(true));
    observer.observe(blank);
    return () => observer.disconnect();
  }, []);
  return wasInView ? <DrawnPicture {...props} /> : <span className="preview-blank" ref={observe} />;
}

function DrawnPicture({ sale, ticket: { event, number, code, copy }, isRefunded }: PictureProps) {
  const request = { sale, event, number, code, copy };
  const { data: address } = useQuery({
    // A refund stamps the ticket.
    queryKey: ['ticketPicture', request, isRefunded],
    queryFn: async () => `data:image/svg+xml,${encodeURIComponent((await call('ticketPicture', request)) ?? '')}`,
    staleTime: 'static',
    placeholderData: keepPreviousData,
  });
  return address === undefined ? <span className="preview-blank" /> : <img alt={messages.print.preview(number)} src={address} />;
}
