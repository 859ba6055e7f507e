// Texts for the step-by-step dialogs on the Kiosks screen.

import { pluralize } from '../pluralize';

export const flows = {
  site: 'This site',
  ownAddress: (addresses: string) => `This kiosk’s address: ${addresses}`,
  kioskName: (id: number, name: string) => (name === `Kiosk ${id}` ? name : `Kiosk ${id} (${name})`),
  pin: 'This needs the PIN of a manager.',
  failureRisk: {
    one: 'With one voting kiosk, a failure stops all sales, and a broken disk can lose everything since the last backup. Three survive one failure.',
    two: 'With two voting kiosks, both are needed: if either fails, sales stop until it is back or you recover the site. Three survive one failure.',
  },
  needsMajority: 'This needs a majority of the kiosks, and this kiosk has none now. Switch the others on, or check the network.',
  restarting: 'The kiosk is restarting …',

  restart: {
    installed: 'Update installed',
    byItself: 'Keep working. The kiosk restarts by itself when nobody is using it.',
    needsManager: 'Update installed: a manager must restart this kiosk',
    startOthers: 'First start any kiosk that is off. That may be enough.',
    missing: (kiosk: number) => `Kiosk ${kiosk} has not come back from its update`,
    missingText: 'No other kiosk restarts by itself. Start it, or have the old version installed again.',
    open: 'Restart for the update',
    text: (from: string, to: string) => `The kiosk changes from version ${from} to ${to}. The shift stays open, but a cart is emptied.`,
    waits: 'Another kiosk is restarting. Wait until it is back.',
    ended: 'A kiosk did not come back from its update in time. The same may happen to this one.',
    needsKiosk: 'Selling may stop at every kiosk until this one is back. Choose a quiet moment.',
    confirm: 'Restart now',
    backSoon: 'It is being updated, and will be back in a moment.',
  },

  finishUpdate: {
    notice: (version: string) => `All running kiosks have version ${version}`,
    noticeText: 'Finish the update once you have seen it work.',
    open: 'Finish the update',
    text: (version: string) => `This makes a backup, and then turns on what is new in version ${version}. Selling goes on meanwhile.`,
    noWayBack: 'Afterwards, the old version can’t be put back.',
    kiosksOff: (kiosks: string) => `Switched off: kiosk ${kiosks}. A kiosk that still has the old version won’t work until it is updated.`,
    noBackups: 'A backup must be made first. Set up backups here, or finish the update at a kiosk that makes them.',
    confirm: 'Back up and finish',
    backingUp: 'Backing up …',
    done: 'The update is finished.',
  },

  venue: {
    title: 'Name, time zone, region',
    ticketLine: 'Line on every ticket (optional)',
    ticketLineHint: 'For example your refund terms, or a sponsor.',
    keepTimes: (n: number) => `Keep the time of day of ${n === 1 ? 'the coming event' : `${n} coming events`}, in the new time zone`,
    done: 'Saved for all kiosks. Tickets that are already printed stay valid.',
  },

  add: {
    title: 'Add a kiosk',
    enter: 'On the new machine, choose “Join a site” or “Start over”, and enter this code.',
    address: 'It must be on this network. If it asks for an address:',
    endsWithLock: 'Tap the screen for more time.',
    timeLeft: (time: string) => `Works once, for ${time} min. Keep this dialog open.`,
    question: 'Is the new machine always on?',
    alwaysOn: {
      title: 'Always on',
      hint: (voters: number, mayFail: number) =>
        `It gets a vote. With ${voters} voters, the site sells while ${mayFail} of them ${mayFail === 1 ? 'is' : 'are'} off.`,
      third: (kiosks: string) =>
        `It gets a vote, and you can then give one to ${kiosks}. Three voters survive a failure. With only two, either machine stops the site.`,
    },
    sometimesOff: {
      title: 'Sometimes off',
      hint: 'It sells without a vote, and may be switched off at any time. Choose this for a laptop.',
    },
    second: {
      question: 'Should the second machine have a vote? You can change that later.',
      vote: { title: 'With a vote', hint: 'Every sale is on two disks. But while either machine is off, the site stops.' },
      noVote: {
        title: 'Without a vote',
        hint: 'It may be off at any time, but sells only while this kiosk is on. A sale may be on this kiosk’s disk alone.',
      },
    },
    proposed: 'Proposed',
    thirdVote: 'With two voters, either machine stops the site. Give a third vote to a machine that is always on.',
    giveVote: (kiosk: string) => `Give ${kiosk} a vote`,
    sellsAtOnce: 'The new kiosk sells at once.',
    expired: 'This code is no longer valid. Get a new one.',
    failed: 'A machine used the code, but the site could not confirm it. Check that the other kiosks are running, and get a new code.',
    newCode: 'New code',
    joining: (kiosk: string) => `${kiosk} has used the code`,
    joiningText: 'It is loading the sales. You may close this dialog.',
    unknownMachine: 'That is not our machine',
    joined: {
      has: (kiosk: string) => `${kiosk} sells, and has a vote.`,
      comes: (kiosk: string) => `${kiosk} sells, and gets its vote by itself.`,
      none: (kiosk: string) => `${kiosk} sells, and may be switched off at any time.`,
    },
    another: 'Add another kiosk',
  },

  replace: {
    open: 'Replace',
    hint: 'A new machine takes its place, and the old one is retired.',
    title: (id: number) => `Replace kiosk ${id}`,
    takesName: (name: string) => `The new machine takes the name “${name}”, whichever name is entered there.`,
    retireLater: (id: number) => `If you close it, retire kiosk ${id} afterwards: choose More in its row, then Retire.`,
    unfinished: (successor: number) => `Kiosk ${successor} replaces it: choose More, then Replace, to finish`,
    joined: (successor: number) => `The new machine has joined as kiosk ${successor}.`,
    retireNow: 'Now retire the old kiosk.',
  },

  retire: {
    open: 'Retire',
    hint: 'It stops selling, and leaves the site for good.',
    title: (id: number) => `Retire kiosk ${id}`,
    connected: (kiosk: string) =>
      `${kiosk} stops selling, returns any reserve, and leaves the site for good. Leave it on until that is done.`,
    unreachable: (kiosk: string) => `${kiosk} does not answer, but its keys still work.`,
    unreachableWithReserve: (kiosk: string) =>
      `${kiosk} does not answer. It may still be selling from its reserve, and its keys still work.`,
    leftBehind: (kiosk: string) =>
      `${kiosk} was left behind by a recovery or a restore. Once it is retired, this site no longer notices if it sells from its own log.`,
    switchOnFirst: (kiosks: string) =>
      `First switch on: ${kiosks}. A kiosk that has been off since before the remaining voters were added knows none of them, and would have to start over.`,
    openShift: (kiosk: string) => `A shift is still open at ${kiosk}. Count and close it under Shift first, while its cash is at hand.`,
    lastBackups: (kiosk: string) => `Only ${kiosk} makes backups. Choose a place for them at another kiosk.`,
    inPossession: 'We have the machine, and it is switched off',
    missing: 'We don’t have it: mark it as stolen',
    afterwards: (cost: string) => `Afterwards: ${cost}`,
    onlyKiosk: 'This is the only kiosk with a vote, so it can’t be retired. First add another one, or give another a vote.',
    done: (kiosk: string) => `${kiosk} is retired.`,
    reserveLeft: (n: number) => `It could not return its reserve. Tickets that wait for you to put them back on sale: ${n}.`,
    disposalHint:
      'The machine still has the site’s data. Before you give it away, wipe or destroy its disk. To use it again, choose “Start over” on it.',
  },

  writeOff: {
    open: 'Put back on sale',
    correct: 'Put more back on sale',
    keep: 'Keep off sale',
    title: 'Put unsold tickets back on sale',
    question:
      'May tickets have been sold that are missing under Sales? Choose None only if you are sure. The cash can’t prove it: a comp brings no money, and a refund can hide a sale.',
    enterFirst: 'If a lost kiosk can be started, let it start over first. If its disk can be read, plug in a stick with its data folder.',
    signInToImport: 'To import sales from a USB stick first, sign in as a manager.',
    import: (file: string) => `Import ${file}`,
    imported: (n: number) => `The data were imported. Sales that were new: ${n}.`,
    differences: (file: string) => `What else differs is listed in ${file}.`,
    inDoubt: (event: string, n: string) => `${event}: ${n} in doubt`,
    none: 'None were sold',
    some: (n: string) => `Some may be: keep ${n} off sale`,
    handedIn: 'The sales were handed in, so None is right, unless a machine ran from an old copy or has a clone.',
    admitted: (n: string) => `A gate has admitted ${n} of them, so all stay off sale until those sales are handed in.`,
    noneOfTheRest: 'None for each unanswered event',
    preview: (freed: string, kept: string) => `To go back on sale: ${freed}. To stay off sale: ${kept}.`,
    raiseTotal:
      'Nobody knows which numbers were sold, so all stay off sale until the old data are handed in. To sell the seats that you know to be empty, raise the event’s total under Events.',
    lowerTotal: 'If you have raised a total in place of these tickets, lower it again under Events, or the event is oversold.',
    leftBehind: 'those that a recovery has left behind',
    neverSellsAgain: (kiosks: string) => `These can never sell again with their old data: ${kiosks}`,
    nothingLeft: 'No tickets are waiting to go back on sale.',
    done: (freed: string, kept: string) => `Back on sale: ${freed}. Kept off sale: ${kept}.`,
  },

  stolen: {
    open: 'Stolen',
    hint: 'It is stolen or missing. Lock it out for good.',
    title: (id: number) => `Mark kiosk ${id} as stolen`,
    text: (kiosk: string) =>
      `${kiosk} will be locked out and removed. Its reserve will stay out of sale, and the gates will refuse tickets that it has not reported. Its other tickets stay valid.`,
    irreversible: 'This can’t be undone. If the machine turns up, it has to start over.',
    enrolled:
      'These kiosks joined through it, and a thief can add kiosks too. Tick only those that you did not add or don’t recognise: they will be locked out for good as well.',
    addedAt: (kiosk: string, time: string) => `${kiosk}, added ${time}`,
    confirm: 'Mark as stolen',
    leftBehind: (kiosk: string) =>
      `${kiosk} was left behind by a recovery or a restore, so this site can’t stop it. It may go on selling the same seats, and the gates refuse its new tickets. If you can get to it, let it start over instead.`,
    notInPossession: 'It is not in our hands',
    leftBehindDone: (kiosk: string) =>
      `${kiosk} is marked as stolen, and no longer holds up sales here. That machine itself may still be selling.`,
    stopsSales:
      'The site would lose its majority, and sales would stop until you switch other kiosks on or recover. Retiring first avoids that.',
    retireFirst: (id: number) => `Retire kiosk ${id} first`,
    afterRetiring: 'It is not locked out yet. Continue, and mark it as stolen.',
    confirmMore: 'Mark these as stolen too',
    done: (kiosk: string) => `${kiosk} is locked out.`,
    onlyHere: (kiosk: string) => `${kiosk} is locked out at this kiosk only.`,
    beforeConnecting:
      'Do the same at every kiosk that is running. Before you connect anything, mark every kiosk that the thief may have reached as stolen too, even if it is off. Then connect the rest or, if they are no majority, recover the site.',
    backups: (id: number) =>
      `The thief has the backup code, and could read any backup that he gets hold of, even a later one. Keep the backups locked away, and write “kiosk ${id} stolen” on the emergency sheet, so that nobody restores a backup that it has signed.`,
    changePins: 'Change the PINs',
    showShifts: 'Show the shifts',
    pins: 'A thief can work out the PINs from its disk, so give everybody a new PIN under Clerks. Then make a new reset code under Backups.',
    shift: 'If a shift is still open there, select it under Shift and close it. Count 0 if its cash is gone.',
  },

  address: {
    open: 'Change address',
    hint: 'It is running at a new network address, and is not found.',
    title: (id: number) => `Change the address of kiosk ${id}`,
    text: (id: number) => `Open Kiosks at kiosk ${id}. Enter the address that is shown there as “This kiosk’s address”.`,
    field: 'New address',
    invalid: 'Enter the address with its port, for example 192.168.1.20:7401.',
    found: (id: number) => `Kiosk ${id} is connected.`,
    trying: (id: number) => `This kiosk is now trying the new address. Kiosk ${id} shows as connected once it answers.`,
  },

  recover: {
    offer: 'Kiosks lost for good? Recover',
    title: 'Recover the site',
    text: 'If you recover, this kiosk goes on alone, without the sales and changes that only the missing kiosks know, such as a game that was called off. First try to bring them back: it is enough to put a disk into another machine.',
    splitBrainWarning:
      'A kiosk that is only cut off may be selling right now. Tickets would then be sold twice. Go and look. If other machines have replaced these, let this kiosk start over instead.',
    notReplaced: 'No other machines have replaced the missing kiosks',
    onlyOne: 'Recover at one kiosk only. Two that recover both sell the same tickets, whatever count you give.',
    isOff: (kiosk: string) => `${kiosk} is switched off or destroyed`,
    progress: (n: number) =>
      `This kiosk has ${pluralize(n, 'log entry', 'log entries')}. If another one has survived, compare this number, and recover at the one with the most.`,
    otherKioskAhead: (kiosk: string) => `${kiosk} may know more sales than this one. Recover there instead.`,
    notNeeded: 'This kiosk has a majority, so there is nothing to recover.',
    unseenHint:
      'How many tickets may the missing kiosks have sold without this one? Count comps, and tickets that were refunded again. So many are frozen, and not sold. The suggestion is a quarter of those left. If in doubt, enter more: you can put them back on sale later, but too few may sell seats twice.',
    unseen: (event: string, left: string) => `${event}: tickets that may have been sold, of ${left} left`,
    total: (n: string) => `Frozen in all: ${n}.`,
    margin: (n: string) => `That includes a margin of ${n}, for reserves that the lost kiosks may have borrowed.`,
    confirm: 'Recover',
    done: 'The site is recovered. This kiosk sells all tickets that are not frozen.',
    quotas: (events: string) => `Lower the quotas of ${events} under Events, because nobody knows how many of the lost sales they include.`,
    reserves: 'Once the lost sales are handed in, or you are sure that there were none, put the other tickets back on sale under Kiosks.',
    addKiosks: 'Add kiosks until three have a vote again. Until then, one more failure stops all sales.',
    others:
      'If one of the other kiosks turns up, choose Start over there. It then hands in its sales and changes, unless it is marked as stolen.',
    gates:
      'The gates admit the tickets of lost sales if their numbers are frozen, but refuse those printed by a kiosk that is marked as stolen.',
  },

  restore: {
    open: 'Restore',
    hint: 'No kiosk has the sales any more. Use a backup, or this machine’s old data.',
    title: 'Restore the site',
    stop: 'This kiosk stops. Choose Restore on the next screen, or go back there.',
    choose: 'Choose a backup, or the data that this machine has set aside. The newest is listed first.',
    isFinal: 'A restore is final. If another kiosk still has the sales, start that one instead: this kiosk then loads them by itself.',
    notInstalled:
      'This kiosk was started from a terminal. Stop it, and run the program restore with a backup, or with the newest folder under “aside” in its data folder. Start the demo with --reset instead.',
  },

  startOver: {
    open: 'Start over',
    hint: 'Hand in this machine’s sales, and go on as a new kiosk. Or restore the site.',
    stop: 'This kiosk stops, and asks for a code from “Add kiosk” at a kiosk of the site that you keep.',
    handIn:
      'It hands in the sales and changes that the site lacks, unless it is marked as stolen there. Its old data stay on this machine.',
    join: 'It gets a new number, and keeps its name and its settings.',
    restore: 'If all other kiosks are lost, choose Restore on the next screen. Until you choose, you can go back.',
    onlyKiosk: 'This is the only kiosk with a vote, so its site stops selling. Go on only if you keep another site, or want to restore.',
    majorityAtRisk:
      'This kiosk’s site can’t sell without it. Go on if you keep another site. Otherwise start the kiosks that are off, or retire this kiosk first.',
    notInstalled:
      'This kiosk was started from a terminal. Get a code with “Add kiosk” at a kiosk of the site that you keep, and stop this one. Start it as before, but add --join HOST --code-file FILE --start-over. Start the demo with --reset instead.',
    confirm: 'Stop this kiosk',
  },

  handIn: {
    startsOver: (kiosk: string) => `${kiosk} is starting over`,
    question: 'Accept what is handed in?',
    keepOpen: 'Keep this dialog open.',
    lacks: 'It hands in what this site lacks:',
    sales: (n: number, total: string) => `${n === 1 ? '1 sale' : `${n} sales`} for ${total}`,
    refunded: (n: number) => (n === 1 ? '1 refunded ticket' : `${n} refunded tickets`),
    used: (n: number) => (n === 1 ? '1 used ticket' : `${n} used tickets`),
    printed: (n: number) => (n === 1 ? '1 printed ticket' : `${n} printed tickets`),
    exits: (n: number) => (n === 1 ? '1 exit' : `${n} exits`),
    undone: (n: number) => (n === 1 ? '1 undone scan' : `${n} undone scans`),
    shifts: (n: number, total: string) =>
      n === 1 ? `1 shift with starting cash of ${total}` : `${n} shifts with starting cash of ${total}`,
    damaged: 'Its data are damaged or were changed, so sales may be missing. Check the tickets before you put any back on sale.',
    uncertain: (what: string) =>
      `May have happened just before that kiosk stopped: ${what}. Its data don’t say for sure, so this is only listed in a file, and not entered. Check the list against the drawer and the card terminal.`,
    numbers: {
      'on sale': (tickets: string) => `Still on sale: ${tickets}.`,
      'sold again': (tickets: string) => `Sold to somebody else: ${tickets}.`,
      'not on sale': (tickets: string) => `Not on sale: ${tickets}.`,
    },
    paid: 'If a customer has paid, first import the other old kiosks, which may have the sale, and then this one again. If the sale is still named, take back any old tickets, and sell new ones with the same kind of payment, without charging again. For a card, answer Approved. Move cash from the old drawer into yours before the old shift is closed, or its Z report will be over. If no seat is left even so, pay the money back, and enter nothing.',
    refundedTwice: (n: number, total: string) =>
      `${n === 1 ? '1 ticket was' : `${n} tickets were`} refunded twice, there and here. So ${total} more was paid out than the books say.`,
    leftBehind: (ids: string) =>
      `These data name kiosks that are new to this site: ${ids}. They count as left behind, and one that runs with another log stops the sales here. Retiring it ends that.`,
    stolen: (id: number) => `the theft of kiosk ${id}`,
    lost: (sales: string, events: string) =>
      `Not entered: ${sales}, because this site lacks their events: ${events}. Import that machine’s old data once they can be entered, before you sell tickets for those events.`,
    distrusted: (sales: string | null) =>
      `Its log differs from this site’s${sales === null ? '' : `, and has ${sales} more`}. It was not entered, because a stolen or retired kiosk may have forged it. Import its old data only if you are sure that no thief has reached it.`,
    differences: (file: string) => `What was not entered is listed in ${file}`,
    offSale: (seats: string) =>
      `These refunded seats stay off sale, because the other side may have sold them again: ${seats}. Once all its machines have handed in, raise the total under Events by as many to sell them.`,
    acceptText: 'If you accept, the sales count at the gate, for refunds and in the reports. Accept only if you trust the machine.',
    declineText: 'If you decline, it starts over without them, and its tickets stay unknown here. Its data stay on its disk.',
    acceptList: 'If you accept, that list is saved. It starts over either way.',
    accept: 'Accept',
    decline: 'Decline',
    wasKiosk: (id: number) => `It was kiosk ${id}.`,
    outcomes: {
      accepted: 'What it has handed in is entered.',
      declined: 'Its data were declined, and stay on its disk.',
      none: 'It had nothing to hand in.',
      stolen: 'That kiosk is marked as stolen, so it has handed in nothing.',
    },
    stranded: (kiosks: string) =>
      `Switched off, and older than every remaining voter: kiosk ${kiosks}. Switch each on now, and let one that finds no majority start over.`,
    reserveLeft: 'The rest of its reserve stays blocked until you put it back on sale.',
  },
};
