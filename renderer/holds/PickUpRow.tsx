import { hasAccess } from '../../shared/api/access';
import type { KioskView } from '../../shared/api/service';
import { isWaiting, type WillCallSale } from '../../shared/domain/sales/willCall';
import { isCutOff } from '../features/attendance/cutOff';
import { describePickUp } from '../features/sold-tickets/pickUpText';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { joinFacts } from '../ui/format';
import { ListRow } from '../ui/List';

interface PickUpRowProps {
  readonly sale: WillCallSale;
  readonly view: KioskView;
  readonly onPrint: (sale: string) => void;
}

/** The row of a paid sale. *Reprint* is folded away, so that it never takes the place of *Hand over* under a clerk's finger. */
export function PickUpRow({ sale: found, view, onPrint }: PickUpRowProps) {
  const { sale, name, host, tickets, used, otherEvents, isCancelled, pickedUp, part } = found;
  const texts = messages.pickUp;
  const waits = isWaiting(found);
  const history = pickedUp && joinFacts(describePickUp(pickedUp, view), used > 0 && used < tickets && texts.inside(used, tickets));
  const mayReprint = hasAccess(view.session, ['reprint']);
  const print = { disabled: isCutOff(view), onClick: ignoreDoubleTap(() => onPrint(sale)) };
  return (
    <ListRow
      className="pick-up"
      data-sale={sale}
      title={name}
      detail={joinFacts(
        isCancelled ? texts.cancelled : part ? texts.part(part.pickedUp, part.pickedUp + part.waiting) : history,
        host !== undefined && texts.guestOf(host),
        messages.result.sale(sale),
      )}
      value={
        <>
          {messages.common.tickets(tickets)}
          {otherEvents > 0 && <small>{texts.otherEvents(otherEvents)}</small>}
        </>
      }
      tone={waits ? undefined : 'quiet'}
      action={waits ? { label: texts.handOver, 'aria-label': texts.handOverTo(name), ...print } : undefined}
    >
      {pickedUp !== undefined && !isCancelled && (part !== undefined || mayReprint) && (
        <div className="cluster flex-row">
          {part && <p className="hint fill">{history}</p>}
          {mayReprint && (
            <Button aria-label={texts.reprintFor(name)} {...print}>
              {messages.result.reprint}
            </Button>
          )}
        </div>
      )}
    </ListRow>
  );
}
