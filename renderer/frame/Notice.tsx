import { Hourglass, LoaderCircle, OctagonAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { Component } from 'react';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorCode } from '../ui/errors';
import { capitalize } from '../ui/format';

const ICONS = { problem: OctagonAlert, waiting: Hourglass, loading: LoaderCircle } as const;

interface NoticeProps {
  readonly kind: keyof typeof ICONS;
  readonly title: string;
  readonly text?: string | null;
  readonly children?: ReactNode;
}

/** A full-page message, shown while the kiosk is loading or when the normal screens can't be shown. */
export function FullPageNotice({ kind, title, text = null, children }: NoticeProps) {
  const Icon = ICONS[kind];
  return (
    <main className={`notice flex-column notice-${kind}`}>
      <Icon className="notice-icon" />
      <div role={kind === 'problem' ? 'alert' : 'status'}>
        <h1>{title}</h1>
        <p>{text === null ? null : capitalize(text)}</p>
      </div>
      {children}
    </main>
  );
}

/** An error boundary that offers to reload the page. Reloading is safe, because a sale in progress is resumed afterwards. */
export class CrashScreen extends Component<{ readonly children: ReactNode }, { readonly crashed: boolean }> {
  override state = { crashed: false };

  static getDerivedStateFromError(): { readonly crashed: boolean } {
    return { crashed: true };
  }

  override render(): ReactNode {
    if (!this.state.crashed) return this.props.children;
    return (
      <FullPageNotice kind="problem" title={messages.state.crashed}>
        <ErrorCode code="page_crashed" />
        <Button kind="primary" onClick={() => window.location.reload()}>
          {messages.state.reload}
        </Button>
      </FullPageNotice>
    );
  }
}
