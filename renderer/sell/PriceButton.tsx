import { Layers } from 'lucide-react';
import type { ComponentProps, CSSProperties } from 'react';
import { countPerEvent } from '../../shared/domain/packages';
import type { Offer } from '../features/stock/packages';
import { messages } from '../messages';
import { ToggleButton } from '../ui/Button';
import { formatMoney, formatNumber } from '../ui/format';
import { FittedText } from './FittedText';

interface PriceButtonProps extends ComponentProps<typeof ToggleButton> {
  readonly offer: Offer;
  readonly currency: string;
}

/** The button of a price or a package. A package has a colour of its own, and says how many tickets it has. */
export function PriceButton({ offer: { name, price, comp, left, package: bundle }, currency, ...props }: PriceButtonProps) {
  const longestWord = Math.max(...name.split(/[\s-]/).map((word) => word.length));
  return (
    <ToggleButton className={bundle ? 'choice-package' : ''} {...props}>
      <span className="choice-name" style={{ '--letters': longestWord } as CSSProperties}>
        {name}
      </span>
      <span className="choice-price bold numeric">
        <FittedText text={price > 0 ? formatMoney(price, currency) : comp ? messages.events.comp : messages.sell.free} />
      </span>
      {left !== undefined && <span className="choice-note">{messages.events.left(formatNumber(left))}</span>}
      {bundle && (
        <span className="choice-note flex-row">
          <Layers />
          {messages.common.tickets(countPerEvent(bundle.spec) * bundle.events.length)}
        </span>
      )}
    </ToggleButton>
  );
}
