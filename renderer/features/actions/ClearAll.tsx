import { messages } from '../../messages';
import { Button } from '../../ui/Button';

/**
 * The one OK of several messages that only inform. It is guarded anew whenever they change, so that it clears none that was not seen.
 * @param ids name the messages
 */
export function ClearAll({ ids, onClear }: { readonly ids: readonly string[]; readonly onClear: () => void }) {
  return (
    <div className="guards-taps">
      <Button key={ids.join()} onClick={onClear}>
        {messages.openSales.clearAll(ids.length)}
      </Button>
    </div>
  );
}
