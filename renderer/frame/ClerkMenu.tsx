import { Banknote, ClipboardCheck, Coins, KeyRound, Lock, LogOut, type LucideIcon, Settings2, ShieldAlert } from 'lucide-react';
import { hasAccess, MANAGER_PERMISSIONS } from '../../shared/api/access';
import type { SessionView } from '../../shared/api/session';
import { notify } from '../api/call';
import { useNoSale } from '../features/cash/useNoSale';
import { messages } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';
import { List, ListRow } from '../ui/List';
import { useNavigation } from './navigation';
import { listAllowedScreens } from './screens';

interface ClerkMenuProps {
  readonly name: string;
  readonly session: SessionView;
  readonly onChangePin: () => void;
  readonly onSettings: () => void;
  readonly onClose: () => void;
}

/** The signed-in clerk's menu, with items for the shift, the managers' checks, the settings, the PIN, locking the screen and signing out. */
export function ClerkMenu({ name, session, onChangePin, onSettings, onClose }: ClerkMenuProps) {
  const { onNavigate, show } = useNavigation();
  const noSale = useNoSale();
  const onIncidents = () => show({ showsIncidents: true });
  const renderItem = (Icon: LucideIcon, title: string, hint: string | null, onSelect: () => void) => (
    <ListRow
      lead={<Icon />}
      title={title}
      detail={hint}
      onOpen={() => {
        onClose();
        onSelect();
      }}
    />
  );
  const texts = messages.clerkMenu;
  const screens = listAllowedScreens(session);
  return (
    <Dialog title={name} onClose={onClose}>
      <List className="scroll">
        {screens.includes('shift') && renderItem(Banknote, messages.shift.title, describeShift(session.shift), () => onNavigate('shift'))}
        {noSale && renderItem(Coins, texts.noSale, texts.noSaleHint, noSale)}
        {screens.includes('kiosks') && renderItem(ClipboardCheck, messages.ready.title, messages.ready.hint, () => onNavigate('ready'))}
        {hasAccess(session, MANAGER_PERMISSIONS) && renderItem(ShieldAlert, messages.incidents.title, messages.incidents.hint, onIncidents)}
        {renderItem(Lock, texts.lock, texts.lockHint, () => notify('lock'))}
        {renderItem(LogOut, texts.signOut, session.shift && texts.signOutHint, () => notify('signOut'))}
        {renderItem(Settings2, messages.settings.title, null, onSettings)}
        {renderItem(KeyRound, messages.clerks.ownPin.title, null, onChangePin)}
      </List>
      <DialogActions close={messages.common.close} />
    </Dialog>
  );
}

/** Returns a label for the kiosk's shift. A shift opened offline has the number 0 until it gets a real one. */
export function describeShift(shift: SessionView['shift']): string {
  if (shift === null) return messages.clerkMenu.noShift;
  return shift.shift === 0 ? messages.reserve.shift : messages.clerkMenu.shift(shift.shift);
}
