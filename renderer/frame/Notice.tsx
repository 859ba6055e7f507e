import { Hourglass, LoaderCircle, OctagonAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { capitalize } from '../ui/format';

const ICONS = { problem: OctagonAlert, waiting: Hourglass, loading: LoaderCircle } as const;

interface NoticeProps {
  readonly kind: keyof typeof ICONS;
  readonly title: string;
  readonly text?: string | null;
  readonly children?: ReactNode;
}

/** Fills the page if there is nothing else to show. */
export function Notice({ kind, title, text = null, children }: NoticeProps) {
  const Icon = ICONS[kind];
  return (
    <main className={`notice notice-${kind}`}>
      <Icon aria-hidden="true" className="notice-icon" />
      <div role={kind === 'problem' ? 'alert' : 'status'}>
        <h1>{title}</h1>
        <p>{text === null ? null : capitalize(text)}</p>
      </div>
      {children}
    </main>
  );
}
