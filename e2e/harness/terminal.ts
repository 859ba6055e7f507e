import { stripVTControlCharacters } from 'node:util';
import { expect } from 'vitest';
import { type Command, ROOT, TestProcess } from './process';

const SHELL_PROMPT = '$ ';
const PROMPT_PATTERN = /^(\$|kiosk \d+>) $/;

export function isNews(line: string): boolean {
  return line.startsWith('* ');
}

export function splitNews(lines: readonly string[]): readonly string[] {
  return lines.filter(isNews).flatMap((line) => line.slice(2).split('; '));
}

/** An interactive shell in a pseudo-terminal, in the checkout. It needs `script` from util-linux. */
export class Terminal {
  private readonly process: TestProcess;

  /** @param wrapper a command prefix, for example to enter a namespace */
  constructor(wrapper: Command, env: NodeJS.ProcessEnv) {
    const shell = `cd '${ROOT}'; stty cols 200; PS1='${SHELL_PROMPT}' exec bash --norc --noediting`;
    const options = { input: null, env: { ...process.env, TERM: 'xterm', SHELL: '/bin/sh', ...env } };
    this.process = new TestProcess([...wrapper, 'script', '--quiet', '--flush', '--command', shell, '/dev/null'], options);
  }

  /** What has been shown so far, without the news, which may come at any time. */
  get lines(): readonly string[] {
    return this.allLines.filter((line) => !isNews(line));
  }

  /** What a kiosk's own prompt has told of the other kiosks, one piece at a time, such as "kiosk 3 has gone". */
  get news(): readonly string[] {
    return splitNews(this.allLines);
  }

  /** Of a line that was drawn again, only the last version counts. */
  private get allLines(): readonly string[] {
    // biome-ignore lint/suspicious/noControlCharactersInRegex: a carriage return, or the control sequence for the first column
    return this.process.stdout.split(/\r*\n/).map((line) => stripVTControlCharacters(line.split(/\r|\x1b\[1G/).at(-1)!));
  }

  /**
   * Types a line at the prompt, or a control key, and resolves with the lines that are shown before the next prompt.
   * @param then what to type once the command has shown a line, if it does not end by itself
   */
  async enter(keys: string, then?: string): Promise<readonly string[]> {
    const type = (text: string) => this.process.write(/^\p{Cc}$/u.test(text) ? text : `${text}\r`);
    await expect.poll(() => this.lines.at(-1)).toMatch(PROMPT_PATTERN);
    const { length } = this.lines;
    type(keys);
    if (then !== undefined) {
      await expect.poll(() => this.lines.length).toBeGreaterThan(length + 1);
      type(then);
    }
    await expect.poll(() => this.lines.slice(length).join('\n').split('\n').at(-1), { message: keys }).toMatch(PROMPT_PATTERN);
    return this.lines.slice(length, -1);
  }

  /** Types the beginning of a line. */
  type(text: string): void {
    this.process.write(text);
  }

  /** Closes the terminal, which hangs up everything that runs in it. */
  async close(): Promise<void> {
    await this.process.end();
  }
}
