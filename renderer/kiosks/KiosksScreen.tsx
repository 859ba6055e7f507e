import { type FormEvent, useState } from 'react';
import type { MembershipChange } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import { isKioskId } from '../../shared/constants';
import { NO_CURRENCY } from '../../shared/domain/money';
import type { ReserveView } from '../../shared/domain/reserves';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { notify } from '../api/call';
import { useRoute } from '../api/queries';
import { mightBeOffline } from '../features/offline';
import { findName } from '../features/orderText';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';
import { TextField } from '../ui/fields';
import { formatTime, formatTimestamp } from '../ui/format';
import { ChangeStatus, OtherChanges } from './ChangeLine';
import { KioskCard } from './KioskCard';
import { MeshDiagram } from './MeshPicture';
import type { KioskActivity } from './news';
import { type ChangeController, findBlockedReason } from './useChange';

interface KiosksScreenProps {
  readonly view: KioskView;
  readonly change: ChangeController;
  readonly news: readonly KioskActivity[];
}

export function KiosksScreen({ view, change, news }: KiosksScreenProps) {
  const [kioskToRemove, setKioskToRemove] = useState<number | null>(null);
  const blockedReason = findBlockedReason(view, change);
  return (
    <div className="page kiosks">
      <div className="kiosks-head flex-row">
        <h2>{messages.kiosks.title}</h2>
        {view.generation > 1 && <span className="chip">{messages.kiosks.generation(view.generation)}</span>}
        {blockedReason !== null && (
          <p className="kiosks-blocked" id="kiosks-blocked">
            {blockedReason}
          </p>
        )}
      </div>
      <div className="kiosks-site">
        <div className="card kiosks-live">
          <MeshDiagram kiosks={view.kiosks} />
          <NewsList news={news} timeZone={view.site.timeZone} />
        </div>
        <ul className="kiosk-cards">
          {view.kiosks.map((kiosk) => (
            <KioskCard
              key={kiosk.id}
              kiosk={kiosk}
              blocked={blockedReason !== null}
              onAdd={() => {
                if (!kiosk.linked) notify('startKiosk', kiosk.id);
                change.run({ op: 'add_kiosk', kiosk: kiosk.id });
              }}
              onReadmit={() => change.run({ op: 'change', change: 'readmit', kiosk: kiosk.id })}
              onLead={() => change.run({ op: 'change', change: 'leader', kiosk: kiosk.id })}
              onRemove={() => setKioskToRemove(kiosk.id)}
            />
          ))}
        </ul>
      </div>
      <ReserveList view={view} />
      <AddForm blocked={blockedReason !== null} change={change} />
      <MembershipHistory view={view} />
      <section className="kiosks-changes">
        <ChangeStatus change={change} />
        <OtherChanges pending={view.pending} change={change} />
      </section>
      {kioskToRemove !== null && (
        <Dialog title={messages.kiosks.removeTitle(kioskToRemove)} onClose={() => setKioskToRemove(null)}>
          <p>{messages.kiosks.removeText}</p>
          <DialogActions
            confirm={messages.kiosks.remove}
            danger
            onConfirm={() => {
              setKioskToRemove(null);
              change.run({ op: 'change', change: 'remove', kiosk: kioskToRemove });
            }}
          />
        </Dialog>
      )}
    </div>
  );
}

function NewsList({ news, timeZone }: { news: readonly KioskActivity[]; timeZone: string }) {
  return (
    <section className="news" aria-label={messages.kiosks.latest} aria-live="polite">
      <h3 className="label">{messages.kiosks.latest}</h3>
      <ol>
        {news.map(({ kind, kiosk, at }) => (
          <li key={`${at} ${kind} ${kiosk}`} data-kind={kind}>
            {messages.kiosks.news[kind](kiosk)} <span className="quiet">{formatTime(new Date(at), timeZone)}</span>
          </li>
        ))}
      </ol>
    </section>
  );
}

