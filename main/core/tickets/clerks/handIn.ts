/** What a hand-in does with clerks. A row without `judge` enters a change that only the other log has made; see `handIn/row.ts`. */
import type { Clerk } from '../../../../shared/domain/clerks/clerks';
import { localized } from '../../../../shared/i18n/messages';
import { propose } from '../handIn/comparison';
import type { Nested, OfKind, Rules, SubjectTable, Words } from '../handIn/row';
import type { ShopReader } from '../shopReader';

const OF_CLERK: Pick<Rules<OfKind<'clerk' | 'permissions' | 'pin' | 'disabled'>>, 'step' | 'findDetails'> = {
  // Those who may become a manager are entered before those who may cease to be one, because the site must keep one at every moment.
  step(_fact, _shop, related) {
    const disabled = related.find((fact) => fact.kind === 'disabled');
    const isManager = related.some((fact) => fact.kind === 'permissions' && fact.value.includes('clerks'));
    return (disabled === undefined ? isManager : disabled.value === null) ? 'manager' : 'clerk';
  },
  findDetails: ({ clerk }, { clerks }) => (clerks.has(clerk) ? {} : { isNew: true }),
};

export const CLERKS = {
  resetCodeHash: 'never',
  clerks: {
    each: (shop) => shop.clerks.values(),
    rows: {
      id: 'in clerk',
      name: {
        kind: 'clerk',
        ...OF_CLERK,
        read: ({ id, name }) => [{ clerk: id, value: name }],
        describe: ({ clerk, value }, words) =>
          words.shop.clerks.has(clerk)
            ? localized('lost_clerk_name', nameClerk(clerk, words), value)
            : localized('lost_clerk', nameClerk(clerk, words)),
      },
      permissions: {
        kind: 'permissions',
        ...OF_CLERK,
        read: ({ id, permissions }) => [{ clerk: id, value: [...permissions] }],
        describe: ({ clerk, value }, words) => localized('lost_permissions', nameClerk(clerk, words), value.join(' ')),
      },
      pin: {
        kind: 'pin',
        ...OF_CLERK,
        read: ({ id, pin }) => [{ clerk: id, value: pin }],
        describe: ({ clerk }, words) => localized('lost_pin', nameClerk(clerk, words)),
      },
      active: {
        kind: 'disabled',
        ...OF_CLERK,
        read: ({ id, active }) => [{ clerk: id, value: !active || null }],
        describe: ({ clerk, value }, words) => localized('lost_disabled', nameClerk(clerk, words), value !== null),
        judge: propose,
      },
    },
  } satisfies Nested<ShopReader, Clerk>,
} satisfies SubjectTable;

function nameClerk(clerk: string, { shop, lookUp }: Words): string {
  return shop.clerks.get(clerk)?.name ?? lookUp({ kind: 'clerk', clerk }) ?? clerk;
}
