import { ChevronDown, type LucideIcon } from 'lucide-react';
import { type ComponentProps, type MouseEvent, type ReactNode, useId, useSyncExternalStore } from 'react';
import { HidesLabels } from './fields';

interface PageProps extends Omit<ComponentProps<'div'>, 'title'> {
  readonly title: string;
  /** What narrows the page's content, such as a search box. It follows the title. */
  readonly filters?: ReactNode;
  /** The page's buttons, on the right. The main action comes last. */
  readonly actions?: ReactNode;
}

/** A screen: its title, its actions on the right, and its content. It scrolls, unless a child with the class `page-fill` does. */
export function Page({ title, filters, actions, className = '', children, ...props }: PageProps) {
  return (
    <div className={`page ${className}`} {...props}>
      <div className="page-head">
        <h2>{title}</h2>
        <HidesLabels.Provider value>
          {filters && <div className="page-filters cluster">{filters}</div>}
          {actions && <div className="page-actions cluster">{actions}</div>}
        </HidesLabels.Provider>
      </div>
      {children}
    </div>
  );
}

/** A part of a page with a heading. `note` is a count or a total, at the end of the heading. */
export function Section({ title, note, children }: { title: ReactNode; note?: ReactNode; children: ReactNode }) {
  const id = useId();
  return (
    <section className="stack" aria-labelledby={id}>
      <h3 className="section-head">
        <span id={id}>{title}</span> {note && <span className="quiet">{note}</span>}
      </h3>
      {children}
    </section>
  );
}

/** Folds away what is rarely needed. `summary` says in one line what is inside. */
export function Fold({ title, summary, children, ...props }: ComponentProps<'details'> & { title: string; summary?: string }) {
  return (
    // The browser can't point at an invalid field that is folded away.
    <details className="fold" onInvalidCapture={({ currentTarget }) => currentTarget.setAttribute('open', '')} {...props}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: a summary is a button */}
      <summary className="control flex-row" onClick={showContent}>
        <span className="row-text">
          <strong>{title}</strong>
          {summary && <span>{summary}</span>}
        </span>
        <ChevronDown className="chevron" />
      </summary>
      <div className="stack-wide">{children}</div>
    </details>
  );
}

/** A fold at the end of a form would otherwise open out of sight. */
function showContent({ currentTarget }: MouseEvent): void {
  requestAnimationFrame(() => currentTarget.closest('details[open]')?.scrollIntoView({ block: 'nearest' }));
}

/** Says why there is nothing to show. `children` is the button for the next step, if this clerk can take one. */
export function EmptyState({ title, hint, children }: { title: string; hint: string; children?: ReactNode }) {
  return (
    <div className="empty">
      <h3>{title}</h3>
      <p>{hint}</p>
      {children}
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
  /** The message, which fills the line. Any children follow it. */
  readonly text?: string;
}

/** Shows the progress or outcome of an action. Screen readers announce it, and do so immediately if the tone is `bad`. */
export function StatusLine({ tone, icon: Icon, text, children, ...props }: StatusLineProps) {
  return (
    <div className={tone ? `job job-${tone}` : 'job'} role={tone === 'bad' ? 'alert' : 'status'} {...props}>
      {Icon && <Icon />}
      {text !== undefined && <span>{text}</span>}
      {children}
    </div>
  );
}

function watchWindowSize(onChange: () => void): () => void {
  addEventListener('resize', onChange);
  return () => removeEventListener('resize', onChange);
}

/** Returns what `measure` says, and asks it again whenever the window is resized. */
export function useWindowSize<T>(measure: () => T): T {
  return useSyncExternalStore(watchWindowSize, measure);
}
