import { ArrowLeft, PackagePlus, Pencil, Trash2 } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { PackageSpec } from '../../shared/domain/packageSpec';
import { describeContents, describeLateness, type EventWithOffers, withPackages } from '../features/packages';
import { toast } from '../features/Toast';
import { useAction } from '../features/useAction';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';
import { formatMoney } from '../ui/format';
import { EmptyState, PageHeader } from '../ui/layout';
import { PackageDialog } from './PackageDialog';

/** The packages, in the order in which Sell offers them. */
export function PackagesScreen({ view, onBack }: { view: KioskView; onBack: () => void }) {
  const texts = messages.packages;
  const [edited, setEdited] = useState<PackageSpec | 'new' | null>(null);
  const [withdrawn, setWithdrawn] = useState<PackageSpec | null>(null);
  const events = withPackages(view.events, view.packages);
  return (
    <div className="page">
      <PageHeader title={texts.title}>
        <Button icon={ArrowLeft} onClick={onBack}>
          {messages.events.title}
        </Button>
        <Button kind="primary" icon={PackagePlus} onClick={() => setEdited('new')}>
          {texts.create}
        </Button>
      </PageHeader>
      {view.packages.length === 0 && <EmptyState title={texts.none} hint={texts.noneHint} />}
      <ul className="stack">
        {view.packages.map((spec) => (
          <PackageCard
            key={spec.id}
            spec={spec}
            events={events}
            currency={view.site.currency}
            onEdit={() => setEdited(spec)}
            onWithdraw={() => setWithdrawn(spec)}
          />
        ))}
      </ul>
      {edited !== null && <PackageDialog saved={edited === 'new' ? null : edited} view={view} onClose={() => setEdited(null)} />}
      {withdrawn !== null && <WithdrawDialog spec={withdrawn} onClose={() => setWithdrawn(null)} />}
    </div>
  );
}

interface PackageCardProps {
  readonly spec: PackageSpec;
  readonly events: readonly EventWithOffers[];
  readonly currency: string;
  readonly onEdit: () => void;
  readonly onWithdraw: () => void;
}

function PackageCard({ spec, events, currency, onEdit, onWithdraw }: PackageCardProps) {
  const texts = messages.packages;
  const { id, name, price } = spec;
  const findOffer = ({ categories }: EventWithOffers) => categories.find((offer) => offer.package?.spec.id === id)?.package;
  const eventsOnSale = events.filter((event) => event.open && findOffer(event) !== undefined);
  const offer = eventsOnSale.map(findOffer)[0];
  const warning = offer === undefined ? texts.notOffered : spec.events && offer.obstacle;
  const lateness = offer && describeLateness(offer);
  return (
    <li className="card list-card" data-testid={`package-${id}`}>
      <div className="list-card-text">
        <p>
          <strong>{name}</strong> · <span className="numeric">{formatMoney(price, currency)}</span>
        </p>
        <p className="hint">
          {describeContents(spec, [...eventsOnSale, ...events])} {spec.events ? texts.forEvents(spec.events.length) : texts.forAnyEvent}
        </p>
        {lateness && <p className="hint">{lateness}</p>}
      </div>
      <div className="list-card-actions">
        <Button icon={Pencil} aria-label={messages.common.editLabel(name)} onClick={onEdit}>
          {messages.common.edit}
        </Button>
        <Button icon={Trash2} aria-label={texts.withdrawLabel(name)} onClick={onWithdraw}>
          {texts.withdraw}
        </Button>
      </div>
      {warning && <p className="dialog-warning">{warning}</p>}
    </li>
  );
}

function WithdrawDialog({ spec: { id, name }, onClose }: { spec: PackageSpec; onClose: () => void }) {
  const texts = messages.packages;
  const { run, busy, error, dialog } = useAction(onClose);
  const withdraw = async () => {
    if (!(await run({ op: 'package', action: { kind: 'withdraw', id } }))?.ok) return;
    onClose();
    toast(texts.withdrawn(name));
  };
  return (
    <Dialog className="list-dialog" title={texts.withdrawTitle(name)} onClose={onClose}>
      <p>{texts.withdrawText}</p>
      <ErrorLine error={error} />
      <DialogActions focusClose danger confirm={texts.withdraw} disabled={busy} onConfirm={() => void withdraw()} />
      {dialog}
    </Dialog>
  );
}
