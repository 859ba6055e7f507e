/** The red variants of `main/paxos`. */
import { patch } from './patch';
import { anyOf, DISAGREEMENT, type RedVariant } from './variant';

const RULES = 'main/paxos/rules.ts';

export const PAXOS_VARIANTS: readonly RedVariant[] = [
  {
    name: 'treats the first page of a promise as the whole',
    patches: [patch(RULES, 'promise.isComplete &&', '')],
    caughtBy: DISAGREEMENT,
  },
  {
    name: 'counts promises that leave out chosen slots',
    patches: [patch(RULES, '&& promise.commitIndex <= commitIndex', '')],
    caughtBy: DISAGREEMENT,
  },
  { name: 'does not re-propose what it finds', patches: [patch(RULES, 'adopted ?? noOp', 'noOp')], caughtBy: DISAGREEMENT },
  {
    name: 're-proposes the value of the lowest ballot',
    patches: [patch(RULES, 'compare(a.ballot, b.ballot) < 0', 'compare(a.ballot, b.ballot) > 0')],
    scenario: (scenarios) => scenarios.findTwoValues(),
    caughtBy: /the value of the highest ballot/,
  },
  {
    name: 'votes below its promise',
    patches: [patch(RULES, 'compare(ballot, promised) >= 0', 'true')],
    caughtBy: anyOf(DISAGREEMENT, /promise kept:|durable first|promise never falls|would fall/),
  },
  {
    name: 'reuses a ballot after a restart',
    patches: [patch(RULES, 'highestRound + 1', 'Math.max(1, highestRound)')],
    caughtBy: /ballot reuse|one proposal per ballot:|two values in ballot|after it promised|would change its value|one value per slot|promise never falls/,
  },
  {
    name: "counts a leader's own vote before it is durable",
    patches: [patch(RULES, '=> durable', '=> true')],
    caughtBy: /quorum:|founding:|durable first|one value/,
  },
  {
    name: 'counts accepts across ballots',
    patches: [patch(RULES, 'isSameBallot(leaderBallot, acceptedBallot)', 'true')],
    scenario: (scenarios) => scenarios.receiveInvalidVotes(),
    caughtBy: /the slots chosen by invalid votes/,
  },
  {
    name: 'treats any two members as a majority',
    patches: [
      patch(
        RULES,
        'isMajority(members, voters)',
        "members.filter(({ kiosk, incarnation }) => voters.has(kiosk + ':' + incarnation)).length >= Math.min(2, members.length)",
      ),
    ],
    caughtBy: DISAGREEMENT,
  },
  {
    name: 'ignores the incarnation of votes',
    patches: [
      patch(
        RULES,
        'isMajority(members, voters)',
        "2 * members.filter(({ kiosk }) => [...voters].some((voter) => voter.startsWith(kiosk + ':'))).length > members.length",
      ),
    ],
    caughtBy: anyOf(DISAGREEMENT, /is proposed/),
  },
  {
    name: 'counts the votes of learners',
    patches: [patch(RULES, 'isMajority(members, voters)', '2 * voters.size > members.length')],
    caughtBy: anyOf(DISAGREEMENT, /is proposed/),
  },
  {
    name: 'applies a stale value below the commit index',
    patches: [patch(RULES, 'isSameBallot(acceptedBallot, leaderBallot)', 'true')],
    caughtBy: DISAGREEMENT,
  },
  {
    name: 'proposes beyond the window',
    patches: [patch(RULES, 'slot <= applied + alpha', 'true')],
    caughtBy: /window:|is proposed before|not yet in force/,
  },
  {
    name: 'lets the old members decide after an addition',
    patches: [patch(RULES, 'findForSlot(slot)', 'findForSlot(Math.max(1, slot - 16))')],
    caughtBy: /quorum:|one value per slot|would change its value|another value/,
  },
  {
    name: 'lets new members decide at once',
    patches: [patch(RULES, 'findForSlot(slot)', 'newest')],
    caughtBy: /quorum:|one value per slot|would change its value|another value/,
  },
  { name: 'lets two changes of the members overlap', patches: [patch(RULES, '!pending', 'true')], caughtBy: /one change at a time/ },
  {
    name: 'proposes in the new configuration before its members hold all earlier slots',
    patches: [patch(RULES, 'hasAppliedEarlierSlots && isBarrierComplete', 'true')],
    caughtBy: /barrier:/,
  },
  {
    name: 'opens the site with a majority of the initial members',
    patches: [patch(RULES, 'signatureCount === memberCount', '2 * signatureCount > memberCount')],
    caughtBy: /founding:|would change|one value/,
  },
  {
    name: 'confirms a read by old answers',
    patches: [patch(RULES, 'responseRound >= readRound', 'true')],
    scenario: (scenarios) => scenarios.readWithoutPeers(),
    caughtBy: /the reads confirmed without a fresh round/,
  },
  {
    name: 'chooses slots while a snapshot is being installed',
    patches: [patch(RULES, '!installing', 'true')],
    scenario: (scenarios) => scenarios.leadDuringInstallation(),
    caughtBy: /the slots chosen during the installation/,
  },
];
