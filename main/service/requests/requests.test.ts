import { expect, it } from 'vitest';
import type { Request } from '../../../shared/api/requests';
import type { ClerkSession } from '../signIn/session';
import type { HandlerDeps } from './handler';
import { Requests } from './requests';

it.each(['attendance', 'import', 'list', 'list-preview', 'refunds', 'shifts', 'show', 'trace'])(
  '`%s` is dropped if its client leaves before its turn',
  async (op) => {
    // Any work would throw, because this kiosk has no parts.
    const requests = new Requests({ outbox: { on: () => {} } } as unknown as HandlerDeps, {} as ClerkSession);
    let hasLeft = false;
    const waitForTurn = async () => {
      hasLeft = await Promise.resolve(true);
    };
    const request = { op, ...(op === 'show' && { confirm: false }) } as Request;
    const response = await requests.handle(request, { kind: 'operator', caller: { hasLeft: () => hasLeft, waitForTurn } });
    expect(response).toMatchObject({ ok: false, reason: 'unreachable' });
  },
);
