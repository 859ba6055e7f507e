/** The red variants of `main/paxos`. */
import { patch } from './patch';
import { anyOf, DISAGREEMENT, type RedVariant } from './variant';

const CONFIGURATIONS = 'main/paxos/configurations.ts';
const CORE = 'main/paxos/core.ts';
const LEADER = 'main/paxos/leader.ts';
const PROMISES = 'main/paxos/promises.ts';
const MAJORITY = 'members.filter((member) => voters.has(voterKey(member))).length >= majoritySize(members)';

export const PAXOS_VARIANTS: readonly RedVariant[] = [
  {
    name: 'treats the first page of a promise as the whole',
    patches: [patch(PROMISES, 'receivedBelow === Number.POSITIVE_INFINITY &&', '')],
    caughtBy: DISAGREEMENT,
  },
  {
    name: 'counts promises that leave out chosen slots',
    patches: [patch(PROMISES, '&& commitIndex <= this.core.log.commitIndex', '')],
    caughtBy: DISAGREEMENT,
  },
  {
    name: 'does not re-propose what it finds',
    patches: [patch(PROMISES, 'this.reported.get(slot)?.value ?? NO_OP', 'NO_OP')],
    caughtBy: DISAGREEMENT,
  },
  {
    name: 're-proposes the value of the lowest ballot',
    patches: [patch(PROMISES, 'compareBallots(entry.ballot, previous.ballot) > 0', '!($&)')],
    scenario: (scenarios) => scenarios.findTwoValues(),
    caughtBy: /the value of the highest ballot/,
  },
  {
    name: 'votes below its promise',
    patches: [patch('main/paxos/acceptor.ts', 'compareBallots(ballot, promised) >= 0', 'true')],
    caughtBy: anyOf(DISAGREEMENT, /promise kept:|durable first|promise never falls|would fall/),
  },
  {
    name: 'reuses a ballot after a restart',
    patches: [patch(CORE, 'this.highestRound + 1', 'Math.max(1, this.highestRound)')],
    caughtBy:
      /ballot reuse|one proposal per ballot:|two values in ballot|after it promised|would change its value|one value per slot|promise never falls/,
  },
  {
    name: "counts a leader's own vote before it is durable",
    patches: [patch(LEADER, 'core.out.isDurable(ownLsn)', 'true')],
    caughtBy: /quorum:|founding:|durable first|one value/,
  },
  {
    name: 'counts accepts across ballots',
    patches: [patch(LEADER, 'isSameBallot(message.ballot, this.ballot)', 'true')],
    scenario: (scenarios) => scenarios.receiveInvalidVotes(),
    caughtBy: /the slots chosen by invalid votes/,
  },
  {
    name: 'treats any two members as a majority',
    patches: [patch(CONFIGURATIONS, '>= majoritySize(members)', '>= Math.min(2, members.length)')],
    caughtBy: DISAGREEMENT,
  },
  {
    name: 'ignores the incarnation of votes',
    patches: [patch(CONFIGURATIONS, 'voters.has(voterKey(member))', "[...voters].some((voter) => voter.startsWith(member.node + ':'))")],
    caughtBy: anyOf(DISAGREEMENT, /is proposed/),
  },
  {
    name: 'counts the votes of learners',
    patches: [patch(CONFIGURATIONS, MAJORITY, '2 * voters.size > members.length')],
    caughtBy: anyOf(DISAGREEMENT, /is proposed/),
  },
  {
    name: 'applies a stale value below the commit index',
    patches: [patch('main/paxos/learner.ts', 'isSameBallot(next.ballot, ballot)', 'true')],
    caughtBy: DISAGREEMENT,
  },
  {
    name: 'proposes beyond the window',
    patches: [patch(CORE, 'slot <= this.applied + ALPHA', 'true')],
    caughtBy: /window:|is proposed before|not yet in force/,
  },
  {
    name: 'lets the old members decide after an addition',
    patches: [patch(CORE, 'findForSlot(slot)', 'findForSlot(Math.max(1, slot - 16))')],
    caughtBy: /quorum:|one value per slot|would change its value|another value/,
  },
  {
    name: 'lets new members decide at once',
    patches: [patch(CORE, 'findForSlot(slot)', 'newest')],
    caughtBy: /quorum:|one value per slot|would change its value|another value/,
  },
  {
    name: 'takes the promises of the old members for those of the new',
    patches: [patch(PROMISES, 'this.majorityMembers === members', 'this.majorityMembers !== null')],
    scenario: (scenarios) => scenarios.findValueAtNewMember(),
    caughtBy: /the first value of the new members/,
  },
  {
    name: 'proposes a wrong value',
    patches: [patch(LEADER, 'this.findProposalError(proposal.value)', 'null')],
    scenario: (scenarios) => scenarios.proposeNoMembers(),
    caughtBy: /a configuration without members/,
  },
  {
    name: 'lets a wrong value from a peer stop the leader',
    patches: [patch('main/core/engine/proposals/changes.ts', 'leadership.findProposalError(plan) !== null', 'false')],
    scenario: (scenarios) => scenarios.addMalformedKiosk(),
    caughtBy: /a proposal is refused: members.3.incarnation/,
  },
  {
    name: 'lets two changes of the members overlap',
    // The engine's own rule, that a change follows the applied log directly, would hide the fault.
    patches: [
      patch(LEADER, 'get isChangePending(): boolean {', '$& return false;'),
      patch('main/core/engine/proposals/batcher.ts', 'leadership.isAnyProposed(() => true)', 'false'),
    ],
    caughtBy: /one change at a time/,
  },
  {
    name: 'proposes in the new configuration before its members hold all earlier slots',
    patches: [patch(LEADER, 'config.self) && this.hasPassedBarrier(configuration)', 'config.self)')],
    caughtBy: /barrier:/,
  },
  {
    name: 'opens the site without all initial members',
    patches: [patch('main/paxos/bootstrap.ts', 'this.otherMembers().every', 'this.otherMembers().some')],
    caughtBy: /founding:|would change|one value/,
  },
  {
    name: 'confirms a read by old answers',
    patches: [patch('main/paxos/reads.ts', 'lastPong.round >= round', 'true')],
    scenario: (scenarios) => scenarios.readWithoutPeers(),
    caughtBy: /the reads confirmed without a fresh round/,
  },
  {
    name: 'chooses slots while a snapshot is being installed',
    patches: [patch('main/paxos/follower.ts', '!installing', 'true'), patch('main/paxos/replica.ts', '|| core.installing', '')],
    scenario: (scenarios) => scenarios.leadDuringInstallation(),
    caughtBy: /the slots chosen during the installation/,
  },
  {
    name: "remembers a status from before a peer's restart for good",
    patches: [patch('main/paxos/heartbeats.ts', 'isNew || !seemsOlder', '!seemsOlder')],
    scenario: (scenarios) => scenarios.deliverLatePing(),
    caughtBy: /the leader after a late ping/,
  },
  {
    name: 'gives up a campaign that is making progress',
    patches: [patch(PROMISES, 'this.advancedAt = this.core.now;', '')],
    scenario: (scenarios) => scenarios.sendLongPromise(1),
    caughtBy: /the role after a long promise/,
  },
  {
    name: 'responds to each repeat of a page with a Prepare',
    patches: [patch(PROMISES, 'receivedBelow === previous.receivedBelow ||', '')],
    scenario: (scenarios) => scenarios.sendLongPromise(3),
    caughtBy: /the Prepares after one page/,
  },
];
