import { splitCommand } from '../../../shared/terminal/keywords';
import { SerialQueue } from '../../lib/serialQueue';

/** The commands that somebody at a terminal types because an earlier one is taking too long. */
const URGENT_COMMANDS = ['exit', 'cancel'];

/**
 * Returns a function that runs each line of input when it is its turn. People expect their commands to run in order. A program that reads
 * JSON matches the responses by their line numbers, so its commands run concurrently.
 */
export function createLineScheduler({ json, isTerminal }: { readonly json: boolean; readonly isTerminal: boolean }) {
  const queue = new SerialQueue();
  return (text: string, run: () => Promise<void>): Promise<void> => {
    const words = splitCommand(text);
    if (json || (isTerminal && URGENT_COMMANDS.includes(words[0]!))) return run();
    // A command that watches never ends, so it waits for its turn without holding up the next.
    return words.includes('--watch') ? queue.run(async () => {}).then(run) : queue.run(run);
  };
}
