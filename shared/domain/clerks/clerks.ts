import { z } from 'zod';
import { PERMISSIONS } from '../../constants';
import { nameIdSchema } from '../site/site';
import { pinHashSchema } from './pinHash';

/** The clerk name for the user of the command-line client. This user owns the process, may do anything, and needs no PIN or shift. */
export const OPERATOR = 'operator';

/** Reports whether a clerk's sales and refunds go through a shift's drawer. The operator is not at the counter, unless it opened the shift. */
export function usesDrawer(clerk: string, shift: { readonly clerk: string }): boolean {
  return clerk !== OPERATOR || shift.clerk === OPERATOR;
}

/** The maximum number of clerks at a site, including former clerks. */
export const MAX_CLERKS = 1_000;

export const pinSchema = z.string().regex(/^\d{4,12}$/, 'must be 4 to 12 digits');
export const clerkNameSchema = z.string().trim().min(1).max(60);
export const permissionsSchema = z.array(z.enum(PERMISSIONS)).max(PERMISSIONS.length);
export const clerkIdSchema = nameIdSchema.refine((id) => id !== OPERATOR, `${OPERATOR} is whoever owns the kiosk's process, and no clerk`);

export type PinHash = z.infer<typeof pinHashSchema>;

/** A clerk in the replicated state. */
export const clerkRecordSchema = z.strictObject({
  id: nameIdSchema,
  name: clerkNameSchema,
  permissions: permissionsSchema.readonly(),
  /** False for a former clerk, who can't sign in. The record is kept because old sales still refer to it. */
  active: z.boolean(),
  pin: pinHashSchema,
});
export type Clerk = Readonly<z.infer<typeof clerkRecordSchema>>;

export type ClerkView = Omit<Clerk, 'pin'>;
