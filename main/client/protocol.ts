import { z } from 'zod';
import { requestSchema } from '../../shared/api/requests';
import type { ProgressResponse, Response } from '../../shared/api/responses';

/** Longest request on the local socket, in bytes. */
export const REQUEST_LINE_MAX = 64 * 1024;

/** One line from a client to its kiosk. The response has the same `seq`. */
export const endpointRequestSchema = z.strictObject({ seq: z.int().min(0), request: requestSchema });
export type EndpointRequest = z.infer<typeof endpointRequestSchema>;

/** One line from a kiosk to its client. Progress lines may precede the response. `currency` applies to all amounts. */
export type EndpointReply =
  | { readonly seq: number; readonly currency: string; readonly answer: Response }
  | { readonly seq: number; readonly progress: ProgressResponse };
