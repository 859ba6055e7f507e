import { call } from '../../api/call';
import { queryClient, useSaleView } from '../../api/queries';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { memo } from '../../ui/select';
import { useNoSale } from './useNoSale';

/** Offers to open the drawer for a cash sale that went through behind a lock, after a long wait or across a restart. */
export const OpenDrawer = memo(({ sale }: { readonly sale: string }) => {
  return useSaleView(sale, ({ isDrawerDue }) => isDrawerDue === true) && <DrawerButton sale={sale} />;
});

function DrawerButton({ sale }: { readonly sale: string }) {
  const open = useNoSale(() => call('openDrawerForSale', sale).then(() => queryClient.invalidateQueries({ queryKey: ['sale', sale] })));
  if (open === null) return null;
  return (
    <Button className="self-start" onClick={open}>
      {messages.receiptPrinter.openDrawer}
    </Button>
  );
}
