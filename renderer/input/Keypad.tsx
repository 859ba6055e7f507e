import { Delete } from 'lucide-react';
import { messages } from '../messages';

const DIGITS = [1, 2, 3, 4, 5, 6, 7, 8, 9] as const;

interface KeypadProps {
  readonly onDigit: (digit: number) => void;
  readonly onErase: () => void;
  /** An optional extra key in the bottom left corner, next to 0. */
  readonly cornerKey?: {
    readonly label: string;
    /** True if the key types a character, such as a decimal point. The key is then styled like a digit. */
    readonly isCharacter?: boolean;
    readonly onPress: () => void;
  };
}

/** An on-screen numeric keypad. It does not handle a physical keyboard, whose input goes directly to the focused field. */
export function Keypad({ onDigit, onErase, cornerKey }: KeypadProps) {
  const renderDigit = (digit: number) => (
    <button key={digit} type="button" className="key" onClick={() => onDigit(digit)}>
      {digit}
    </button>
  );
  return (
    <div className="keys keys-pad">
      {DIGITS.map(renderDigit)}
      {cornerKey === undefined ? (
        <span />
      ) : (
        <button type="button" className={cornerKey.isCharacter ? 'key' : 'key key-quiet'} onClick={cornerKey.onPress}>
          {cornerKey.label}
        </button>
      )}
      {renderDigit(0)}
      <button type="button" className="key key-quiet" aria-label={messages.keypad.erase} onClick={onErase}>
        <Delete />
      </button>
    </div>
  );
}
