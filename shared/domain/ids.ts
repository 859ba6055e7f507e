import { z } from 'zod';
import { REQUEST_ID_PATTERN } from '../constants';

export const CLERK_LENGTH_MAX = 64;
export const SHIFT_NUMBER_MAX = 0xffff_ffff;

export const requestIdSchema = z.string().regex(REQUEST_ID_PATTERN, 'must be 1 to 64 of A-Z a-z 0-9 . _ : -');
export type RequestId = string;

/** Who issued a command: a clerk's id, `operator` for the command-line client, or `kiosk` for an automatic command. */
export const clerkSchema = z.string().min(1).max(CLERK_LENGTH_MAX);

/** The id of a sale, such as 12.1: the log slot of its `buy` command, and the command's position in that slot's batch. */
export const saleIdSchema = z.string().regex(/^[1-9]\d{0,15}\.[1-9]\d{0,15}$/, 'must be a sale as it was answered, for example 12.1');

/** Shifts are numbered from 1, in the order of the log. */
export const shiftNumberSchema = z.int().min(1).max(SHIFT_NUMBER_MAX);

/**
 * A random number that is stored in a `buy` command and embedded in the codes of its tickets. A thief who steals a kiosk gets the key that
 * signs codes, but not the secrets of later sales, and so can't forge tickets for those sales.
 */
export const saleSecretSchema = z.int().min(1).max(0xffff_ffff);

/** The id of a reserve: the log slot of its `lend` command, and the command's position in that slot's batch. */
export const reserveIdSchema = z.string().regex(/^[1-9]\d{0,15}\.[1-9]\d{0,2}$/, 'must be a reserve as status lists it, for example 12.1');
