import type { LucideIcon } from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';

export function PageHeader({ title, children }: { title: string; children: ReactNode }) {
  return (
    <div className="page-head">
      <h2>{title}</h2>
      <div className="page-actions cluster">{children}</div>
    </div>
  );
}

export function EmptyState({ title, hint }: { title: string; hint: string }) {
  return (
    <div className="empty">
      <h3>{title}</h3>
      <p>{hint}</p>
    </div>
  );
}

/** A section that scrolls. It can take the focus, so that it can be scrolled with the keyboard. */
export function ScrollRegion(props: ComponentProps<'section'>) {
  // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by the keyboard
  return <section tabIndex={0} {...props} />;
}

interface StatusLineProps extends ComponentProps<'div'> {
  readonly tone?: 'good' | 'bad' | 'waits' | undefined;
  readonly icon?: LucideIcon;
}

/** Shows the progress or outcome of an action. Screen readers announce it, and do so immediately if the tone is `bad`. */
export function StatusLine({ tone, icon: Icon, children, ...props }: StatusLineProps) {
  return (
    <div className={tone ? `job job-${tone}` : 'job'} role={tone === 'bad' ? 'alert' : 'status'} {...props}>
      {Icon && <Icon />}
      {children}
    </div>
  );
}
