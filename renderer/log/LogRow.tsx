import { Layers, Printer } from 'lucide-react';
import type { ReactNode } from 'react';
import type { LogEntryView, LoggedCommand } from '../../shared/api/log';
import { describeCommand, describeResult, eventName, type SiteContext } from '../features/commandText';
import { isAlarm } from '../features/notes';
import { findName } from '../features/orderText';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { formatTimestamp } from '../ui/format';

/** Matches request ids that a window, a kiosk or its print queue generated. They mean nothing to a reader, so they are only a tooltip. */
const GENERATED_ID = /^(w|k|qk-|auto:k)\d+-/;

interface LogRowProps {
  readonly slot: number;
  readonly entry: LogEntryView | null;
  readonly terms: SiteContext;
  readonly onPrint: (sale: string) => void;
  readonly onDetails: (entry: LogEntryView) => void;
}

/** The row for one log slot. For a batch, it shows the first command and a button that lists all of them. */
export function LogRow({ slot, entry, terms, onPrint, onDetails }: LogRowProps) {
  const [first, ...rest] = entry?.commands ?? [];
  return (
    <>
      <span className="log-slot numeric">{slot}</span>
      <span className="log-ballot hint">{entry?.ballot ?? messages.log.loading}</span>
      <span className="log-kiosk flex-column">
        {first !== undefined && (
          <>
            <span>{messages.common.kiosk(first.kiosk)}</span>
            <span className="quiet">{formatTimestamp(first.at, terms.timeZone)}</span>
          </>
        )}
      </span>
      <span className="log-text flex-column">
        {entry === null ? messages.log.loading : <EntryText entry={entry} terms={terms} />}
        {first !== undefined && (
          <span className="quiet request" title={first.requestId}>
            {findName(terms.clerks, first.clerk)}
            {!GENERATED_ID.test(first.requestId) && ` · ${first.requestId}`}
            {rest.length > 0 && ` · ${messages.log.more(rest.length)}`}
          </span>
        )}
      </span>
      <span className="log-actions">
        {entry !== null && rest.length > 0 ? (
          <Button
            icon={Layers}
            className="log-button"
            aria-label={messages.log.details(slot, entry.commands.length)}
            onClick={() => onDetails(entry)}
          >
            {messages.log.detailsShort(entry.commands.length)}
          </Button>
        ) : (
          first !== undefined && <PrintButton command={first} onPrint={onPrint} />
        )}
      </span>
    </>
  );
}

export function FoldRow({ from, to }: { from: number; to: number }) {
  return <span className="log-fold quiet">{messages.log.noOps(to - from + 1, from, to)}</span>;
}

function PrintButton({ command: { op, result }, onPrint }: { command: LoggedCommand; onPrint: (sale: string) => void }) {
  if (op !== 'buy' || !result.ok) return null;
  const { sale } = result;
  return (
    <Button className="log-button" aria-label={messages.openSales.printSale(sale)} onClick={() => onPrint(sale)}>
      <Printer aria-hidden="true" />
    </Button>
  );
}

function EntryText({ entry, terms }: { entry: LogEntryView; terms: SiteContext }): ReactNode {
  const members = (entry.members ?? []).join(' ');
  const [first] = entry.commands;
  switch (entry.kind) {
    case 'no-op':
      return <EntryLabel quiet>{messages.log.noOp}</EntryLabel>;
    case 'founding':
      return (
        <EntryLabel>{messages.log.founding(members, (entry.events ?? []).map(({ id }) => eventName(id, terms)).join(', '))}</EntryLabel>
      );
    case 'configuration':
      return (
        <EntryLabel>
          {messages.log.configuration(messages.log.change(first?.op === 'change' ? first.change : ''), members, entry.inForce ?? 0)}
        </EntryLabel>
      );
    case 'recovery':
      return <EntryLabel bad>{messages.log.recovery(entry.generation ?? 0, members)}</EntryLabel>;
    case 'version':
      return <EntryLabel quiet>{messages.log.version(entry.version ?? 0)}</EntryLabel>;
    case 'batch':
      return first === undefined ? <EntryLabel quiet>{messages.log.time}</EntryLabel> : <CommandText command={first} terms={terms} />;
  }
}

function EntryLabel({ quiet = false, bad = false, children }: { quiet?: boolean; bad?: boolean; children: string }) {
  return (
    <span className="log-command">
      {quiet ? <span className="quiet">{children}</span> : <strong className={bad ? 'log-bad' : ''}>{children}</strong>}
    </span>
  );
}

/** Displays a logged command and its result, as the console's `show` command does. */
export function CommandText({ command, terms }: { command: LoggedCommand; terms: SiteContext }) {
  const { op, result } = command;
  // An offline gate has let the guest in before the log could refuse.
  const describeRefusal =
    op === 'admit' && command.change === 'in' && command.offline !== undefined ? messages.log.conflict : messages.log.refused;
  return (
    <span className="log-command" data-op={op}>
      {result.duplicate === true && <span className="quiet">({messages.log.duplicate}) </span>}
      <strong>{describeCommand(command, terms)}</strong>
      <span className="quiet"> → </span>
      {!result.ok && result.reason === 'lent' ? (
        <span className="quiet">{messages.log.reasons.lent}</span>
      ) : (
        <span className={result.ok && !('notes' in result && result.notes.some(isAlarm)) ? 'log-good' : 'log-bad'}>
          {result.ok ? describeResult(command, result, terms) : describeRefusal(messages.log.reasons[result.reason])}
        </span>
      )}
    </span>
  );
}

interface LogDetailsProps {
  readonly entry: LogEntryView;
  readonly terms: SiteContext;
  readonly onPrint: (sale: string) => void;
  readonly onClose: () => void;
}

export function LogDetails({ entry, terms, onPrint, onClose }: LogDetailsProps) {
  return (
    <Dialog title={messages.log.detailsTitle(entry.slot)} onClose={onClose}>
      <ol className="details scroll">
        {entry.commands.map((command, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: an entry never changes, and may hold one request twice
          <li key={index} className="details-row flex-row">
            <span className="log-text flex-column fill">
              <CommandText command={command} terms={terms} />
              <span className="quiet request">
                {messages.common.kiosk(command.kiosk)} · {formatTimestamp(command.at, terms.timeZone)} · {command.requestId} ·{' '}
                {command.clerk}
              </span>
            </span>
            <PrintButton command={command} onPrint={onPrint} />
          </li>
        ))}
      </ol>
      <DialogActions close={messages.common.close} />
    </Dialog>
  );
}
