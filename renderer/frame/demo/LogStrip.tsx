import { formatTicketRanges } from '../../../shared/i18n/ticketText';
import { call } from '../../api/call';
import { getCached, queryClient, useQuery, useView } from '../../api/queries';
import { messages } from '../../messages';
import { reachesMajority } from '../connectionText';
import { EMPTY_TAIL, extendTail, type LogCell, type LogTail } from './logTail';

const QUERY_KEY = ['logTail'];

function readTail(): Promise<LogTail> {
  const tail = queryClient.getQueryData<LogTail>(QUERY_KEY) ?? EMPTY_TAIL;
  return extendTail(tail, getCached('view')!.applied, (from, limit) => call('log', { from, limit }));
}

/** The end of this kiosk's own log in one line, to be compared with those of the windows beside it. */
export function LogStrip() {
  const texts = messages.demo.strip;
  const { cells } = useQuery({ queryKey: QUERY_KEY, queryFn: readTail }).data ?? EMPTY_TAIL;
  const isCutOff = useView((view) => view.connection !== 'starting' && !reachesMajority(view));
  return (
    <section className="log-strip flex-row" aria-label={texts.title} data-cut-off={isCutOff}>
      <strong>{messages.nav.log}</strong>
      <ol>
        {cells.map((cell) => (
          <li key={cell.slot} data-kind={cell.kind}>
            <b className="numeric">{cell.slot}</b> {describeCell(cell)}
          </li>
        ))}
      </ol>
    </section>
  );
}

function describeCell(cell: LogCell): string {
  const texts = messages.demo.strip;
  switch (cell.kind) {
    case 'members':
      return texts.members(formatTicketRanges(cell.members));
    case 'sale':
      return texts.tickets(formatTicketRanges(cell.tickets), cell.tickets.length);
    case 'other':
      return cell.isRefused ? texts.refused(cell.op) : cell.op;
  }
}
