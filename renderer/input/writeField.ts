/** Sets a field's value through the native setter and fires input events, because React ignores a plain assignment. */
export function writeField(element: Element, value: string): void {
  Object.getOwnPropertyDescriptor(Object.getPrototypeOf(element), 'value')?.set?.call(element, value);
  for (const name of ['input', 'change']) element.dispatchEvent(new InputEvent(name, { bubbles: true, data: value }));
}
