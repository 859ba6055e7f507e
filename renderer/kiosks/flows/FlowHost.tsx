import type { KioskSummary, KioskView } from '../../../shared/api/service';
import { isKnown, isMember, isOnline } from '../../../shared/readiness/members';
import { useRoute, useWholeView } from '../../api/queries';
import { ManagerPinGuard } from '../../features/actions/ApprovalDialog';
import { useAction } from '../../features/actions/useAction';
import { messages } from '../../messages';
import { List, ListRow } from '../../ui/List';
import { BackupsDialog } from '../BackupsDialog';
import { type ChangeController, findBlockedReason } from '../useMembershipChange';
import { AddFlow, ReplaceFlow } from './AddFlow';
import { AddressFlow } from './AddressFlow';
import { EnterFolderFlow } from './EnterFolderFlow';
import { FlowContext, FlowDialog, type FlowScreen, useFlow } from './FlowDialog';
import { describeFailureRisk, describeKiosk, type Flow } from './flow';
import { RecoverFlow } from './RecoverFlow';
import { RestoreFlow, StartOverFlow } from './RestartFlows';
import { RetireFlow } from './RetireFlow';
import { StolenFlow } from './StolenFlow';
import { FinishUpdateFlow, RestartFlow } from './UpdateFlows';
import { VenueFlow } from './VenueFlow';
import { WithheldFlow } from './WithheldFlow';
import { WriteOffFlow } from './WriteOffFlow';

type PinProtectedFlow = Exclude<Flow, { kind: 'backups' }>;

interface FlowHostProps {
  readonly flow: Flow;
  /** Runs the changes that need no guidance. The Kiosks screen shows their progress. */
  readonly change: ChangeController;
  readonly onFlowChange: (flow: Flow | null) => void;
  readonly onNavigate: (screen: FlowScreen) => void;
}

/** Asks for a manager's PIN, and then shows a flow. */
export function FlowHost({ flow, change, onFlowChange, onNavigate: showScreen }: FlowHostProps) {
  const view = useWholeView();
  const action = useAction();
  // Don't ask for the PIN here. The Backups dialog prompts for it only in the steps that need it.
  if (flow.kind === 'backups') return <BackupsDialog view={view} onClose={() => onFlowChange(null)} />;
  const title = getFlowTitle(flow, view);
  const onNavigate = (screen: FlowScreen) => {
    onFlowChange(null);
    showScreen(screen);
  };
  return (
    <ManagerPinGuard title={title} skipsPin={flow.kind === 'menu'} onClose={() => onFlowChange(null)}>
      {(approval) => (
        <FlowContext.Provider value={{ view, title, approval, action, onFlowChange, onNavigate }}>
          <CurrentFlow key={JSON.stringify(flow)} flow={flow} change={change} />
        </FlowContext.Provider>
      )}
    </ManagerPinGuard>
  );
}

function CurrentFlow({ flow, change }: { flow: PinProtectedFlow } & Pick<FlowHostProps, 'change'>) {
  const { view } = useFlow();
  switch (flow.kind) {
    case 'add':
      return <AddFlow />;
    case 'recover':
      return <RecoverFlow />;
    case 'restore':
      return <RestoreFlow />;
    case 'startOver':
      return <StartOverFlow />;
    case 'venue':
      return <VenueFlow />;
    case 'restart':
      return <RestartFlow />;
    case 'finishUpdate':
      return <FinishUpdateFlow />;
    case 'writeOff':
      return <WriteOffFlow id={flow.reserve} />;
    case 'withheld':
      return <WithheldFlow id={flow.id} />;
    case 'enterFolder':
      return <EnterFolderFlow folder={flow.folder} />;
    case 'stolen':
      return <StolenFlow id={flow.kiosk} />;
    case 'address':
      return <AddressFlow kiosk={findKiosk(view, flow.kiosk)} />;
    case 'replace':
      return <ReplaceFlow kiosk={findKiosk(view, flow.kiosk)} />;
    case 'retire':
      return <RetireFlow kiosk={findKiosk(view, flow.kiosk)} isStolen={flow.isStolen ?? false} />;
    case 'menu':
      return <FlowMenu kiosk={findKiosk(view, flow.kiosk)} change={change} />;
  }
}

/** Lists what can be done with a kiosk, each with a short description. */
function FlowMenu({ kiosk, change }: { kiosk: KioskSummary } & Pick<FlowHostProps, 'change'>) {
  const { view, onFlowChange } = useFlow();
  const isInstalled = useRoute('machine').data?.isInstalled === true;
  const { id, isSelf, stolen } = kiosk;
  const belongs = isKnown(kiosk) && view.role !== 'removed';
  const mayLead = kiosk.membership === 'member' && isOnline(kiosk) && !kiosk.isLeader && view.connection === 'selling';
  const blockedReason = findBlockedReason(view, change);
  const renderChange = (kind: 'leader' | 'remove', title: string, hint: string) => {
    const start = () => {
      onFlowChange(null);
      void change.run({ op: 'change', change: kind, kiosk: id });
    };
    return <ListRow title={title} detail={blockedReason ?? hint} disabled={blockedReason !== null} onOpen={start} />;
  };
  const takeVoteHint = [messages.kiosks.takeVoteHint, describeFailureRisk(view.memberCount - 1)].filter(Boolean).join(' ');
  const choices = [
    ['replace', belongs],
    ['retire', belongs || (kiosk.key === 'left_behind' && view.role !== 'removed')],
    ['stolen', !isSelf],
    ['address', belongs && !isSelf && isMember(kiosk) && !stolen],
    ['startOver', isSelf && isInstalled],
    ['restore', isSelf && isInstalled && view.connection !== 'selling'],
  ] as const;
  return (
    <FlowDialog isDone>
      <List>
        {choices
          .filter(([, applies]) => applies)
          .map(([kind]) => (
            <ListRow
              key={kind}
              title={messages.flows[kind].open}
              detail={messages.flows[kind].hint}
              onOpen={() => onFlowChange({ kind, kiosk: id })}
            />
          ))}
        {mayLead && renderChange('leader', messages.kiosks.makeLeader, messages.kiosks.makeLeaderHint)}
        {belongs && isMember(kiosk) && view.memberCount > 1 && renderChange('remove', messages.kiosks.takeVote, takeVoteHint)}
      </List>
    </FlowDialog>
  );
}

function getFlowTitle(flow: PinProtectedFlow, view: KioskView): string {
  switch (flow.kind) {
    case 'add':
    case 'recover':
    case 'restore':
    case 'venue':
    case 'writeOff':
      return messages.flows[flow.kind].title;
    case 'startOver':
    case 'restart':
    case 'finishUpdate':
      return messages.flows[flow.kind].open;
    case 'withheld':
      return messages.withheld.section;
    case 'enterFolder':
      return messages.withheld.folder.open;
    case 'menu':
      return describeKiosk(findKiosk(view, flow.kiosk));
    default:
      return messages.flows[flow.kind].title(flow.kiosk);
  }
}

/** Returns the kiosk with this id. It is always found, because a running kiosk never removes an entry from `view.kiosks`. */
function findKiosk({ kiosks }: KioskView, id: number): KioskSummary {
  return kiosks.find((kiosk) => kiosk.id === id)!;
}
