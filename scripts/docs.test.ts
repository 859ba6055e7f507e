/** The manual must agree with the program, and lead somewhere with every link. */

import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { withSlashes } from '../shared/testing/platform';
import { ROOT } from './setup/paths.mjs';

const list = (...globs: string[]) => globSync(globs, { cwd: ROOT }).map(withSlashes);
const read = (file: string) => readFileSync(path.join(ROOT, file), 'utf8').replaceAll('\r\n', '\n');
const findAll = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found]) => found!);

const PAGES = list('*.md', '{docs,main}/**/*.md');
const SOURCES = list('{main,shared,renderer,preload,e2e,scripts}/**/*.{ts,tsx,mjs,txt}', '.github/**/*.yml', '.ci/*');
const sourceTexts = new Map(SOURCES.map((file) => [file, read(file)]));

/** These pages are for programmers, so their italics are terms, and their quotations are titles. */
const TECHNICAL = /\/(above-paxos|architecture|client|glossary|performance|protocol|reserves|security|testing|tickets)\.md$/;

/** The labels of other programs: pretix, Windows and macOS. */
const FOREIGN = /^(valid check-in codes|order data|more info|run anyway|applications|system settings|privacy & security|open anyway)$/;

const withoutCode = (page: string) => page.replace(/^```.*?^```/gms, '').replace(/(?<=\n\n)( {4}.*\n)+|`[^`]*`/g, '');
const listHeadings = (page: string) => findAll(read(page).replace(/^```.*?^```/gms, ''), /^#+ (.*)/gm);

/** Follows GitHub's rule. */
const toAnchor = (heading: string) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

function listLinks(page: string) {
  return findAll(withoutCode(read(page)), /\]\((?!https?:)([^)]+)\)/g).map((link) => {
    const [file, anchor] = link.split('#');
    return { page, anchor, target: file ? path.posix.join(path.posix.dirname(page), file) : page };
  });
}

/** Ignores what the program changes as it shows a text, and the line breaks of a page. */
const normalize = (text: string) => text.toLowerCase().replaceAll('’', "'").replace(/\s+/g, ' ');

it('every link leads to a file, and to a heading in it', () => {
  const links = PAGES.flatMap(listLinks);
  const broken = links.filter(
    ({ target, anchor }) => !existsSync(path.join(ROOT, target)) || (anchor && !listHeadings(target).map(toAnchor).includes(anchor)),
  );
  expect(links.length).toBeGreaterThan(300);
  expect(broken).toEqual([]);
});

it('the README leads to every page, and a page shows every picture', () => {
  const listUnlinked = (glob: string, pages: string[]) => {
    const targets = pages.flatMap(listLinks).map(({ target }) => target);
    return list(glob).filter((file) => !targets.includes(file));
  };
  expect(listUnlinked('docs/*.md', ['README.md'])).toEqual([]);
  expect(listUnlinked('docs/pictures/*', PAGES)).toEqual([]);
});

it('every page and section that the code names exists', () => {
  const pattern = /(?:"([^"\n]+)" in )?\b(docs\/[\w/-]+\.md|CONTRIBUTING\.md)/g;
  const named = [...sourceTexts].flatMap(([file, text]) => [...text.matchAll(pattern)].map(([, title, page]) => ({ file, title, page })));
  expect(named.length).toBeGreaterThan(20);
  expect(named.filter(({ title, page }) => !PAGES.includes(page!) || (title && !listHeadings(page!).includes(title)))).toEqual([]);
});

it("the users' pages quote messages and buttons as the program has them", () => {
  const isProduct = (file: string) => /^(shared|main)\/.*(?<!\.test)\.ts$/.test(file);
  const programText = normalize([...sourceTexts].flatMap(([file, text]) => (isProduct(file) ? text : [])).join('\n'));
  const quoted = list('docs/*.md')
    .filter((page) => !TECHNICAL.test(page))
    .flatMap((page) => {
      const text = normalize(withoutCode(read(page))).replaceAll('**', '');
      // Placeholders for names and numbers are not compared.
      return [...findAll(text, /"([^"]+)"/g), ...findAll(text, /\*([^*]+)\*/g)]
        .flatMap((quotation) => quotation.split(/\.\.\.|\d+/))
        .map((part) => ({ page, part: part.trim() }));
    });
  expect(quoted.length).toBeGreaterThan(300);
  expect(quoted.filter(({ part }) => !programText.includes(part) && !FOREIGN.test(part))).toEqual([]);
});

it('the test that CONTRIBUTING.md shows is a real one', () => {
  const examples = findAll(read('CONTRIBUTING.md'), /^```ts\n(test\(.*?)^```/gms);
  expect(examples).toHaveLength(1);
  expect(read('e2e/selling.spec.ts')).toContain(examples[0]);
});
