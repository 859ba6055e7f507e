import { refusalFactory } from '../../../../shared/api/responses';
import { DEFAULT_DEPOSIT_LIMIT } from '../../../../shared/commands/money/deposits';
import { messageFields } from '../../../../shared/i18n/messages';
import { getVenueSettings } from '../../status/status';
import type { Handler } from '../handler';
import { resolveDay } from './deposit';

export const bank: Handler<'bank'> = {
  async build({ op, action }, base, deps) {
    if (action.kind === 'take-back') return { op, ...base, action };
    if (action.kind === 'earlier') {
      const end = action.day === null ? 0 : resolveDay(action.day, base.at, getVenueSettings(deps).timeZone).to;
      // A day that has not ended would pass over the money that is still taken without a drawer on it.
      return { op, ...base, action: { ...action, until: Math.max(0, Math.min(end, base.at)) } };
    }
    const covers = await deps.reports.deposits.findCoveredSlot(action.added !== undefined);
    return { op, ...base, action: { ...action, ...(covers !== undefined && { covers }) } };
  },
};

export const deposits: Handler<'deposits'> = {
  isLong: true,
  async answer({ op, deposit: number }, { reports, engine }) {
    const head = { ok: true, op, ...(!engine.isOnline && ({ isCutOff: true } as const)) } as const;
    if (number === undefined) return { ...head, ...(await reports.deposits.book(DEFAULT_DEPOSIT_LIMIT)) };
    const deposit = reports.deposits.find(number);
    return deposit === null ? refusalFactory(op)('not_allowed', messageFields('deposit_unknown', number)) : { ...head, deposit };
  },
};
