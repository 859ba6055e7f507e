import type { ChosenPrinter } from '../../shared/api/printing';
import type { KioskId } from '../../shared/ballot';
import type { Message } from '../log/messages';

export interface ChosenPrintersDeps {
  readonly self: KioskId;
  readonly linked: () => readonly KioskId[];
  readonly send: (to: KioskId, message: Message) => void;
  readonly onChange: () => void;
}

/** The printer of each kiosk and its state. Each kiosk sends its own when a link opens and when it changes. */
export class ChosenPrinters {
  private readonly printers = new Map<KioskId, ChosenPrinter>();

  constructor(private readonly deps: ChosenPrintersDeps) {}

  get(kiosk: KioskId): ChosenPrinter | null {
    return this.printers.get(kiosk) ?? null;
  }

  /** Records this kiosk's printer, and sends it to all linked kiosks if it has changed. */
  announce(printer: ChosenPrinter): void {
    if (!this.update(this.deps.self, printer)) return;
    for (const kiosk of this.deps.linked()) this.deps.send(kiosk, { t: 'printer', ...printer });
  }

  onConnected(kiosk: KioskId): void {
    const ownPrinter = this.get(this.deps.self);
    if (ownPrinter !== null) this.deps.send(kiosk, { t: 'printer', ...ownPrinter });
  }

  onDisconnected(kiosk: KioskId): void {
    this.printers.delete(kiosk);
  }

  /** Handles a `printer` message. Returns false for any other message. */
  onMessage(from: KioskId, message: Message): boolean {
    if (message.t !== 'printer') return false;
    this.update(from, { label: message.label, state: message.state });
    return true;
  }

  private update(kiosk: KioskId, printer: ChosenPrinter): boolean {
    const previous = this.get(kiosk);
    if (previous?.label === printer.label && previous.state === printer.state) return false;
    this.printers.set(kiosk, printer);
    this.deps.onChange();
    return true;
  }
}