function AddForm({ blocked, change }: { blocked: boolean; change: ChangeController }) {
  const [id, setId] = useState('');
  const [address, setAddress] = useState('');
  const submit = async (event: FormEvent) => {
    event.preventDefault();
    // Validate the input with the console's parser, which is imported on demand because it is large.
    const { parseLine } = await import('../../shared/api/commandLine');
    const parsed = parseLine(`add_kiosk ${id} ${address}`, NO_CURRENCY);
    if (parsed?.ok === true && parsed.request.op === 'add_kiosk') change.run(parsed.request);
    else change.refuse(isKioskId(Number(id.trim())) ? messages.kiosks.badAddress : messages.kiosks.badId);
  };
  return (
    <form className="card add-form" onSubmit={(event) => void submit(event)}>
      <h3>{messages.kiosks.addOther}</h3>
      <TextField label={messages.kiosks.id} className="add-id" inputMode="numeric" value={id} onValue={setId} />
      <TextField label={messages.kiosks.address} className="add-address" spellCheck={false} value={address} onValue={setAddress} />
      <Button type="submit" kind="primary" disabled={blocked} aria-describedby={blocked ? 'kiosks-blocked' : undefined}>
        {messages.kiosks.add}
      </Button>
    </form>
  );
}

/** All membership changes from the log, newest first. */
function MembershipHistory({ view }: { view: KioskView }) {
  const { data: changes, error, isPending } = useRoute('membershipChanges');
  return (
    <section className="card history" aria-label={messages.membership.title}>
      <h3>{messages.membership.title}</h3>
      <ErrorLine error={error} />
      {isPending && <p className="empty">{messages.common.wait}</p>}
      <ol>
        {changes?.map((change) => (
          <li key={change.slot} className="history-row flex-column">
            <strong>{describeChange(change)}</strong>
            <span>{messages.log.members(change.members.join(' '))}</span>
            <span className="quiet">
              {[
                messages.log.detailsTitle(change.slot),
                ...(change.at === null ? [] : [formatTimestamp(change.at, view.site.timeZone)]),
                ...(change.clerk === null ? [] : [findName(view.session.clerks, change.clerk)]),
              ].join(' · ')}
            </span>
          </li>
        ))}
      </ol>
    </section>
  );
}

function describeChange({ kind, change, generation }: MembershipChange): string {
  switch (kind) {
    case 'founding':
      return messages.membership.founding;
    case 'recovery':
      return messages.kiosks.generation(generation);
    case 'configuration':
      return change === null ? messages.membership.unknown : messages.log.change(change);
  }
}

/** Lists which kiosk holds which tickets in reserve, as far as this kiosk knows. */
function ReserveList({ view }: { view: KioskView }) {
  if (view.reserves.length === 0) return null;
  const reserves = view.reserves.map((reserve) => withoutUnreportedSales(reserve, view));
  return (
    <section className="card history" aria-label={messages.reserve.title}>
      <h3>{messages.reserve.title}</h3>
      <ul>
        {reserves.map(({ id, kiosk, since, state, items }) => (
          <li key={id} className="history-row flex-column">
            <span>
              <strong>{messages.reserve.holds(kiosk, items.flatMap(({ tickets }) => tickets).length)}</strong>{' '}
              {state !== 'open' && <span className="chip chip-lost">{messages.reserve.states[state]}</span>}
              {state === 'open' && kiosk !== view.kiosk.id && mightBeOffline(view, kiosk) && (
                <span className="chip chip-low">{messages.reserve.maybeSold}</span>
              )}
            </span>
            <span>
              {items
                .map(({ event, tickets }) => `${findName(view.events, event)}: ${messages.result.numbers(formatTicketRanges(tickets))}`)
                .join(' · ')}
            </span>
            {state === 'lost' && <span>{messages.reserve.lostText(id)}</span>}
            <span className="quiet">{messages.reserve.since(id, formatTimestamp(since, view.site.timeZone))}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

/**
 * Returns the reserve without the tickets that this kiosk has sold offline but not yet reported to the log. Offline sales always take the
 * lowest numbers, so the highest ones remain.
 */
function withoutUnreportedSales(reserve: ReserveView, { kiosk, reserve: ownReserve }: KioskView): ReserveView {
  if (reserve.kiosk !== kiosk.id || reserve.state !== 'open' || !ownReserve?.unreported.length) return reserve;
  const items = reserve.items.flatMap(({ event, tickets }) => {
    const unsoldCount = ownReserve.left.find((stock) => stock.event === event)?.n ?? 0;
    return unsoldCount === 0 ? [] : [{ event, tickets: tickets.slice(-unsoldCount) }];
  });
  return { ...reserve, items };
}
