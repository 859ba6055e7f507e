import { z } from 'zod';
import { COMMANDS, changesState } from '../commands';

const [firstSchema, ...otherSchemas] = COMMANDS.map((definition) => definition.requestSchema);
export const requestSchema = z.discriminatedUnion('op', [firstSchema!, ...otherSchemas]);
/** A request from a clerk or the operator, made in the window, in its console or with the command-line client. */
export type Request = z.infer<typeof requestSchema>;
export type Operation = Request['op'];

/** A request that changes the state of the site. Its id is optional, but its response always has one. */
export type MutatingRequest = Extract<Request, { id?: unknown }>;

/** A request from the renderer. If it changes state, it must have an id, so that it takes effect only once even if it is resent. */
export type PageRequest = Exclude<Request, MutatingRequest> | (MutatingRequest & { readonly id: string });

export function isMutating(request: Request): request is MutatingRequest {
  return changesState(request.op);
}

export function getRequestId(request: Request): string | undefined {
  return isMutating(request) ? request.id : undefined;
}
