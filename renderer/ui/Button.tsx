import type { LucideIcon } from 'lucide-react';
import type { ComponentProps } from 'react';

interface ButtonProps extends ComponentProps<'button'> {
  readonly kind?: 'primary' | 'danger' | 'quiet' | undefined;
  /** An icon to show before the label. It is decorative, so screen readers skip it. */
  readonly icon?: LucideIcon | undefined;
}

/** The standard button. Unlike a plain `<button>`, it does not submit a form unless it has `type="submit"`. */
export function Button({ kind, icon: Icon, className, children, ...props }: ButtonProps) {
  return (
    <button type="button" className={['button', kind && `button-${kind}`, className].filter(Boolean).join(' ')} {...props}>
      {Icon && <Icon />}
      {children}
    </button>
  );
}

/** A button that shows only an icon. Its label is its tooltip, and screen readers read it. */
export function IconButton({ icon: Icon, label, kind, ...props }: Omit<ButtonProps, 'icon'> & { icon: LucideIcon; label: string }) {
  return (
    <button type="button" className={kind ? `icon-button button-${kind}` : 'icon-button'} aria-label={label} title={label} {...props}>
      <Icon />
    </button>
  );
}

/** A large button that stays highlighted while it is selected. */
export function ToggleButton({ pressed, className = '', ...props }: ComponentProps<'button'> & { pressed: boolean }) {
  return <button type="button" className={`choice ${className}`} aria-pressed={pressed} {...props} />;
}
