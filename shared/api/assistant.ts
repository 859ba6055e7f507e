import { z } from 'zod';
import type { KioskId } from '../ballot';
import type { PrinterView } from './printing';
import { settingsSchema } from './settings';

/** The maximum length of a provisioning file, in characters. It is twice the size of the largest site file. */
export const PROVISIONING_MAX_LENGTH = 4 * 1024 * 1024;

/** The options that are chosen when a kiosk is first started. */
export const installChoicesSchema = z.strictObject({
  /** If true, the window is full screen, the system's shortcuts are blocked, and quitting requires a manager's PIN. */
  kioskMode: z.boolean(),
  printsAtOnce: z.boolean(),
  startAtLogin: z.boolean(),
  language: settingsSchema.shape.language,
  /** The name of the printer, or null for "PDF to a folder". */
  printer: z.string().max(200).nullable(),
});

/** A provisioning file and the kiosk that it is for. */
export interface ProvisioningFileInfo {
  readonly site: string;
  readonly kiosk: KioskId;
  readonly name: string;
  readonly text: string;
}

export interface AssistantState {
  /** The site that this program was packaged for, or null if it can be installed at any site. */
  readonly site: {
    readonly id: string;
    readonly place: string;
    readonly kiosks: readonly { readonly id: KioskId; readonly name: string }[];
  } | null;
  /** The provisioning files found on connected USB sticks. */
  readonly found: readonly ProvisioningFileInfo[];
  readonly printers: readonly PrinterView[];
}

/** Describes the kiosk that a provisioning file is for, after the file has been decrypted with its code. */
export interface DecryptedFileInfo extends Omit<ProvisioningFileInfo, 'text'> {
  readonly place: string;
}
