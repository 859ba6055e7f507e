import {
  Banknote,
  Bookmark,
  CalendarDays,
  ChartColumn,
  Network,
  Printer,
  ReceiptText,
  ScanLine,
  ScrollText,
  Terminal,
  Ticket,
  Users,
} from 'lucide-react';
import { type ReactNode, useRef } from 'react';
import { useEffect } from '../common/effects';
import { messages } from '../messages';
import type { Screen } from './screens';

const ICONS: Readonly<Record<Screen, typeof Ticket>> = {
  sell: Ticket,
  holds: Bookmark,
  sales: ReceiptText,
  printing: Printer,
  gate: ScanLine,
  shift: Banknote,
  reports: ChartColumn,
  events: CalendarDays,
  clerks: Users,
  kiosks: Network,
  log: ScrollText,
  console: Terminal,
};

interface RailProps {
  readonly kiosk: number;
  readonly screens: readonly Screen[];
  readonly screen: Screen | undefined;
  readonly onScreen: (screen: Screen) => void;
  /** Below the screens. */
  readonly children: ReactNode;
}

/** Buttons for all screens. */
export function Rail({ kiosk, screens, screen, onScreen, children }: RailProps) {
  const tabs = useRef<HTMLElement>(null);
  // On low screens the list scrolls: keep the current screen visible.
  // biome-ignore lint/correctness/useExhaustiveDependencies: another screen is another tab
  useEffect(() => {
    tabs.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [screen]);
  return (
    <div className="rail">
      {/* The kiosk's number on a shirt. */}
      <span className="rail-number" aria-hidden="true">
        {kiosk}
      </span>
      <nav ref={tabs} className="tabs" aria-label={messages.nav.label}>
        {screens.map((name) => {
          const Icon = ICONS[name];
          return (
            <button
              key={name}
              type="button"
              className="tab"
              aria-current={name === screen ? 'page' : undefined}
              onClick={() => onScreen(name)}
            >
              <Icon aria-hidden="true" />
              <span>{messages.nav[name]}</span>
            </button>
          );
        })}
      </nav>
      {children}
    </div>
  );
}
