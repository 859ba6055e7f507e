/** Finds the texts that tell a user to type something, by reading the product's sources. */

import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parseAst } from 'vite';
import { COMMAND_NAMES } from '../../shared/api/commandLine';
import { PARSEABLE_COMMANDS } from '../../shared/terminal/keywords';
import { withSlashes } from '../../shared/testing/platform';

const ROOT = path.resolve(import.meta.dirname, '../..');
/** The English catalogue, the client, and whatever words a response for it. */
const FOLDERS = [
  'shared/i18n/en',
  'shared/api',
  'shared/commands',
  'shared/terminal',
  'shared/readiness',
  'main/io/client',
  'main/service',
  'main/app/routes',
  'main/maintenance/operator/doctor',
];
/** Stands for a value in a text. */
export const VALUE = '…';

export interface Advice {
  readonly file: string;
  readonly text: string;
  /** Whether it answers a line that can't be parsed. */
  readonly isUsage: boolean;
}

const USAGES = PARSEABLE_COMMANDS.flatMap(({ help = [] }) => help.map(({ usage }) => usage));
/** The commands of two words, such as `event cancel`. */
const PAIRS = USAGES.flatMap((usage) => {
  const [, op, kinds = ''] = /^(\S+) \[?([a-z|-]+)/.exec(usage) ?? [];
  return kinds.split('|').flatMap((kind) => (/^[a-z]/.test(kind) ? `${op} ${kind}` : []));
});
const [ANY_COMMAND, ANY_PAIR] = [COMMAND_NAMES, PAIRS].map((names) => `(?:${names.join('|')})(?![\\w-])`);
/** Most commands are ordinary words too. One counts if a word before it, or what follows it, shows that it is to be typed. */
const NAMES_COMMAND = new RegExp(
  [
    `(?:^|[\\s(])--[a-z]`,
    `(?:type|enter there|start it(?: with)?): ${VALUE}`,
    `(?:: |\\b(?:with|use|Use|see|try|run|type|or) )${ANY_PAIR}`,
    `(?:: |\\b(?:use|Use|see|try|run|type) )${ANY_COMMAND}(?!,| (?:edited|after|the|an?|it|its|them|that|this|is|was|has)\\b| ${VALUE},)`,
    `\\bwith (?:status|show)\\b|\\b(?:status|show|lists|shifts|refunds) (?:lists|shows|names|has)\\b|"${ANY_COMMAND}"|\\badd_kiosk\\b`,
  ].join('|'),
);

/** What is read of a node of the syntax tree. */
interface Node {
  readonly type: string;
  readonly value?: unknown;
  readonly quasis?: readonly { readonly value: { readonly cooked: string } }[];
  readonly key?: Named;
  readonly id?: Named;
  readonly callee?: Named;
}
type Named = { readonly name?: string } | null;

/** Returns every text that names a command or an option, except those of `help`. */
export function findAdvice(): Advice[] {
  return FOLDERS.flatMap((folder) =>
    readdirSync(path.join(ROOT, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts') && !/\.test\.ts$|testing|fixtures/.test(name))
      .flatMap((name) => {
        const source = readFileSync(path.join(ROOT, folder, name), 'utf8');
        return findAdviceIn(source).map((advice) => ({ file: `${folder}/${withSlashes(name)}`, ...advice }));
      }),
  );
}

export function findAdviceIn(source: string): Omit<Advice, 'file'>[] {
  const visit = (node: Node, isUsage: boolean): Omit<Advice, 'file'>[] => {
    if (node.key?.name === 'help' || /HELP|^USAGE/.test(node.id?.name ?? '')) return [];
    const text = node.quasis?.map(({ value }) => value.cooked).join(VALUE) ?? node.value;
    const isText = typeof text === 'string' && text.includes(' ') && NAMES_COMMAND.test(text);
    const isInUsage =
      isUsage || /^(ParseError$|parse|require|reject|describeUnknown|suggest)/.test(node.callee?.name ?? node.id?.name ?? '');
    const children = Object.values(node).flatMap((child) => (typeof child === 'object' && child !== null ? child : []));
    return [...(isText ? [{ text: flatten(text), isUsage }] : []), ...children.flatMap((child) => (child ? visit(child, isInUsage) : []))];
  };
  return visit(parseAst(source, { lang: 'ts' }), false);
}

/** Puts a text on one line. */
export function flatten(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}

/** Reports whether the output of a command has a text, with any values. */
export function isIn({ text }: Pick<Advice, 'text'>, output: string): boolean {
  const parts = text.split(VALUE).map((part) => part.trim().replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  return new RegExp(parts.join('.*')).test(flatten(output));
}

/** What a user would type for the placeholders of a usage message. */
const SAMPLES: readonly (readonly [RegExp, string])[] = [
  [/ ?\[.*?\]|(?<=>)…+$/g, ''],
  [/…$/g, 'word --name word'],
  [/(?<=--number )N|(?<=--swipe )TEXT/g, '40718260'],
  [/<(sale|hold)>/g, '12-1'],
  [/<host:port>/g, 'gate1:7401'],
  [/<full path.*>/g, '/media/stick'],
  [/<(kiosk_id|money)>|\bN\b/g, '2'],
  [/<\w+>|\b(TEXT|NAME)\b/g, 'word'],
];

/**
 * Returns the lines that a usage message gives. Each has its variants, for an `a|b` or a value that stands for a kind of its command. The
 * imports of files are left out, because the client parses them by itself.
 */
export function listUsageExamples({ text }: Pick<Advice, 'text'>): string[][] {
  const pattern = new RegExp(
    `(?:: |example:? |^use )(${ANY_COMMAND}(?! import| takes| stands)[^;]*?)(?=;|, (?:for|the|or)\\b|, \\w+,|$)`,
    'g',
  );
  return [...text.matchAll(pattern)].map(([, example]) => {
    const line = SAMPLES.reduce((filled, [placeholder, sample]) => filled.replace(placeholder, sample), example!);
    const [op] = line.split(' ');
    const [choice] = /\S+\|\S+|…/.exec(line) ?? [];
    if (choice === undefined) return [line];
    const kinds = choice === VALUE ? PAIRS.flatMap((pair) => (pair.startsWith(`${op} `) ? pair.split(' ')[1]! : [])) : choice.split('|');
    return kinds.map((kind) => line.replace(choice, kind));
  });
}
