import { refusalFactory } from '../../../../shared/api/responses';
import { addNeeded, findNameHolder } from '../../../../shared/domain/clerks/clerkRules';
import { findCaseTwin } from '../../../../shared/domain/names';
import { type MessageFields, messageFields } from '../../../../shared/i18n/messages';
import { hashPin } from '../../signIn/pins';
import type { Handler } from '../handler';

/** Adds or changes a clerk. The PIN is hashed first, so that it never enters the log. */
export const clerk: Handler<'clerk'> = {
  check({ action }, { requestId }, { engine: { shop } }) {
    const refuse = (why: MessageFields) => refusalFactory('clerk', requestId)('not_allowed', why);
    const twin = action.kind === 'add' ? findCaseTwin(action.target, shop.clerks.keys()) : undefined;
    if (twin !== undefined) return refuse(messageFields('clerk_exists', twin));
    const before = shop.clerks.get(action.target);
    // The log says what is wrong with the id.
    if ((action.kind === 'add') !== (before === undefined)) return null;
    const active = action.kind === 'add' || (action.active ?? before!.active);
    const holder = findNameHolder({ id: action.target, name: action.name ?? before!.name, active }, [...shop.clerks.values()]);
    return holder === undefined ? null : refuse(messageFields('clerk_name_taken', holder.name, holder.id));
  },
  async build({ action }, base) {
    if (action.kind === 'add')
      return { op: 'clerk', ...base, action: { ...action, permissions: addNeeded(action.permissions), pin: await hashPin(action.pin) } };
    const { pin, permissions, ...rest } = action;
    const pinField = pin === undefined ? {} : { pin: await hashPin(pin) };
    return { op: 'clerk', ...base, action: { ...rest, ...(permissions && { permissions: addNeeded(permissions) }), ...pinField } };
  },
};
