import { hasManagerPermission } from '../../../shared/api/access';
import { findName } from '../../../shared/api/orderText';
import { previewPayback, type RefundFacts } from '../../../shared/api/refundQuote';
import type { MutatingRequest, Request } from '../../../shared/api/requests';
import type { KioskView, SaleView } from '../../../shared/api/service';
import { hasTakenPlace } from '../../../shared/domain/events/eventTimes';
import { needsManager } from '../../../shared/domain/money/paymentKinds';
import { namePayment } from '../../../shared/i18n/checkText';
import { getSiteTime } from '../../api/clock';
import { messages } from '../../messages';
import { formatMoney, joinFacts } from '../../ui/format';
import { describeFailure } from '../cash/LargeAmount';

/** A request that a screen may send with somebody's PIN. */
export type ApprovableRequest = MutatingRequest | Extract<Request, { op: 'pass-list' }>;

type RequestOf<O extends ApprovableRequest['op']> = Extract<ApprovableRequest, { op: O }>;

/** What a PIN approves: the action, and then its amounts or names. */
export type Subject = readonly [action: string, ...details: string[]];

/** What is known beside the request. The sale, its facts and the starting cash are undefined until they are loaded. */
export interface SubjectContext extends KioskView {
  readonly sale: SaleView | null | undefined;
  readonly facts: RefundFacts | null | undefined;
  readonly oldFloat: number | undefined;
}

const actions = () => messages.approval.actions;
const money = (cents: number, { site }: SubjectContext) => formatMoney(cents, site.currency);

/** A new request does not compile without a row here, so no PIN dialog can lack its subject. */
const SUBJECTS: { readonly [O in ApprovableRequest['op']]: (request: RequestOf<O>, context: SubjectContext) => Subject } = {
  buy: describeSale,
  cancel: () => [actions().cancel],
  void: describeRefund,
  payment: ({ sale: id, payment }, context) => [
    actions().payment(id, namePayment(payment, messages)),
    ...(context.sale?.total ? [money(context.sale.total, context)] : []),
  ],
  hold: ({ action }) =>
    action.kind === 'release' ? [messages.holds.release] : [actions().hold(action.for), messages.common.tickets(action.n)],
  'pick-up': ({ sale }) => [actions().pickUp(sale)],
  'pass-list': ({ event }, { events }) => [
    event === undefined ? messages.passList.title : messages.passList.titleFor(findName(events, event)),
  ],
  print: ({ sale }) => [actions().print(sale)],
  confirm: ({ sale }) => [actions().print(sale)],
  reprint: ({ sale }) => [actions().print(sale)],
  paid: ({ sale }) => [messages.commands.paid(sale)],
  replace: ({ sale }) => [actions().replace(sale)],
  admit: ({ action = 'in', manual }) =>
    action === 'undo' ? [actions().undoScan] : [messages.gate.modes[action], ...(manual ? [messages.gate.lists.typed] : [])],
  list: ({ action: { kind, name } }) => [actions().list[kind === 'import' || kind === 'erase' ? kind : 'change'], name],
  event({ action }, { events }) {
    if (action.kind === 'create') return [messages.events.create, action.event.name];
    return [action.kind === 'revalidate' ? messages.events.revalidate : actions().event[action.kind], findName(events, action.event)];
  },
  package: ({ action }, { packages }) =>
    action.kind === 'create' ? [messages.packages.create, action.name] : [actions().package[action.kind], findName(packages, action.id)],
  clerk: describeClerk,
  'reset-code': () => [messages.commands.resetCode],
  site: () => [actions().site],
  shift: describeShift,
  recount: ({ shift, reason, counted }, context) => [
    `${messages.shift.recount.title}, ${messages.shift.numbered(shift)}: ${reason}`,
    money(counted, context),
  ],
  bank({ action }, context) {
    const { log, make } = messages.deposits;
    if (action.kind === 'make') return [make, money(action.total, context)];
    return [action.kind === 'earlier' ? log.earlier : log.takeBack(action.deposit, action.reason)];
  },
  add_kiosk: ({ kiosk }) => [messages.log.change(`add ${kiosk}`)],
  retire: ({ kiosk }) => [messages.log.change(`retire ${kiosk}`)],
  change: ({ change, kiosk }) => [change === 'address' ? messages.flows.address.title(kiosk) : messages.log.change(`${change} ${kiosk}`)],
  stolen: ({ kiosks }) => [messages.commands.stolen(kiosks.join(', '))],
  import: ({ file }) => [messages.flows.writeOff.import(file)],
  'write-off': ({ reserve, soldUpTo }) => [messages.commands[soldUpTo === 'stolen' ? 'writeOffStolen' : 'writeOff'](reserve)],
  withhold: ({ action }) => [messages.withheld.section, actions().withhold[action.kind]],
  update: ({ action }) => [messages.commands.update[action.kind]],
};

