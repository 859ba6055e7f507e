import { createInterface } from 'node:readline';
import { print } from '../../main/app/cli/command';
import type { Client } from '../../main/io/client/client';
import { KIOSKS, type Story } from './story';

const INTRODUCTION = `
The site is yours now. Try buy 2, show, change leader 4, or exit, which kills a kiosk; help lists all commands. Besides those:

  kiosk 3   goes to the prompt of kiosk 3
  start 3   starts kiosk 3 again
  quit      stops all kiosks and deletes the site, and so do Ctrl-C and Ctrl-D
`;

/** Runs the commands that the user types at a terminal, at any kiosk of the story's site, until the user quits. */
export async function runPrompt(story: Story): Promise<void> {
  print(INTRODUCTION);
  const lines = createInterface({ input: process.stdin, output: process.stdout });
  let kiosk = 1;
  let isOpen = true;
  let running: { readonly client: Client; readonly watching: AbortController } | null = null;
  const abandon = () => {
    running?.watching.abort();
    void running?.client.close();
  };
  const showPrompt = () => {
    lines.setPrompt(`kiosk ${kiosk}> `);
    if (isOpen) lines.prompt();
  };
  lines.on('SIGINT', () => (running === null ? lines.close() : abandon()));
  lines.on('close', () => {
    isOpen = false;
    print('');
    abandon();
  });
  showPrompt();
  for await (const line of lines) {
    const [command, ...words] = line.trim().split(/\s+/);
    if (command?.toLowerCase() === 'quit' || !isOpen) break;
    if (command === 'kiosk' || command === 'start') {
      const target = KIOSKS.find((id) => String(id) === words.join(' '));
      if (target === undefined) print(`${command} takes one number from 1 to ${KIOSKS.length}`);
      else if (command === 'kiosk') kiosk = target;
      else if (story.process(target).hasEnded) await story.switchOn(target).catch((error: Error) => print(error.message));
      else print(`kiosk ${target} is running already`);
    } else {
      running = { client: story.createClient(kiosk, process.stdout), watching: new AbortController() };
      await running.client.run(1, line, running.watching.signal);
      await running.client.close();
      if (running.client.exitStatus === 0 && ['exit', 'stop'].includes(line.trim())) await story.process(kiosk).ended;
      if (line.trim() === 'help') print(INTRODUCTION.split('\n').slice(2).join('\n'));
      running = null;
    }
    showPrompt();
  }
  lines.close();
}
