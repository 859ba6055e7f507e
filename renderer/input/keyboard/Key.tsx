import type { ReactNode } from 'react';

interface KeyProps {
  readonly name: string;
  readonly icon?: ReactNode;
  /** Whether a toggle key, such as Shift, is active. */
  readonly pressed?: boolean;
  readonly wide?: boolean;
  readonly onPress: () => void;
}

/** A key of the on-screen keyboard. It shows `icon` if there is one, and otherwise `name`. */
export function Key({ name, icon, pressed, wide, onPress }: KeyProps) {
  return (
    <button type="button" tabIndex={-1} aria-label={name} aria-pressed={pressed} data-wide={wide} onClick={onPress}>
      {icon ?? name}
    </button>
  );
}
