// This file defines no Zod schemas, so that the renderer can import it without loading Zod.

import type { RollPaper } from '../domain/sales/paper';

const DEFAULT_PORT = 9100;
const USB_DEVICE = /^\/dev\/usb\/lp\d{1,3}$/;
const NETWORK_ADDRESS = /^(?:([a-z0-9](?:[a-z0-9.-]{0,251}[a-z0-9])?)|\[([0-9a-f:]{2,45})\])(?::([1-9]\d{0,4}))?$/i;
const IPV4_ADDRESS = /^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(?!$)|$)){4}$/;

/** The prefix of every receipt printer's name. It can't clash with a system printer, because CUPS does not allow # in printer names. */
export const RECEIPT_PRINTER_PREFIX = 'escpos#';
export const PRINTER_LABEL_MAX = 40;
export const USB_IDENTITY_LENGTH_MAX = 400;

/**
 * The ways in which a receipt printer can acknowledge that it has printed a page.
 * - id: it echoes the page's id (ESC/POS command `GS ( H`).
 * - status: it answers a status request that is queued behind the page (`GS r`).
 * - none: it does not acknowledge pages.
 */
export const ACK_KINDS = ['id', 'status', 'none'] as const;
export type AckKind = (typeof ACK_KINDS)[number];

/** A printer that is plugged in by USB. */
export interface UsbPrinter {
  /** Its device, such as `/dev/usb/lp0`. It may be another one each time that the printer is switched on. */
  readonly address: string;
  /** The name that it reports. */
  readonly label: string;
  /** Its maker, model and serial number. Printers of one model that have no serial number have the same. */
  readonly identity: string;
}

/** The settings that a manager enters when adding or editing a receipt printer. */
export interface ReceiptPrinterForm {
  readonly label: string;
  /** A USB device or a network address, as accepted by `parsePrinterAddress`. */
  readonly address: string;
  /** The identity of a USB printer. If it is absent, it is learned from the device at `address`. */
  readonly identity?: string | undefined;
  readonly paper: RollPaper;
  readonly hasDrawer: boolean;
}

export interface ReceiptPrinterSettings extends ReceiptPrinterForm {
  /** The printer's id. It begins with `RECEIPT_PRINTER_PREFIX`. */
  readonly name: string;
  /**
   * How the printer acknowledged the test page. `none` means that a person has confirmed it instead. It is null, and the printer is not
   * used, until a test page for this address and paper is confirmed.
   */
  readonly proof: AckKind | null;
  /** Whether the printer answers status requests. If so, a missing answer means that the printer is unreachable. */
  readonly reportsStatus: boolean;
  /** Set if another USB printer had the same identity when a person last chose this one. */
  readonly hasTwin?: true | undefined;
}

export type PrinterAddress = { readonly device: string } | { readonly host: string; readonly port: number };

/**
 * Parses a USB device path such as `/dev/usb/lp0`, or a network address such as `192.168.1.50`, `printer.local:9101` or `[fd00::50]`.
 * Returns null for anything else, including the path of any other file.
 */
export function parsePrinterAddress(address: string): PrinterAddress | null {
  if (USB_DEVICE.test(address)) return { device: address };
  const [, name, ipv6, port = DEFAULT_PORT] = NETWORK_ADDRESS.exec(address) ?? [];
  const host = name ?? ipv6;
  // Reject incomplete IPv4 addresses, because the resolver would silently expand a typo such as 192.168.1 to 192.168.0.1.
  if (host === undefined || Number(port) > 65_535 || (/^[\d.]+$/.test(host) && !IPV4_ADDRESS.test(host))) return null;
  return { host, port: Number(port) };
}

export function isUsbAddress(address: string): boolean {
  return address.startsWith('/dev/');
}

export function isReceiptPrinter(name: string | null): boolean {
  return name?.startsWith(RECEIPT_PRINTER_PREFIX) === true;
}
