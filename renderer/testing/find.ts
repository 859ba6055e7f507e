import { front } from './browser';

/** Queries within the dialog on top, or else the page. They are far quicker than `getByRole`, which computes every element's style. */

/** Returns an element's text, with a space between its children. */
export function textOf(node: Node = front()): string {
  const join = (part: Node): string => (part instanceof Element ? ` ${[...part.childNodes].map(join).join('')} ` : part.textContent!);
  return join(node).replace(/\s+/g, ' ').trim();
}

function isShown(element: Element | null): boolean {
  if (element === null) return true;
  return !element.hasAttribute('hidden') && !element.getAttribute('style')?.includes('display: none') && isShown(element.parentElement);
}

export function findAll(selector: string, root: Element = front()): HTMLElement[] {
  return [...root.querySelectorAll<HTMLElement>(selector)].filter(isShown);
}

export function texts(selector: string, root?: Element): string[] {
  return findAll(selector, root).map(textOf);
}

/** Returns the one button, label or summary that has this `aria-label` or, without one, this text. */
export function control(name: string | RegExp, root?: Element): HTMLElement {
  const nameOf = (element: Element) => element.getAttribute('aria-label') ?? textOf(element);
  const all = findAll('button, label, summary', root);
  const found = all.filter((element) => (typeof name === 'string' ? nameOf(element) === name : name.test(nameOf(element))));
  if (found.length !== 1) throw new Error(`${found.length} controls are named ${name}, among: ${all.map(nameOf).join(' | ')}`);
  return found[0]!;
}

export function isDisabled(name: string | RegExp): boolean {
  return control(name).matches(':disabled');
}
