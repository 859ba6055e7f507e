import { z } from 'zod';
import type { KioskId } from '../ballot';
import type { PrinterView } from './printing';
import { settingsSchema } from './settings';

/** The longest provisioning file, in characters: twice the size of the largest site file. */
export const PROVISIONING_MAX_LENGTH = 4 * 1024 * 1024;

/** The options that are chosen when a kiosk is first started. */
export const installChoicesSchema = z.strictObject({
  /** Runs in full screen with the system's shortcuts blocked. Leaving requires a manager's PIN. */
  kioskMode: z.boolean(),
  printsAtOnce: z.boolean(),
  startAtLogin: z.boolean(),
  language: settingsSchema.shape.language,
  /** The name of the printer, or null for "PDF to a folder". */
  printer: z.string().max(200).nullable(),
});

/** A provisioning file and the kiosk that it is for. */
export interface FoundFile {
  readonly site: string;
  readonly kiosk: KioskId;
  readonly name: string;
  readonly text: string;
}

export interface AssistantState {
  /** The site that this program was packaged for; null for any. */
  readonly site: {
    readonly id: string;
    readonly place: string;
    readonly kiosks: readonly { readonly id: KioskId; readonly name: string }[];
  } | null;
  /** Files on connected USB sticks. */
  readonly found: readonly FoundFile[];
  readonly printers: readonly PrinterView[];
}

/** The kiosk that a provisioning file is for, once the file has been opened with its code. */
export interface OpenedFile extends Omit<FoundFile, 'text'> {
  readonly place: string;
}
