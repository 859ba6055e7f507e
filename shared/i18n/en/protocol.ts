import { pluralize } from '../pluralize';

// Texts for the Protocol screen. The messages in its diagram keep the words of the code in every language.

export const protocol = {
  state: (role: string, ballot: string) => `${role}, promised ballot ${ballot}`,
  roles: {
    leader: 'Leader',
    follower: 'Follower',
    candidate: 'Candidate',
    learner: 'Learner',
    founding: 'Starting',
    removed: 'Removed',
    faulty: 'Stopped',
  },
  pause: 'Pause',
  paused: 'Paused: new messages are not drawn',
  resume: 'Resume',
  diagram: 'Messages that this kiosk sent and received',
  scope: 'Messages to and from this kiosk',
  housekeeping: 'Housekeeping',
  housekeepingHint: 'Show every message, and what the kiosks do by themselves, such as no-ops, recording prints and taking reserves',
  folds: {
    repeat: 'Some messages were sent again',
    catchUp: 'A kiosk catches up on the log',
    barrier: 'The members confirm that they have the log',
    lateHeartbeat: 'A heartbeat was late',
  },
  leads: 'leads',
  arrow: (from: number, to: string) => `From kiosk ${from} to ${to}:`,
  skipped: (count: number) => `${count} skipped`,
  tooFast: 'Too many messages to draw, so most are skipped. Pause to read some.',
  notKept: 'Those messages are no longer kept.',
  showElection: (ballot: string) => `Show the election of ballot ${ballot}`,
  showSlot: (slot: string) => `Show the messages of slot ${slot}`,
  lastSlots: 'Last slots and votes',
  chosen: 'chosen',
  accepted: 'accepted',
  votes: (kiosks: string) => `Votes seen here: ${kiosks}`,
  votesHint:
    'A slot is a place in the log, and is final once it is chosen. A ballot is a bid to lead (round.priority.kiosk); the highest wins. A dot has the number of a kiosk whose vote was seen here.',
  slots: (first: number, last: number) => (first === last ? `slot ${first}` : `slots ${first} to ${last}`),
  say: {
    nothing: 'No messages yet. They appear here as soon as something is sold.',
    founded: 'Slot 1 names the first members. All of them have signed it.',
    noMajority: (reached: number, members: number) =>
      `This kiosk reaches ${reached} of ${pluralize(members, 'kiosk')}. Without a majority, nothing can be chosen.`,
    reserve: 'It sells only its reserve: a few tickets that the log lent it before.',
    forward: (from: number, to: number) => `Kiosk ${from} passes a request to kiosk ${to}, because only the leader proposes.`,
    accept: (leader: number, what: string) => `Kiosk ${leader}, the leader, asks the others to accept ${what}.`,
    acceptAgain: (leader: number, what: string) =>
      `Kiosk ${leader} leads now. A promise reported ${what}, which may already be chosen, so it must propose the same again.`,
    accepted: (voter: number, what: string) => `Kiosk ${voter} has accepted ${what}. To be chosen, it takes a majority.`,
    acceptedToBuyer: (voter: number, buyer: number, what: string) =>
      `Kiosk ${voter} has accepted ${what}, and tells kiosk ${buyer} too, which waits for the sale.`,
    counted: (slot: number, buyer: number, votes: number, members: number) =>
      `Slot ${slot} is chosen: kiosk ${buyer} has counted ${votes} of ${members} votes itself.`,
    noCommit: 'It need not wait for the leader’s Commit.',
    chosenByVotes: (slot: number, votes: number, members: number) => `Slot ${slot} is chosen: ${votes} of ${members} accepted it.`,
    chosen: (slot: number) => `Slot ${slot} is chosen: the leader reports a majority.`,
    stable: 'With a stable leader, one round of Accept is enough.',
    members: (members: string, majority: number) =>
      `An entry in the log, chosen like any sale, makes kiosks ${members} the members. A majority of them is ${majority}.`,
    finishedSale: (slot: number, leader: number) =>
      `The sale in slot ${slot} is saved. The old leader left it open; kiosk ${leader} found it with Prepare, and finished it.`,
    finished: (slot: number, leader: number) =>
      `The old leader left slot ${slot} open. Kiosk ${leader} found it with Prepare, and finished it.`,
    fetching: (kiosk: number, from: number) => `Kiosk ${kiosk} has asked kiosk ${from} for chosen slots.`,
    served: (kiosk: number, to: number, what: string) => `Kiosk ${to} had missed ${what}. Kiosk ${kiosk} has sent it a copy.`,
    fetched: (kiosk: number, what: string) => `Kiosk ${kiosk} has fetched ${what}, already chosen.`,
    prepare: (candidate: number, ballot: string) =>
      `Kiosk ${candidate} sends Prepare for ballot ${ballot}, to shut out older leaders and learn what they left open.`,
    prepareAfterLoss: (candidate: number, lost: number, ballot: string) =>
      `Kiosk ${candidate} stopped hearing kiosk ${lost}. It sends Prepare for ballot ${ballot}, to shut out the old leader and learn what it left open.`,
    prepareAgain: (leader: number, kiosk: number) =>
      `Kiosk ${leader} already leads, and asks kiosk ${kiosk} for its promise too. An unanswered Prepare is sent again.`,
    promise: (voter: number, candidate: number, ballot: string) =>
      `Kiosk ${voter} promises kiosk ${candidate} to refuse ballots below ${ballot}. It has no open slot to report.`,
    promiseWithSlots: (voter: number, candidate: number, what: string) =>
      `Kiosk ${voter} promises to refuse older ballots, and reports that it has accepted ${what}. Kiosk ${candidate} must finish that first.`,
    reject: (voter: number, ballot: string) => `Kiosk ${voter} refuses ballot ${ballot}, because it has promised a higher one.`,
    leader: (leader: number, ballot: string) =>
      `Kiosk ${leader} leads: a majority has promised ballot ${ballot}. The promises hold for all later slots.`,
    follower: (kiosk: number) => `Kiosk ${kiosk} gives up its ballot, and is a follower again.`,
    handOver: (from: number, to: number) => `Kiosk ${from} asks kiosk ${to} to take over as the leader.`,
    barrier: 'The members change. First a majority of the new ones must have the whole log.',
    missed: (kiosk: number) => `Kiosk ${kiosk} has not answered a heartbeat in time.`,
    connected: (kiosk: number) => `The link to kiosk ${kiosk} is open.`,
    disconnected: (kiosk: number) => `The link to kiosk ${kiosk} has closed.`,
  },
};

