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
import { messages } from '../messages';
import { useEffect } from '../ui/effects';
import type { Screen } from './screens';

const ICONS: Readonly<Record<Screen, ReactNode>> = {
  sell: <Ticket aria-hidden="true" />,
  holds: <Bookmark aria-hidden="true" />,
  sales: <ReceiptText aria-hidden="true" />,
  printing: <Printer aria-hidden="true" />,
  gate: <ScanLine aria-hidden="true" />,
  shift: <Banknote aria-hidden="true" />,
  reports: <ChartColumn aria-hidden="true" />,
  events: <CalendarDays aria-hidden="true" />,
  clerks: <Users aria-hidden="true" />,
  kiosks: <Network aria-hidden="true" />,
  log: <ScrollText aria-hidden="true" />,
  console: <Terminal aria-hidden="true" />,
};

interface RailProps {
  readonly kiosk: number;
  readonly screens: readonly Screen[];
  readonly screen: Screen | undefined;
  readonly onScreen: (screen: Screen) => void;
  readonly children: ReactNode;
}

export function NavRail({ kiosk, screens, screen, onScreen, children }: RailProps) {
  const tabs = useRef<HTMLElement>(null);
  // In a short window the list scrolls, so keep the current tab visible.
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll whenever the screen changes
  useEffect(() => {
    tabs.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [screen]);
  return (
    <div className="rail flex-column">
      {/* The kiosk's number, styled like a player's shirt number. */}
      <span className="rail-number numeric" aria-hidden="true">
        {kiosk}
      </span>
      <nav ref={tabs} className="tabs flex-column scroll" aria-label={messages.nav.label}>
        {screens.map((name) => (
          <button
            key={name}
            type="button"
            className="tab flex-column"
            aria-current={name === screen ? 'page' : undefined}
            onClick={() => onScreen(name)}
          >
            {ICONS[name]}
            <span>{messages.nav[name]}</span>
          </button>
        ))}
      </nav>
      {children}
    </div>
  );
}
