/** Adds what the page needs of Chromium and happy-dom lacks. There is no layout: every element has the size 0. */

/** The sounds that have been played in this test, each as its notes in Hz. */
const sounds: number[][] = [];

/** Returns the sounds since the last call, named by what a clerk hears: rising notes are good, and falling ones a refusal. */
export function takeSounds(): ('good' | 'refused' | 'wrongTicket')[] {
  return sounds.splice(0).map((notes) => {
    if (notes.length > 2) return 'wrongTicket';
    return notes[0]! < notes[1]! ? 'good' : 'refused';
  });
}

class FakeAudioContext {
  readonly currentTime = 0;
  resume() {}
}

class FakeAudioNode {
  readonly gain = { setTargetAtTime() {} };
  constructor(
    _context: FakeAudioContext,
    private readonly options: { frequency: number },
  ) {}
  connect = (next: FakeAudioNode) => next;
  start(time: number) {
    if (time === 0) sounds.push([]);
    sounds.at(-1)!.push(this.options.frequency);
  }
  stop() {}
}

const globals = {
  AudioContext: FakeAudioContext,
  OscillatorNode: FakeAudioNode,
  GainNode: FakeAudioNode,
  // The page is never idle, so it preloads nothing.
  requestIdleCallback: () => 0,
  cancelIdleCallback() {},
  // From version 25 on, Node has storages of its own, which hide those of happy-dom.
  localStorage: new Storage(),
  sessionStorage: new Storage(),
};
for (const [name, value] of Object.entries(globals)) Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });

Object.assign(document, { fonts: { load: async () => [], ready: Promise.resolve() } });
Object.assign(HTMLElement.prototype, { togglePopover() {}, showPopover() {}, hidePopover() {} });

/** The open dialogs from the bottom to the top, each with the element that had the focus before. */
const modals = new Map<HTMLDialogElement, Element | null>();

/** Returns what the clerk can reach: the dialog on top, or else the whole page. */
export function front(): HTMLElement {
  return [...modals.keys()].at(-1) ?? document.body;
}

HTMLDialogElement.prototype.showModal = function () {
  modals.set(this, document.activeElement);
  this.open = true;
  this.querySelector<HTMLElement>(':is(input, select, textarea, button, [tabindex]):not([disabled])')?.focus();
};

HTMLDialogElement.prototype.close = function () {
  if (!this.open) return;
  const focused = modals.get(this);
  modals.delete(this);
  this.open = false;
  if (focused instanceof HTMLElement) focused.focus();
  queueMicrotask(() => this.dispatchEvent(new Event('close')));
};

window.addEventListener('keydown', (event) => {
  const dialog = front();
  // Later listeners may still prevent this.
  if (event.key === 'Escape' && dialog instanceof HTMLDialogElement) queueMicrotask(() => event.defaultPrevented || dialog.close());
});
