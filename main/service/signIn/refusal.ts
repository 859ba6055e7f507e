import type { Request } from '../../../shared/api/requests';
import { type Refusal, refusalFactory } from '../../../shared/api/responses';
import type { MessageFields } from '../../../shared/i18n/messages';

/** Returns the refusal of a request that is not authorized. */
export function refusal(request: Request, reason: Refusal['reason'], { message, said }: MessageFields): Refusal {
  return refusalFactory(request.op, 'id' in request ? request.id : undefined)(reason, { message, said });
}
