import type { LogEntryView } from '../../shared/api/responses';
import type { SiteTerms } from '../features/commandText';
import { messages } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';
import { logTime } from '../ui/format';
import { CommandText, PrintButton } from './LogRow';

interface LogDetailsProps {
  readonly entry: LogEntryView;
  readonly terms: SiteTerms;
  readonly onPrint: (sale: string) => void;
  readonly onClose: () => void;
}

/** All commands in one slot. */
export function LogDetails({ entry, terms, onPrint, onClose }: LogDetailsProps) {
  return (
    <Dialog title={messages.log.detailsTitle(entry.slot)} onClose={onClose}>
      <ol className="details">
        {entry.commands.map((command, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: an entry never changes, and may hold one request twice
          <li key={index} className="details-row">
            <span className="log-text">
              <CommandText command={command} terms={terms} />
              <span className="quiet request">
                {messages.log.kiosk(command.kiosk)} · {logTime(command.at, terms.timeZone)} · {command.requestId} · {command.clerk}
              </span>
            </span>
            <PrintButton command={command} onPrint={onPrint} />
          </li>
        ))}
      </ol>
      <DialogActions close={messages.log.close} onClose={onClose} />
    </Dialog>
  );
}
