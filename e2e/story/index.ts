import { mkdtempSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { FAILURE_STATUS, print, printError } from '../../main/app/cli/command';
import { runPrompt } from './prompt';
import { Story } from './story';

/** The program behind `npm start -- --headless`. It exits with status 0 only if the story was played to its end and the logs agree. */

function createStory(): Story {
  try {
    return new Story(mkdtempSync(path.resolve(os.tmpdir(), 'qk-story-')));
  } catch (error) {
    printError(`The story needs a temporary folder; set TMPDIR to one that you can write to. ${(error as Error).message}`);
    process.exit(FAILURE_STATUS);
  }
}

const story = createStory();
let ending: Promise<never> | null = null;

/** Stops the kiosks, deletes their site, and exits. Only the first call counts. */
function end(status: number): Promise<never> {
  ending ??= story.remove().then(() => {
    print('The kiosks have stopped, and their site is deleted.');
    process.exit(status);
  });
  return ending;
}

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => void end(128 + os.constants.signals[signal]));
// The reader has gone, as in `npm start | head`.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => void end(FAILURE_STATUS));

async function main(): Promise<void> {
  await story.play();
  if (process.stdin.isTTY && process.stdout.isTTY) await runPrompt(story);
}

function fail(error: Error): void {
  if (ending === null) printError(`The story has failed: ${error.message}\n${story.describeProcesses()}`);
  void end(FAILURE_STATUS);
}

process.on('uncaughtException', fail);
main().then(() => end(0), fail);
