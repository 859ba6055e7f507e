/** Changes a field as if somebody had typed: React ignores a value that is only assigned. */
export function writeField(element: Element, value: string): void {
  Object.getOwnPropertyDescriptor(Object.getPrototypeOf(element), 'value')?.set?.call(element, value);
  for (const name of ['input', 'change']) element.dispatchEvent(new InputEvent(name, { bubbles: true, data: value }));
}
