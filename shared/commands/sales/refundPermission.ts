import type { ClerkContext, RequiredPermission } from '../definition';

interface Refund {
  readonly sale: string;
  readonly tickets?: Parameters<ClerkContext['hasPastTicket']>[1];
  readonly manager?: boolean | undefined;
  readonly undo?: boolean | undefined;
}

/**
 * Returns the permission that a refund needs, where `clerks` is a manager's. `main/service/signIn/refundPermissions.ts` supplies the facts,
 * and also asks for a manager while the time is in doubt.
 */
export function findRefundPermission({ manager, undo, sale, tickets }: Refund, { hasPastTicket }: ClerkContext): RequiredPermission {
  if (manager === true) return 'clerks';
  if (undo === true) return 'sell';
  // Tickets of a past game need a manager. Nobody would miss the unused ones, so a clerk could turn them into cash.
  return hasPastTicket(sale, tickets) ? 'clerks' : 'void';
}
