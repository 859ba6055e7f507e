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
  resume: 'Resume',
  diagram: 'Messages that this kiosk sent and received',
  leads: 'leads',
  arrow: (from: number, to: string) => `From kiosk ${from} to ${to}:`,
  missed: 'no answer',
  skipped: (count: number) => `${count} skipped`,
  tooFast: 'Too many messages to draw, so most are skipped. Pause to read some.',
  notKept: (slot: number) => `The messages of slot ${slot} are no longer kept.`,
  showSlot: (slot: number) => `Show the messages of slot ${slot}`,
  notes: {
    chosen: 'chosen',
    connected: 'link open',
    disconnected: 'link closed',
    leader: 'leads',
    candidate: 'campaigns',
    follower: 'follows',
  },
  lastSlots: 'Last slots and votes',
  accepted: 'accepted',
  votes: (kiosks: string) => `Votes seen here: ${kiosks}`,
  votesHint: 'Only the leader sees all votes.',
  slots: (first: number, last: number) => (first === last ? `slot ${first}` : `slots ${first} to ${last}`),
  say: {
    nothing: 'No messages yet. They appear here as soon as something is sold.',
    founded: 'Slot 1 names the first members. All of them have signed it.',
    noMajority: (reached: number, members: number) =>
      `This kiosk reaches ${reached} of ${members} kiosks. Without a majority, nothing can be chosen.`,
    forward: (from: number, to: number) => `Kiosk ${from} passes a request to kiosk ${to}, because only the leader proposes.`,
    accept: (leader: number, what: string) => `Kiosk ${leader}, the leader, asks the others to accept ${what}.`,
    accepted: (voter: number, what: string) => `Kiosk ${voter} has accepted ${what}. To be chosen, it takes a majority.`,
    chosenByVotes: (slot: number, votes: number, members: number) => `Slot ${slot} is chosen: ${votes} of ${members} accepted it.`,
    chosen: (slot: number) => `Slot ${slot} is chosen: the leader says that a majority accepted it.`,
    stable: 'The leader is stable, so there was no Prepare.',
    finishedSale: (slot: number, leader: number) =>
      `The sale in slot ${slot} is saved. The old leader left it open; kiosk ${leader} found it with Prepare, and finished it.`,
    finished: (slot: number, leader: number) =>
      `The old leader left slot ${slot} open. Kiosk ${leader} found it with Prepare, and finished it.`,
    fetching: (kiosk: number, from: number) => `Kiosk ${kiosk} is behind, and fetches chosen slots from kiosk ${from}.`,
    fetched: (kiosk: number, what: string) => `Kiosk ${kiosk} has fetched ${what}, chosen without it.`,
    prepare: (candidate: number, ballot: string) =>
      `Kiosk ${candidate} asks for promises in ballot ${ballot}, to shut out older leaders and learn what they left open.`,
    prepareAfterLoss: (candidate: number, lost: number, ballot: string) =>
      `Kiosk ${candidate} stopped hearing kiosk ${lost}. It asks for promises in ballot ${ballot}, to shut that one out and learn what it left open.`,
    prepareAgain: (leader: number, kiosk: number) => `Kiosk ${leader} already leads, and asks kiosk ${kiosk} for its promise too.`,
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
    answers: (kiosk: number) => `Kiosk ${kiosk} answers again.`,
    connected: (kiosk: number) => `The link to kiosk ${kiosk} is open.`,
    disconnected: (kiosk: number) => `The link to kiosk ${kiosk} has closed.`,
  },
};
