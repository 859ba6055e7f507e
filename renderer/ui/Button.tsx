import type { LucideIcon } from 'lucide-react';
import type { ComponentProps } from 'react';

interface ButtonProps extends ComponentProps<'button'> {
  readonly kind?: 'primary' | 'danger' | 'quiet' | undefined;
  /** Shown before the label, and hidden from screen readers. */
  readonly icon?: LucideIcon | undefined;
}

/** The standard button. Unlike a plain `<button>`, it submits a form only if its `type` says so. */
export function Button({ kind, icon: Icon, className, children, ...props }: ButtonProps) {
  return (
    <button type="button" className={['button', kind && `button-${kind}`, className].filter(Boolean).join(' ')} {...props}>
      {Icon && <Icon aria-hidden="true" />}
      {children}
    </button>
  );
}