export function describeSubject<O extends ApprovableRequest['op']>(request: RequestOf<O> & { op: O }, context: SubjectContext): Subject {
  return SUBJECTS[request.op](request, context);
}

function describeSale({ payment, expects, guest, items, packages = [] }: RequestOf<'buy'>, context: SubjectContext): Subject {
  const total = expects ? [money(expects, context)] : [];
  const invoice = payment && needsManager(payment) ? namePayment(payment, messages) : null;
  const lines = items.flatMap(({ n, event, category }) => {
    const price = context.events.find(({ id }) => id === event)?.categories.find(({ id }) => id === category);
    return price && (guest === undefined || price.comp) ? messages.sell.order(n, price.name) : [];
  });
  if (guest !== undefined) return [messages.comps.for(guest), lines.join(', '), ...(invoice === null ? [] : [invoice, ...total])];
  if (invoice !== null) return [invoice, ...total];
  const packageLines = packages.map((order) => messages.sell.order(order.n, findName(context.packages, order.package)));
  return [joinFacts(actions().sell, [...packageLines, ...lines].join(', ')), ...total];
}

function describeRefund(request: RequestOf<'void'>, context: SubjectContext): Subject {
  const { sale, facts, events, site } = context;
  const isPast = events.some(
    (one) => (request.tickets ?? sale?.items)?.some(({ event }) => event === one.id) && hasTakenPlace(one, getSiteTime()),
  );
  const action = joinFacts(actions().refund(request.sale), isPast && messages.voiding.pastShort);
  if (!sale || !facts) return [action];
  const payback = previewPayback(sale, facts, request);
  const { cash, card } = payback.back;
  const amounts = [
    ...(cash > 0 ? [actions().inCash(money(cash, context))] : []),
    ...(card > 0 ? [actions().toCard(money(card, context))] : []),
  ];
  const nothing = sale.payment.reference === undefined ? messages.voiding.nothing : namePayment(sale.payment, messages);
  return [action, ...(amounts.length > 0 ? amounts : [nothing]), ...describeFailure(payback, site.currency)];
}

function describeShift({ action }: RequestOf<'shift'>, context: SubjectContext): Subject {
  const { session, oldFloat } = context;
  if (action.kind === 'close') return [messages.shift.close, money(action.counted, context)];
  if (action.kind === 'float' && (action.shift ?? session.shift?.shift) === session.shift?.shift && oldFloat !== undefined)
    return [messages.shift.steps.float.title, messages.shift.fromTo(money(oldFloat, context), money(action.float, context))];
  if (action.kind === 'open' || action.kind === 'float') return [messages.shift.steps[action.kind].title, money(action.float, context)];
  if (action.kind === 'drop') return [messages.safeDrop.title, money(action.cents, context)];
  if (action.kind === 'take-back') return [messages.safeDrop.takeBack.subject, money(action.cents, context)];
  return [`${messages.shift[action.kind]}: ${action.reason}`, money(action.cents, context)];
}

/** Names each thing that changes, because an edit of the form can do several at once. */
function describeClerk({ action }: RequestOf<'clerk'>, { session }: SubjectContext): Subject {
  const texts = actions().clerk;
  if (action.kind === 'add') return [texts[hasManagerPermission(action) ? 'addManager' : 'add'], action.name];
  const old = session.clerks.find(({ id }) => id === action.target);
  const { name, permissions, pin, active } = action;
  const isPromoted = permissions !== undefined && hasManagerPermission({ permissions }) && !(old && hasManagerPermission(old));
  const changes = [
    isPromoted && texts.promote,
    !isPromoted && permissions !== undefined && permissions.toSorted().join() !== old?.permissions.toSorted().join() && texts.permissions,
    pin !== undefined && texts.pin,
    active !== undefined && active !== old?.active && texts[active ? 'enable' : 'disable'],
    name !== undefined && name !== old?.name && texts.rename(name),
  ];
  return [joinFacts(...changes) || texts.change, old?.name ?? action.target];
}
