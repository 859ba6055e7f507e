import {
  INVITATION_ACTIONS,
  type InvitationView,
  type InviteRequest,
  type InviteResponse,
  type StartedOver,
} from '../../commands/site/invite';
import { KIOSK_NAME_LENGTH_MAX } from '../../constants';
import { formatMoney, type MoneyFormat } from '../../i18n/formatters';
import { toEnglish } from '../../i18n/messages';
import { formatId } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';
import {
  formatChanges,
  formatLeftBehind,
  formatLost,
  formatOffSale,
  formatRefundedTwice,
  formatUncertain,
  parseChoice,
} from '../handIn/summary';
import { rejectExtraWords, splitOptions } from '../parsing';
import { formatStranded } from './change';

export const inviteWords = {
  help: [
    { usage: 'invite [--name NAME]', description: 'show a code with which one new machine can join the site within ten minutes' },
    { usage: 'invite --no-vote [--name NAME]', description: 'the same for a machine that is not always on; it sells, but does not vote' },
    { usage: 'invite cancel', description: 'make that code invalid' },
    { usage: 'invite show', description: 'what became of that code, and what a machine that starts over hands in' },
    { usage: 'invite accept [--without ID,...] [--with ID,...]', description: 'enter what it hands in, without or with these changes' },
    { usage: 'invite decline', description: 'let it start over without them' },
  ],
  parse(words): InviteRequest {
    if (words.join() === 'cancel') return { op: 'invite', cancel: true };
    const action = INVITATION_ACTIONS.find((other) => other === words.join());
    if (action !== undefined) return { op: 'invite', action };
    if (words[0] === 'accept') {
      const { positional, options } = splitOptions(words.slice(1), ['without', 'with']);
      rejectExtraWords(positional, 'use invite accept [--without ID,...] [--with ID,...]');
      return { op: 'invite', action: 'accept', ...parseChoice(options) };
    }
    const { positional, options } = splitOptions(words, [], { flags: ['no-vote'], texts: { name: KIOSK_NAME_LENGTH_MAX } });
    rejectExtraWords(positional, 'use invite [--no-vote] [--name NAME], or invite cancel, show, accept or decline');
    return { op: 'invite', name: options.get('name'), noVote: options.has('no-vote') || undefined };
  },
  formatResponse(response: InviteResponse, site: MoneyFormat): string {
    if ('invitation' in response) return formatInvitation(response.invitation, site);
    return formatInvitation('cancelled' in response ? { state: 'none' } : { state: 'open', ...response }, site);
  },
} as const satisfies CommandWords;

const HAND_IN_OUTCOMES: Record<StartedOver['handIn'], string> = {
  accepted: 'its data are entered',
  declined: 'its data were declined',
  none: 'it had nothing to hand in',
  stolen: 'it was marked as stolen, and has handed in nothing',
};

function formatInvitation(view: InvitationView, site: MoneyFormat): string {
  switch (view.state) {
    case 'open':
      return `code ${view.code}, address ${view.addresses.join(' or ')}; it works once, within ten minutes`;
    case 'starting_over': {
      const { kiosk, asking } = view;
      if (asking === null) return `kiosk ${kiosk} is starting over`;
      const { exits, undone, shifts, uncertain, refundedTwice, shiftNotes = [], reserveNotes = [] } = asking;
      return [
        `kiosk ${kiosk} starts over, and hands in what this site lacks:`,
        `sales: ${asking.sales}, for ${formatMoney(asking.cents, site)}; refunded tickets: ${asking.refunded}; used tickets: ${asking.used}; printed tickets: ${asking.printed}`,
        ...formatChanges(asking.changes ?? []),
        ...(exits + undone === 0 ? [] : [`exits: ${exits}; undone scans: ${undone}`]),
        ...(shifts.count === 0 ? [] : [`opened shifts: ${shifts.count}, with floats of ${formatMoney(shifts.cents, site)}`]),
        ...(refundedTwice.tickets === 0 ? [] : [formatRefundedTwice(refundedTwice, site)]),
        ...asking.offSale.map(formatOffSale),
        ...asking.stolen.map((other) => `that kiosk ${other} was stolen`),
        ...asking.leftBehind.map(formatLeftBehind),
        ...(uncertain.sales + uncertain.refunded + uncertain.used === 0 ? [] : [formatUncertain(uncertain, site)]),
        ...(asking.lost.sales === 0 ? [] : [`${formatLost(asking.lost, site)}; they are not entered`]),
        'invite accept enters them; invite decline lets it start over without them, and its tickets stay unknown here',
        ...[...reserveNotes, ...shiftNotes].map(toEnglish),
      ].join('\n');
    }
    case 'used': {
      const { kiosk, name, startedOver } = view;
      if (startedOver === undefined) return `a machine has joined as kiosk ${kiosk} (${name})`;
      const { handIn, lost, uncertain, refundedTwice, shiftNotes = [], distrusted, differences, lastSold = [] } = startedOver;
      return [
        `kiosk ${startedOver.kiosk} has started over as kiosk ${kiosk} (${name}); ${distrusted && handIn === 'none' ? 'nothing was entered' : HAND_IN_OUTCOMES[handIn]}`,
        ...(lost === undefined
          ? []
          : [`not entered: ${formatLost(lost, site)}; create these events, and import its old data before you sell for them`]),
        ...(distrusted === undefined
          ? []
          : [
              `its log differs, and was not entered, because a revoked kiosk may have forged it${distrusted.sales === 0 ? '' : ` (sales: ${distrusted.sales}, for ${formatMoney(distrusted.cents, site)})`}; import its old data only if you are sure that no thief has reached it`,
            ]),
        ...(uncertain === undefined ? [] : [formatUncertain(uncertain, site)]),
        ...(refundedTwice === undefined ? [] : [formatRefundedTwice(refundedTwice, site)]),
        ...[...(startedOver.reserveNotes ?? []), ...shiftNotes].map(toEnglish),
        ...(startedOver.isDamaged ? ['its data are damaged or were changed, so sales may be missing'] : []),
        ...(differences === undefined ? [] : [`what was not entered is listed in ${differences}`]),
        ...(startedOver.stranded === undefined ? [] : [formatStranded(startedOver.stranded)]),
        ...lastSold.map(
          ({ reserve, event, upTo }) =>
            `for write-off ${formatId(reserve)}, the last number handed in is ${event}=${upTo}${lost ? '' : `; ${event}=0 frees all the rest, which is right unless its data were an old copy`}`,
        ),
      ].join('\n');
    }
    case 'failed':
      return 'a machine has used the code, but may not have joined; give it a new one';
    default:
      return 'no code of this kiosk is valid now';
  }
}
