import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import type { IncidentView } from '../../shared/domain/site/incidents';
import { describeIncident, findFolderToImport } from '../../shared/i18n/incidentText';
import { isMember, isNonVoter, isOnline } from '../../shared/readiness/members';
import { useCall, useWholeView } from '../api/queries';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';
import { formatNumber, formatTimeRange } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { EmptyState, ScrollRegion } from '../ui/layout';

interface ItemProps {
  readonly incident: IncidentView;
  readonly view: KioskView;
  /** Opens the flow that imports a folder that this kiosk has set aside. */
  readonly onEnterFolder: (folder: string) => void;
}

/** Shows managers the wrong PINs, the lost data and the refused links of all kiosks. */
export function IncidentsDialog({ onClose, onEnterFolder }: Pick<ItemProps, 'onEnterFolder'> & { onClose: () => void }) {
  const view = useWholeView();
  const { incidents } = view;
  const texts = messages.incidents;
  const { mutate, error, isPending } = useCall('markIncidentsSeen');
  const markSeen = () => {
    // Mark only what is on the screen, and not what a kiosk has yet to report.
    const marks = incidents.flatMap((incident) => incident.marks).sort((a, b) => a.serial - b.serial);
    mutate({ marks: [...new Map(marks.map((mark) => [mark.at, mark])).values()] });
  };
  const unreachable = view.kiosks.filter(
    (kiosk) => !isOnline(kiosk) && (isMember(kiosk) || (isNonVoter(kiosk) && kiosk.msSinceHeard !== null)),
  );
  return (
    <Dialog title={texts.title} onClose={onClose}>
      {unreachable.length > 0 && <p className="dialog-warning">{texts.unreachable(unreachable.map(({ name }) => name).join(', '))}</p>}
      {incidents.length === 0 ? (
        <EmptyState title={texts.none} hint={texts.hint} />
      ) : (
        <ScrollRegion className="scroll" aria-label={texts.hint}>
          <List>
            {incidents.map((incident) => {
              const { at, kind, reason, kiosk, address, clerk, folder } = incident;
              const key = [at, kind, reason, kiosk, address, clerk, folder].join();
              return <IncidentItem key={key} incident={incident} view={view} onEnterFolder={onEnterFolder} />;
            })}
          </List>
        </ScrollRegion>
      )}
      <ErrorLine error={error} />
      <DialogActions
        close={messages.common.close}
        confirm={incidents.length === 0 ? undefined : texts.markSeen}
        disabled={isPending || incidents.every(({ unseen }) => unseen === 0)}
        onConfirm={markSeen}
      />
    </Dialog>
  );
}

function IncidentItem({ incident, view, onEnterFolder }: ItemProps) {
  const { at, count, unseen, firstAt, lastAt, needsAttention } = incident;
  const texts = messages.incidents;
  const { title, detail } = describeIncident(incident, texts, (id) => findName(view.session.clerks, id));
  const place = at.map((kiosk) => view.kiosks.find(({ id }) => id === kiosk)?.name ?? messages.common.kiosk(kiosk)).join(', ');
  const folder = at.includes(view.kiosk.id) ? findFolderToImport(incident) : undefined;
  return (
    <ListRow
      data-testid="incident"
      title={title}
      detail={[detail, texts.at(place), texts.times(count, formatNumber(count)), formatTimeRange(firstAt, lastAt, view.site.timeZone)]
        .filter(Boolean)
        .join(' · ')}
      footer={folder && <Button onClick={() => onEnterFolder(folder)}>{messages.withheld.folder.open}</Button>}
      value={
        unseen > 0 ? <span className={needsAttention ? 'chip chip-low' : 'chip'}>{texts.unseen(formatNumber(unseen))}</span> : undefined
      }
    />
  );
}
