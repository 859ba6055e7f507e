import { findClosestName } from './typedText';

/** Each command, with the words that people try in its place. They are only suggested, and never run. */
export const SYNONYMS: Readonly<Record<string, readonly string[]>> = {
  buy: ['sell', 'purchase', 'order', 'book', 'ticket', 'tickets'],
  show: ['log', 'logs', 'history', 'state', 'ls', 'dump', 'view', 'events', 'sales'],
  status: ['info', 'members', 'kiosks', 'peers', 'nodes', 'who', 'whoami', 'health'],
  add_kiosk: ['add', 'join', 'grow', 'promote'],
  'change remove': ['remove', 'rm', 'delete', 'del', 'drop', 'kick', 'evict', 'demote'],
  'change leader': ['leader', 'lead', 'elect', 'transfer', 'handover'],
  'change address': ['address', 'move'],
  exit: ['kill', 'crash', 'die', 'fail'],
  stop: ['shutdown', 'halt', 'poweroff'],
  unplug: ['partition', 'split', 'isolate', 'disconnect', 'cut', 'offline', 'block', 'unlink'],
  plug: ['heal', 'connect', 'reconnect', 'replug', 'plugin', 'online', 'unblock', 'link'],
  void: ['refund', 'return', 'undo'],
  admit: ['scan', 'checkin'],
  reprint: ['print'],
  help: ['?', 'h', 'man', 'usage', 'commands'],
};

const START_ADVICE = 'start a kiosk in a terminal of its own; add_kiosk makes it a member';
const START_OVER_ADVICE =
  'stop this kiosk, and start it as before, adding --join ADDRESS --code-file FILE --start-over; start the demo with --reset instead (in a checkout: npm start -- --reset)';
/** Somebody who only wants to leave must know that `exit` kills the kiosk. */
const LEAVE_ADVICE = 'exit kills this kiosk, stop shuts it down cleanly; in a separate client, Ctrl-D leaves it running';

/** The words for which no single command is right. */
const ADVICE: ReadonlyMap<string, string> = new Map([
  ...['quit', 'q', ':q', 'bye', 'leave', 'logout', 'close', 'end'].map((word) => [word, LEAVE_ADVICE] as const),
  ...['start', 'restart', 'run'].map((word) => [word, START_ADVICE] as const),
]);

const KIOSK_NOUN = /^(kiosk|node|member|voter|peer|server)s?$/i;

const COMMAND_BY_SYNONYM: ReadonlyMap<string, string> = new Map(
  Object.entries(SYNONYMS).flatMap(([command, words]) => words.map((word) => [word, command] as const)),
);

/**
 * Says what to type instead of a word that is no command. Returns null if nothing is near it.
 * @param rest the words after it
 * @param prefix what has to be typed before the command that is suggested
 */
export function suggestCommand(typed: string, rest: readonly string[], commands: readonly string[], prefix = ''): string | null {
  if (/^start[-_ ]?over\b/i.test([typed, ...rest].join(' '))) return START_OVER_ADVICE;
  const known = [...commands, ...COMMAND_BY_SYNONYM.keys(), ...ADVICE.keys()];
  // In `remove_kiosk`, `change-leader` or `killNode`, one part says what is meant.
  const parts = typed.split(/[-_]+|(?<=[a-z])(?=[A-Z])|(?<=[a-z])(?=kiosk|\d)/).filter((part) => part !== '' && part !== 'change');
  const candidates = [typed, ...parts].map((word) => word.toLowerCase());
  const [word] = candidates.flatMap((text) => (known.includes(text) ? text : (findClosestName(text, commands) ?? findNear(text, known))));
  if (word === undefined) return null;
  const command = COMMAND_BY_SYNONYM.get(word) ?? word;
  const words = [...parts, ...rest];
  const kiosk = words.find((text) => /^\d{1,3}$/.test(text));
  // `delete sale 5` must not lead to the removal of kiosk 5, nor `kill 3` to the end of this kiosk.
  const namesOtherThing = words.filter((text) => /^\p{L}/u.test(text) && !KIOSK_NOUN.test(text)).length > 1;
  if (command === 'change remove' && namesOtherThing) return null;
  if (kiosk !== undefined && (command === 'exit' || command === 'stop')) return `type ${command} at the prompt of kiosk ${kiosk}`;
  const argument = kiosk !== undefined && command.startsWith('change ') ? ` ${kiosk}` : '';
  return ADVICE.get(word) ?? `did you mean ${prefix}${command}${argument}?`;
}

/** Nearly any short word is one typo away from a short synonym, so those count only if they are exact. */
function findNear(text: string, known: readonly string[]): string | readonly [] {
  const longWords = known.filter(({ length }) => length > 3);
  return findClosestName(text, longWords) ?? [];
}
