import { findClosestName } from '../../shared/terminal/typedText';

const MASK = '••••';
/** Whatever follows `--pin`, and any other number that is long enough to be a PIN. */
const POSSIBLE_PIN = /(?<=pin[\s="']*)\d+( \d+)*|\d{4,}/gi;

/**
 * Hides the PINs of a typed line in `text`. A line with a mistake has a PIN too, so every line counts that looks like a `clerk` command,
 * mentions a PIN, or is only a number.
 */
export function hidePins(line: string, text = line): string {
  const [command = ''] = line.trim().split(/\W/);
  const mayHavePin = findClosestName(command, ['clerk']) !== null || /\bpin(?![a-z])|^\s*\d+\s*$/i.test(line);
  const pins = (mayHavePin && line.match(POSSIBLE_PIN)) || [];
  return pins.reduce((hidden, pin) => hidden.replace(new RegExp(`(?<!\\d)${pin}(?!\\d)`, 'g'), MASK), text);
}
