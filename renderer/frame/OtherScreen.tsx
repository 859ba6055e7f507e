import { type ComponentProps, lazy } from 'react';
import type { PrintQueueView } from '../../shared/api/printing';
import type { KioskView } from '../../shared/api/service';
import type { TraceTopic } from '../../shared/commands/trace';
import { ClerksScreen } from '../clerks/ClerksScreen';
import type { ConsoleState } from '../console/useConsole';
import { EventsScreen } from '../events/EventsScreen';
import { PackagesScreen } from '../events/PackagesScreen';
import { GateScreen } from '../gate/GateScreen';
import { HoldsScreen } from '../holds/HoldsScreen';
import type { Flow } from '../kiosks/flows/flow';
import { KiosksScreen } from '../kiosks/KiosksScreen';
import type { KioskActivity } from '../kiosks/useKioskActivity';
import type { ChangeController } from '../kiosks/useMembershipChange';
import { ListsScreen } from '../lists/ListsScreen';
import { LogScreen } from '../log/LogScreen';
import type { Freshness } from '../log/useFreshness';
import type { UnfinishedItems } from '../open-sales/useUnfinishedItems';
import { PrintingScreen } from '../printing/PrintingScreen';
import { ProtocolScreen } from '../protocol/ProtocolScreen';
import { ReadyScreen } from '../ready/ReadyScreen';
import { ReportsScreen } from '../reports/ReportsScreen';
import { SalesScreen } from '../sales/SalesScreen';
import { ShiftScreen } from '../shift/ShiftScreen';
import type { Page } from './screens';

/** The console is loaded lazily, because it pulls in the schemas of all commands. */
const ConsoleScreen = lazy(async () => ({ default: (await import('../console/ConsoleScreen')).ConsoleScreen }));

interface OtherScreenProps {
  readonly screen: Exclude<Page, 'sell'>;
  readonly onNavigate: (screen: Page) => void;
  readonly view: KioskView;
  readonly freshness: Freshness | null;
  readonly queue: PrintQueueView | null;
  readonly unfinishedItems: UnfinishedItems;
  readonly change: ChangeController;
  readonly activity: readonly KioskActivity[];
  readonly consoleState: ConsoleState;
  /** What the Protocol screen opens on, as `onTrace` has set it. */
  readonly traceTopic: TraceTopic | null;
  readonly onTrace: (topic: TraceTopic) => void;
  readonly onFlowChange: (flow: Flow) => void;
  readonly onPrint: (sale: string) => void;
  readonly onSell: ComponentProps<typeof HoldsScreen>['onSell'];
}

export function OtherScreen(props: OtherScreenProps) {
  const { screen, onNavigate, view, freshness, queue, unfinishedItems, change, activity, consoleState, onPrint, onSell, onFlowChange } =
    props;
  switch (screen) {
    case 'ready':
      return <ReadyScreen view={view} onBack={() => onNavigate('kiosks')} onPrinters={() => onNavigate('printing')} />;
    case 'holds':
      return <HoldsScreen view={view} onSell={onSell} />;
    case 'sales':
      return <SalesScreen view={view} onPrint={onPrint} onSell={() => onNavigate('sell')} />;
    case 'printing':
      return queue === null ? null : (
        <PrintingScreen
          view={view}
          queue={queue}
          unprinted={unfinishedItems.unprinted}
          remoteSales={unfinishedItems.remoteSales}
          onPrint={onPrint}
        />
      );
    case 'gate':
      return <GateScreen view={view} />;
    case 'shift':
      return <ShiftScreen view={view} />;
    case 'reports':
      return <ReportsScreen view={view} />;
    case 'events':
      return <EventsScreen view={view} onNavigate={onNavigate} />;
    case 'packages':
      return <PackagesScreen view={view} onBack={() => onNavigate('events')} />;
    case 'lists':
      return <ListsScreen view={view} onBack={() => onNavigate('events')} />;
    case 'clerks':
      return <ClerksScreen view={view} />;
    case 'kiosks':
      return (
        <KiosksScreen view={view} change={change} activity={activity} onFlowChange={onFlowChange} onReady={() => onNavigate('ready')} />
      );
    case 'log':
      return <LogScreen view={view} freshness={freshness} onPrint={onPrint} onTrace={props.onTrace} />;
    case 'protocol':
      return <ProtocolScreen view={view} topic={props.traceTopic} />;
    case 'console':
      return <ConsoleScreen log={consoleState} view={view} />;
  }
}
