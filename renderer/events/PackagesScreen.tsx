import { ArrowLeft, PackagePlus, Trash2 } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { PackageSpec } from '../../shared/domain/events/packageSpec';
import { useView } from '../api/queries';
import { useForm } from '../features/actions/FormDialog';
import { toast } from '../features/feedback/Toast';
import { describeContents, describeLateness, describeObstacle, type EventWithOffers, withPackages } from '../features/stock/packages';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';
import { formatMoney } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { EmptyState, Page } from '../ui/layout';
import { PackageDialog } from './PackageDialog';

/** The packages, in the order in which Sell offers them. */
export function PackagesScreen({ view, onBack }: { view: KioskView; onBack: () => void }) {
  const texts = messages.packages;
  const [edited, setEdited] = useState<PackageSpec | 'new' | null>(null);
  const [withdrawn, setWithdrawn] = useState<PackageSpec | null>(null);
  const events = withPackages(view.events, view);
  const createButton = (
    <Button kind="primary" icon={PackagePlus} onClick={() => setEdited('new')}>
      {texts.create}
    </Button>
  );
  return (
    <Page
      title={texts.title}
      actions={
        <>
          <Button icon={ArrowLeft} onClick={onBack}>
            {messages.nav.events}
          </Button>
          {view.packages.length > 0 && createButton}
        </>
      }
    >
      {view.packages.length === 0 && (
        <EmptyState title={texts.none} hint={texts.noneHint}>
          {createButton}
        </EmptyState>
      )}
      <List>
        {view.packages.map((spec) => (
          <PackageRow key={spec.id} spec={spec} events={events} onEdit={() => setEdited(spec)} onWithdraw={() => setWithdrawn(spec)} />
        ))}
      </List>
      {edited !== null && (
        <PackageDialog
          saved={edited === 'new' ? null : (view.packages.find(({ id }) => id === edited.id) ?? edited)}
          view={view}
          onClose={() => setEdited(null)}
        />
      )}
      {withdrawn !== null && <WithdrawDialog spec={withdrawn} onClose={() => setWithdrawn(null)} />}
    </Page>
  );
}

interface PackageRowProps {
  readonly spec: PackageSpec;
  readonly events: readonly EventWithOffers[];
  readonly onEdit: () => void;
  readonly onWithdraw: () => void;
}

function PackageRow({ spec, events, onEdit, onWithdraw }: PackageRowProps) {
  const currency = useView(({ site }) => site.currency);
  const texts = messages.packages;
  const { id, name, price } = spec;
  const findOffer = ({ categories }: EventWithOffers) => categories.find((offer) => offer.package?.spec.id === id)?.package;
  const eventsOnSale = events.filter((event) => event.open && findOffer(event) !== undefined);
  const offer = eventsOnSale.map(findOffer)[0];
  const warning = offer === undefined ? texts.notOffered : spec.events && describeObstacle(offer);
  const lateness = offer && describeLateness(offer);
  return (
    <ListRow
      data-testid={`package-${id}`}
      title={name}
      detail={`${describeContents(spec, [...eventsOnSale, ...events], offer?.namesakes)} ${spec.events ? texts.forEvents(spec.events.length) : texts.forAnyEvent}`}
      value={formatMoney(price, currency)}
      action={{ label: messages.common.edit, 'aria-label': messages.common.editLabel(name), onClick: onEdit }}
      footer={
        <>
          {lateness && <p className="hint">{lateness}</p>}
          {warning && <p className="dialog-warning">{warning}</p>}
        </>
      }
    >
      <Button className="self-start" icon={Trash2} aria-label={texts.withdrawLabel(name)} onClick={onWithdraw}>
        {texts.withdraw}
      </Button>
    </ListRow>
  );
}

function WithdrawDialog({ spec: { id, name }, onClose }: { spec: PackageSpec; onClose: () => void }) {
  const texts = messages.packages;
  const request = { op: 'package', action: { kind: 'withdraw', id } } as const;
  const { submit, busy, error, dialog } = useForm({ toRequest: () => request, onSaved: () => toast(texts.withdrawn(name)), onClose });
  return (
    <Dialog title={texts.withdrawTitle(name)} onClose={onClose}>
      <p>{texts.withdrawText}</p>
      <ErrorLine error={error} />
      <DialogActions focusClose danger confirm={texts.withdraw} disabled={busy} onConfirm={submit} />
      {dialog}
    </Dialog>
  );
}
