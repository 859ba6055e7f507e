import { Delete, type LucideIcon } from 'lucide-react';
import { messages } from '../messages';

const DIGITS = [1, 2, 3, 4, 5, 6, 7, 8, 9] as const;

interface KeypadProps {
  readonly onDigit: (digit: number) => void;
  readonly onErase: () => void;
  /** The key to the left of 0. It shows its icon, or else its label, which is as large as a digit if it is a character to type. */
  readonly corner?: { readonly label: string; readonly icon?: LucideIcon; readonly isCharacter?: boolean; readonly onPress: () => void };
}

/** An on-screen numeric keypad. A real keyboard types into the field directly. */
export function Keypad({ onDigit, onErase, corner }: KeypadProps) {
  return (
    <div className="keys keys-pad">
      {DIGITS.map((digit) => (
        <button key={digit} type="button" className="key" onClick={() => onDigit(digit)}>
          {digit}
        </button>
      ))}
      {corner === undefined ? (
        <span />
      ) : (
        <button
          type="button"
          className={corner.isCharacter ? 'key' : 'key key-quiet'}
          aria-label={corner.icon && corner.label}
          onClick={corner.onPress}
        >
          {corner.icon ? <corner.icon /> : corner.label}
        </button>
      )}
      <button type="button" className="key" onClick={() => onDigit(0)}>
        0
      </button>
      <button type="button" className="key key-quiet" aria-label={messages.keypad.erase} onClick={onErase}>
        <Delete />
      </button>
    </div>
  );
}