export const guide = {
  title: 'Guide',
  hide: 'Hide the guide',
  hidden: 'To get the guide back, press Watch and then Guide.',
  count: (step: number, steps: number) => `${step}/${steps}`,
  steps: {
    buy: 'Three sellers, one pool',
    show: 'Three copies of one log',
    rescue: 'Crash the leader during a sale',
    majority: 'Lose the majority',
    restart: 'Restart and catch up',
    grow: 'Grow from three to five',
    split: 'Split two from three',
    outvote: 'The majority sells on',
    mend: 'Mend the network',
    retire: 'Retire a kiosk',
  },
  end: 'That was Multi-Paxos',
  stuck: 'The story needs a fresh site',
  actions: { slowMotion: 'Slow down', retire: 'Retire', season: 'Add a season', afresh: 'Start afresh' },
  afreshTitle: 'Start afresh?',
  afreshText: 'This deletes the demo site with all its sales. The windows close, and three new ones open.',
  /** The first line of each says what is the matter, and the second what to do. */
  how: {
    buy: (seller: number) => `Three kiosks sell from one pool of tickets, and there is no server.\nAt kiosk ${seller}, press Buy.`,
    show: (at: number) =>
      `Every kiosk has the sale in its log, at the top of its window.\nIn the print dialog, press Print and then press Done. At kiosk ${at}, press Show for the whole log.`,
    slowMotion: 'Above is how they agreed: the leader sent Accept, and a majority accepted.\nPress Slow down to follow the next sale.',
    rescue: (leader: number, seller: number) =>
      `Kiosk ${leader} leads. Let it die in the middle of a sale.\nAt kiosk ${leader}, press Crash and then press Mid-sale. At kiosk ${seller}, press Buy.`,
    election: 'The kiosks are electing a leader.\nWait a moment.',
    again:
      'If the leader has died, the others now elect a new one. It finds the open sale, and finishes it.\nWatch above. If this step is not done in half a minute, press Restart.',
    majority: (kiosk: number) =>
      `The new leader has finished the sale. The kiosks sell on as long as they are a majority.\nAt kiosk ${kiosk}, press Crash and then press Crash again.`,
    refuse: (seller: number) => `The majority is gone, so a sale must be refused. Try it.\nAt kiosk ${seller}, press Buy.`,
    refuseWithReserve: (seller: number, event: string) =>
      `The majority is gone. A kiosk now sells only its reserve for “${event}”.\nAt kiosk ${seller}, press Buy.`,
    restartAll: 'The sale was refused. The crashed kiosks remember everything, and will fetch what they have missed.\nPress Restart below.',
    restart: 'A kiosk is not running.\nPress Restart below.',
    plugIn: (kiosk: number) => `Kiosk ${kiosk} is not connected.\nIf it is unplugged, press Plug in there.`,
    plugInHere: 'This kiosk is unplugged.\nPress Plug in below.',
    catchUp: 'The kiosks are finding each other and catching up.\nWait a moment.',
    grow: (at: number) =>
      `All logs are the same again. A new kiosk gets its vote by an entry in the log.\nAt kiosk ${at}, press Add kiosk.`,
    growMore: (at: number) => `Four kiosks vote now.\nAt kiosk ${at}, press Add kiosk again.`,
    split: 'Five kiosks vote, so a majority is three. Cut off kiosks 1 and 4, the two on the left.\nPress Split below.',
    minority: (seller: number) => `The network is split. The two on the left are no majority.\nAt kiosk ${seller}, press Buy.`,
    outvote: (seller: number) => `The sale on the left was refused. The other three are a majority.\nAt kiosk ${seller}, press Buy.`,
    mend: 'The ticket is sold, but the two logs on the left lack it.\nIn the print dialog, press Later. Then press Mend, and see them catch up.',
    mendFirst: 'The network is split.\nIf this step does not go on, press Mend below.',
    retire: (kiosk: number) => `All five have the same log again. Now take kiosk ${kiosk} out of the site for good.\nPress Retire.`,
    end: 'The retired kiosk sells no more. Any majority kept selling, and no ticket was sold twice.\nPress Add a season for more games, a presale and will-call.',
    endOfSeason:
      'The season is on sale. See the tabs Will-call and Gate. A kiosk sells the second game even while it is cut off.\nTo try that, choose that game, press Unplug and then press Buy.',
    soldOut: 'Every ticket is sold.\nPress Start afresh for a new pool.',
    gamesOver: 'No game is on sale any more.\nPress Start afresh for a new one.',
    tooFew: 'This step needs five kiosks, and one has been retired.\nPress Start afresh.',
  },
};
