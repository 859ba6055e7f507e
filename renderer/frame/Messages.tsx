import { useState } from 'react';
import { ACTION_STATES, type ActionView } from '../../shared/api/actions';
import { getSiteTime } from '../api/clock';
import { usePrintQueue, useWholeView } from '../api/queries';
import { useFreshness } from '../log/useFreshness';
import { messages } from '../messages';
import { MessagesDialog } from './MessagesDialog';
import { HeaderNotices } from './NoticeRows';
import { useNavigation, usePage, usePlace } from './navigation';
import {
  hasNoClerks,
  isDisconnected,
  listBackupNotices,
  listErasingNotices,
  listIncidentNotices,
  listLeftoverNotices,
  listPrinterNotices,
  listStateNotices,
  listUnfinishedItemNotices,
  listUnprintableNotices,
  listUpdateNotices,
  type Notice,
} from './notices';
import { useUnfinishedActions, useUnfinishedItems } from './useUnfinishedItems';

/** `reports` are the notices that any clerk dismisses for all. */
type Props = { readonly reports: readonly Notice[] };

/** Returns the notices for the clerk who is signed in. Nearly any part of the view can cause one. */
function useNotices({ reports }: Props) {
  const [view, unfinishedItems, queue] = [useWholeView(), useUnfinishedItems(), usePrintQueue()];
  const { show, onNavigate, onFlowChange } = useNavigation();
  const notices = [
    ...listStateNotices(view, useFreshness(isDisconnected(view)), onFlowChange),
    ...listPrinterNotices(queue, () => onNavigate('printing')),
    ...reports,
    ...listUnprintableNotices(view, queue?.blockedSaleCount ?? 0),
    ...listUnfinishedItemNotices(unfinishedItems),
    ...listIncidentNotices(view, () => show({ showsIncidents: true })),
    ...listUpdateNotices(view, onFlowChange),
    ...listLeftoverNotices(view, onNavigate),
    ...listBackupNotices(view, getSiteTime(), onFlowChange, () => onNavigate('kiosks')),
    ...listErasingNotices(view, () => onNavigate('lists')),
    ...(hasNoClerks(view) ? [{ id: 'set-up', kind: 'note', title: messages.setUp.notice } as const] : []),
  ];
  return { view, unfinishedItems, notices };
}

export function ClerkNotices(props: Props) {
  const [{ notices }, { show }] = [useNotices(props), useNavigation()];
  const open = () => (notices.every(({ id }) => id === 'backup') ? notices[0]?.action?.run() : show({ showsMessages: true }));
  return <HeaderNotices notices={notices} onOpenMessages={open} />;
}

/**
 * Whether a delayed action opens the Messages dialog: it has finished, and the clerk has not cancelled it. At the gate a scan does not,
 * because a dialog blocks scanning. The Gate screen lists it instead.
 */
function opensMessages({ command: { op }, state, response }: ActionView, isAtGate: boolean): boolean {
  if (ACTION_STATES[state].isOpen || response === null || (isAtGate && op === 'admit')) return false;
  return response.ok || response.reason !== (op === 'buy' ? 'cancelled' : 'withdrawn');
}

/** Shows the Messages dialog when the clerk asks for it, or a delayed action has finished. */
export function Messages(props: Props) {
  const [{ show }, page, isRequested] = [useNavigation(), usePage(), usePlace((place) => place.showsMessages)];
  const [seenIds, setSeenIds] = useState<readonly string[]>([]);
  const finishedIds = useUnfinishedActions().flatMap((action) => (opensMessages(action, page === 'gate') ? action.command.requestId : []));
  const close = () => {
    show({ showsMessages: false });
    setSeenIds(finishedIds);
  };
  return (isRequested || finishedIds.some((id) => !seenIds.includes(id))) && <OpenMessages {...props} onClose={close} />;
}

function OpenMessages({ onClose, ...props }: Props & { readonly onClose: () => void }) {
  const { notices, ...rest } = useNotices(props);
  const listed = notices.filter(({ id }) => id !== 'open-sales');
  return <MessagesDialog {...rest} notices={listed} onPrint={useNavigation().onPrint} onClose={onClose} />;
}
