// This file has no schemas, so that the page can load it.

import type { Roll } from '../domain/paper';

const DEFAULT_PORT = 9100;
const USB_DEVICE = /^\/dev\/usb\/lp\d{1,3}$/;
const NETWORK_ADDRESS = /^(?:([a-z0-9](?:[a-z0-9.-]{0,251}[a-z0-9])?)|\[([0-9a-f:]{2,45})\])(?::([1-9]\d{0,4}))?$/i;
const IPV4_ADDRESS = /^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(?!$)|$)){4}$/;

/** The name of every receipt printer begins with this. CUPS does not allow a # in the names of its own printers. */
export const RECEIPT_PRINTER_PREFIX = 'escpos#';
export const PRINTER_LABEL_MAX = 40;

/** How a printer confirms a page: by echoing its id (GS ( H), by answering a status request queued after it (GS r), or not at all. */
export const PROOFS = ['id', 'status', 'none'] as const;
export type Proof = (typeof PROOFS)[number];

/** What a manager enters about a receipt printer. */
export interface ReceiptPrinterForm {
  readonly label: string;
  /** A USB device or a network address, as accepted by `parsePrinterAddress`. */
  readonly address: string;
  readonly paper: Roll;
  readonly hasDrawer: boolean;
}

export interface ReceiptPrinterSettings extends ReceiptPrinterForm {
  /** The printer's id. It begins with `RECEIPT_PRINTER_PREFIX`. */
  readonly name: string;
  /** The proof that the printer gave for the test page, or null if the printer has not been tested at this address. */
  readonly proof: Proof | null;
  /** Whether the printer answers requests for its status. If it does, silence means that it can't be reached. */
  readonly reportsStatus: boolean;
}

export type PrinterAddress = { readonly device: string } | { readonly host: string; readonly port: number };

/** Parses `/dev/usb/lp0`, `192.168.1.50`, `printer.local:9101` or `[fd00::50]`. Returns null for anything else, such as another file. */
export function parsePrinterAddress(address: string): PrinterAddress | null {
  if (USB_DEVICE.test(address)) return { device: address };
  const [, name, ipv6, port = DEFAULT_PORT] = NETWORK_ADDRESS.exec(address) ?? [];
  const host = name ?? ipv6;
  // The system would read a mistyped address, such as 192.168.1, as a different one.
  if (host === undefined || Number(port) > 65_535 || (/^[\d.]+$/.test(host) && !IPV4_ADDRESS.test(host))) return null;
  return { host, port: Number(port) };
}

export function isReceiptPrinter(name: string | null): boolean {
  return name?.startsWith(RECEIPT_PRINTER_PREFIX) === true;
}
