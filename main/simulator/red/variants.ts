/** Every red variant. `red.test.ts` checks that each is caught, and `patch.test.ts` that each still applies. */
import type { Statement } from '../../core/engine';
import type { Key, Target } from '../scenarios/adversary';
import { ACCUSATION_VARIANTS } from './accusations';
import { GATE_VARIANTS } from './gate';
import { LEARNING_VARIANTS } from './learning';
import { MERGE_VARIANTS } from './merges';
import { patch, type Scenarios } from './patch';
import { PAXOS_VARIANTS } from './paxos';
import { PICK_UP_VARIANTS } from './pickUps';
import { anyOf, DISAGREEMENT, type RedVariant } from './variant';
import { WITHHELD_VARIANTS } from './withheld';

const ENGINE = 'main/core/engine/engine.ts';
const FORWARDER = 'main/core/engine/proposals/forwarder.ts';
const BORROWER = 'main/core/engine/offline/borrower.ts';
const OFFLINE = 'main/core/engine/offline/offlineHandler.ts';
const WRITE_QUEUE = 'main/paxos/writeQueue.ts';
/** The simulated kiosk. It stands in for the product's storage, which the simulator does not run. */
const DISK = 'main/simulator/kiosk.ts';
const LEDGER = 'main/core/formats/ledger.ts';
const ADMISSIONS = 'main/core/tickets/gate/admissions.ts';
const ADMIT = 'main/core/tickets/gate/commands/admit.ts';
const SCANS = 'main/core/tickets/gate/scans.ts';
const LISTS = 'main/core/tickets/gate/commands/list.ts';
const HAND_IN = 'main/core/tickets/sales/commands/handIn.ts';
const HOLDS = 'main/core/tickets/events/holds.ts';
const POOL = 'main/core/tickets/events/pool.ts';
const RESERVES = 'main/core/tickets/reserves/reserves.ts';
const ROSTER = 'main/core/tickets/site/roster.ts';
const SALES = 'main/core/tickets/sales/sales.ts';
const SHOP_STATE = 'main/core/tickets/shopState.ts';
const SITE = 'main/core/tickets/site/state.ts';

const USED_TWICE = /should be refused as already_used|got .*"reason":"not_inside"|cancel should be refused as printed|"used":\[\{/;
/** Matches the errors raised when the product and the model disagree about which tickets are on hold, and so about how many are left. */
const HOLD_IGNORED = /(hold|buy) should (succeed|be refused as (sold_out|not_enough|unknown_hold))/;

const sellThroughCheckpoints = (code: Scenarios) => code.sellThroughCheckpoints(1);

const ENGINE_VARIANTS: readonly RedVariant[] = [
  {
    name: 'votes before the disk has synced',
    patches: [patch(WRITE_QUEUE, 'envelope.afterLsn > this.durableLsn', 'false')],
    caughtBy: /durable first/,
  },
  {
    name: 'sends a vote once the record before it is durable',
    patches: [patch(WRITE_QUEUE, 'envelope.afterLsn > this.durableLsn', '$& + 1')],
    caughtBy: /durable first/,
  },
  {
    name: 'continues from a snapshot that is not durable',
    patches: [
      patch(ENGINE, 'installs: toInstall !== null', 'installs: false'),
      patch(
        ENGINE,
        "push({ type: 'save-snapshot', snapshot });",
        '$& if (toInstall) { this.stepLog(this.install(snapshot)); this.drain(false); }',
      ),
    ],
    caughtBy: /durable first/,
  },
  {
    name: 'removes a member while only half of the others have the whole history',
    patches: [patch('main/core/engine/proposals/changes.ts', '2 * withFullHistory.length >', '$&=')],
    scenario: (code) => code.removeWithHalfTheHistory(1),
    caughtBy: /lack the history/,
  },
  {
    name: 'counts the history of a member that needs a snapshot',
    patches: [patch('main/core/engine/proposals/changes.ts', ' && status.applied + config.keptSlots >= replica.commitIndex', '')],
    scenario: (code) => code.removeBeforeSnapshot(1),
    caughtBy: /lack the history/,
  },
  {
    name: 'says "nothing was sold" for a request in flight',
    patches: [patch('main/core/engine/proposals/pendingRequests.ts', '!this.byId.get(command.requestId)?.isInFlight &&', '')],
    caughtBy: /nothing was done/,
  },
  {
    name: 'has a split-brain guard that ignores a dispute',
    patches: [patch('main/core/engine/trust/splitBrainGuard.ts', 'disputedBy.length > 0', 'false')],
    scenario: (scenarios) => scenarios.sellDuringDispute(1),
    caughtBy: /dispute:/,
  },
  {
    name: "has a door that does not check the log's schema",
    patches: [patch('main/core/engine/proposals/door.ts', 'issue !== undefined', 'false')],
    scenario: ({ submitInvalidCommand }) => submitInvalidCommand(1),
    caughtBy: /too_big/,
  },
  {
    name: 'sells in sight of another log',
    patches: [patch(ENGINE, "command.op === 'buy' && this.guard.otherLog !== null", 'false')],
    scenario: ({ meetOtherLog }) => meetOtherLog(1),
    caughtBy: /two logs in sight|equal state|one value per slot/,
  },
  {
    name: 'is stopped by an old machine without a majority',
    patches: [patch('main/core/engine/trust/splitBrainGuard.ts', '!hasLeader || ', '')],
    scenario: ({ startOldMinority }) => startOldMinority(1),
    caughtBy: /who stops/,
  },
  {
    name: 'leaves only the voters behind in a recovery',
    patches: [patch(ROSTER, 'if (kiosk !== survivor)', 'if (kiosk !== survivor && kiosk <= 3)')],
    scenario: ({ addLeftBehindKiosk }) => addLeftBehindKiosk(1),
    caughtBy: /a recovery is final|has no answer|model:/,
  },
  {
    name: "drops an earlier leader's sales in a recovery",
    patches: [patch(FORWARDER, '&& this.introduced.has(command)', '')],
    caughtBy: /recovery keeps confirmed sales/,
  },
  {
    name: 'journals a forwarded buy twice in a row',
    patches: [
      patch(
        'main/core/engine/proposals/pendingRequests.ts',
        "request.kept = { command, place: 'writing' };",
        "$& this.deps.enqueueInput({ type: 'write', record: { t: 'pending', command }, isDeferred });",
      ),
    ],
    scenario: sellThroughCheckpoints,
    caughtBy: /pending pair:/,
  },
  {
    name: 'repeats the pending records of a checkpoint before the observed votes',
    patches: [
      patch(
        ENGINE,
        "this.enqueueInput({ type: 'snapshot', snapshot });\n    this.requests.onCheckpoint();",
        "this.requests.onCheckpoint(); this.enqueueInput({ type: 'snapshot', snapshot });",
      ),
    ],
    scenario: sellThroughCheckpoints,
    caughtBy: /pending pair:/,
  },
  {
    name: 'drops what it has only accepted in a recovery',
    patches: [patch('main/paxos/recovery.ts', 'replacements?.get(slot) ?? value', 'NO_OP')],
    caughtBy: /recovery keeps confirmed sales/,
  },
];

const DISK_VARIANTS: readonly RedVariant[] = [
  {
    name: 'continues from an older copy of its disk',
    patches: [patch(DISK, 'this.disk.written < this.highWaterMark', 'false')],
    scenario: (scenarios) => scenarios.restoreOlderDisk(),
    caughtBy: /promise never falls|amnesia/,
  },
  {
    name: 'forgets its promises on restart',
    patches: [patch(DISK, 'records: [...disk.records]', "$&.filter(({ t }) => t !== 'promise')")],
    caughtBy: /promise never falls|ballot reuse/,
  },
  {
    name: 'forgets what it accepted on restart',
    patches: [
      patch(
        DISK,
        'records: [...disk.records]',
        "$&.map((record) => (record.t === 'accept' ? { t: 'promise', ballot: record.ballot } : record))",
      ),
    ],
    // The peers remember this kiosk's votes, so they often detect the loss (as `amnesia`) before any harm is done.
    caughtBy: anyOf(DISAGREEMENT, /amnesia/),
  },
  {
    name: 'drops journal records above the snapshot',
    patches: [patch(DISK, 'int(0, maxDropped)', 'int(0, disk.records.length)')],
    caughtBy: anyOf(DISAGREEMENT, /promise never falls|amnesia/),
  },
  {
    name: 'forgets the promise in a dropped part of the journal',
    patches: [patch(DISK, 'promised: disk.promised', 'promised: ZERO_BALLOT')],
    caughtBy: /promise never falls|ballot reuse|amnesia|has lost data/,
  },
  {
    name: 'treats a failed write as durable',
    patches: [patch(DISK, 'if (!this.isDiskFailing)', ''), patch(DISK, 'this.store(records)', 'if (!this.isDiskFailing) $&')],
    caughtBy: /durable first|quorum:/,
  },
];

const TICKET_VARIANTS: readonly RedVariant[] = [
  {
    name: 'forgets a cancel that came before its buy',
    patches: [patch(SALES, "this.write(sale, 'never');", '')],
    faults: { otherRequestChance: 1 },
    caughtBy: /should be a duplicate.*expected \{"ok":false,"reason":"cancelled"/,
  },
  {
    name: 'does not count print claims',
    patches: [patch(SALES, 'previousClaims + 1', 'previousClaims')],
    faults: { otherRequestChance: 1 },
    caughtBy: /print should succeed.*got .*"copies":\[0|cancel should be refused as printed|confirm should succeed/,
  },
  {
    name: 'cancels a sale after a print claim',
    patches: [patch(SALES, 'row === null ? null : this.read(row)', 'row === null ? null : { ...this.read(row), claims: [] }')],
    scenario: (scenarios) => scenarios.cancelPrintedSale(),
    caughtBy: /printed stays sold|cancel should be refused as printed/,
  },
  {
    name: 'admits two people with one ticket',
    patches: [patch(ADMIT, '(entry && refuseUsed(pool, toAdmission(entry)))', 'null')],
    scenario: (scenarios) => scenarios.scanAtTwoGates(),
    caughtBy: USED_TWICE,
  },
  {
    name: 'sells in a closed shift',
    patches: [patch('main/core/tickets/money/shifts.ts', 'return this.open.has(shift)', 'return true')],
    faults: { otherRequestChance: 1 },
    caughtBy: /should be refused as no_shift/,
  },
  {
    name: 'sells held tickets to others',
    patches: [patch(HOLDS, 'add(hold: Hold): void {', '$& return;')],
    faults: { otherRequestChance: 1 },
    caughtBy: HOLD_IGNORED,
  },
  {
    name: 'sells after the end, and never ends a hold',
    patches: [patch(SHOP_STATE, 'this.inventory.setTime(now);', '')],
    faults: { otherRequestChance: 1 },
    caughtBy: anyOf(/should be refused as closed/, HOLD_IGNORED),
  },
  {
    name: 'lets a request that cancels itself take effect twice',
    patches: [patch('main/core/tickets/sales/commands/reversal.ts', 'target === requestId', 'false')],
    caughtBy: /takes effect a second time/,
  },
  {
    name: 'sells a package without the events that are sold out',
    patches: [patch('main/core/tickets/sales/commands/buy.ts', 'found.pools', '$&.filter((pool) => pool.remaining > 0)')],
    scenario: ({ sellSeasonTickets }) => sellSeasonTickets(),
    caughtBy: /buy should be refused as sold_out/,
  },
  {
    name: 'sells a number again that another log has refunded',
    patches: [patch(HAND_IN, 'state.reserves.frozen.add(pool.spec.id, number)', '')],
    scenario: (scenarios) => scenarios.handInRefunds(),
    caughtBy: /buy should succeed/,
  },
  {
    name: 'takes a refunded ticket of a hand-in for sold twice',
    patches: [patch(HAND_IN, 'return refunded.filter(', 'return [].filter(')],
    scenario: (scenarios) => scenarios.handInRefunds(),
    caughtBy: /must not have the note sold_twice/,
  },
  {
    name: 'admits a ticket again that another log has admitted',
    patches: [patch(HAND_IN, 'asked of history.admissions', 'asked of []')],
    scenario: (scenarios) => scenarios.handInRefunds(),
    caughtBy: /should be refused as already_used/,
  },
  {
    name: 'forgets refusals',
    patches: [patch(SHOP_STATE, '?? this.recentResults.find(id, this.slot)', '')],
    caughtBy: /should be a duplicate|one answer/,
  },
  {
    name: 'returns tickets twice',
    patches: [patch(SALES, "status: Exclude<SaleStatus, 'live'>): void {", '$& return;')],
    scenario: (scenarios) => scenarios.refundTwice(),
    caughtBy: /refused as already_void|is returned but/,
  },
  {
    name: 'gives out the ids of lost sales again',
    patches: [patch(SITE, 'this.logTags.add(slot, tag);', '')],
    scenario: (scenarios) => scenarios.sellAfterRecovery(),
    caughtBy: /buy should succeed.*"sale":"\d+\.1\.r/,
  },
  {
    name: 'forgets a theft',
    patches: [patch('main/core/tickets/site/commands/roster.ts', "state.roster.revoke(kiosk, 'stolen', slot)", '')],
    scenario: (scenarios) => scenarios.enrolAtStolenKiosk(),
    caughtBy: /stolen: |should be refused as not_allowed/,
  },
];

const SET_BACK = 'if (now < before) this.holds.restore(now, this.available);';
const jumpByAYear = ({ jumpAndReturn, YEAR_MS }: Scenarios) => jumpAndReturn(1, {}, 3, YEAR_MS);

const CLOCK_VARIANTS: readonly RedVariant[] = [
  {
    name: 'keeps sales ended after the time is set back',
    patches: [patch(POOL, 'now: before } = this;', '$& if (now < before && this.haveSalesEnded) this.close();')],
  },
  { name: 'lets the time undo a manual close', patches: [patch(POOL, SET_BACK, '$& if (now < before) this.isOpen = true;')] },
  { name: 'forgets the holds that lapsed', patches: [patch(POOL, SET_BACK, 'if (now < before) this.holds.lapsed = [];')] },
  { name: 'returns a hold whose tickets are sold', patches: [patch(POOL, 'restore(now, this.available)', 'restore(now, Infinity)')] },
].map((variant) => ({ ...variant, scenario: jumpByAYear, caughtBy: /after the clocks were corrected/ }));

const RESERVE_VARIANTS: readonly RedVariant[] = [
  {
    name: 'settles before the closing record is durable',
    patches: [patch(BORROWER, 'canPropose || this.writer.durableCount < this.ledger.length', 'canPropose')],
    caughtBy: /closed first/,
  },
  {
    name: 'answers before the sale is durable',
    patches: [patch('main/core/engine/offline/ledgerWriter.ts', '.after <= this.durableCount', '')],
    caughtBy: /ledger first/,
  },
  {
    name: 'deletes its ledger once the settle is answered',
    patches: [
      patch(
        DISK,
        'ledger: disk.ledger',
        `$&.filter((_, index, records) => index === 0 ||
          index > records.findLastIndex(({ t, reserve }) => t === 'closed' && !this.application.reserves.get(reserve)))`,
      ),
    ],
    scenario: (scenarios) => scenarios.cutPowerAfterSettle(),
    caughtBy: /still open:|sold once:/,
  },
  {
    name: 'ignores the counter of its ledger',
    patches: [patch(LEDGER, 'if (records.length < (expectedCount ?? 0))', 'if (isOriginal) return null; $&')],
    faults: { wipeRate: 0.01 },
    caughtBy: /sold once:|still open:|two originals/,
  },
  {
    name: 'sells from a copied folder',
    patches: [patch(LEDGER, 'if (records.length < (expectedCount ?? 0))', 'if (!isOriginal) return null; $&')],
    scenario: (scenarios) => scenarios.sellFromCopiedFolder(),
    caughtBy: /sold once:|still open:|two originals/,
  },
  {
    name: 'sells from a ledger without a counter',
    patches: [patch(LEDGER, 'expectedCount === null', 'false')],
    scenario: (scenarios) => scenarios.loseCounter(1, 'old'),
    caughtBy: /sold once:/,
  },
  {
    name: 'frees the numbers of a lost reserve',
    patches: [patch(BORROWER, '!this.ledger.mayBeMissingSales(id) ||', 'true ||')],
    scenario: (scenarios) => scenarios.loseCounter(1, 'old'),
    caughtBy: /complete ledger:/,
  },
  {
    name: 'takes a reported sale for a repeated request',
    patches: [patch(SALES, 'this.find(this.deriveRecordedId(offlineSale))', "this.findByRequest(offlineSale.requestId ?? '')")],
    caughtBy: /given back:/,
  },
  { name: 'loses the numbers that come back', patches: [patch(RESERVES, 'pool.release(tickets);', '')], caughtBy: /pool:/ },
  {
    name: 'enters a reported sale again',
    patches: [patch(SALES, 'this.find(this.deriveRecordedId(offlineSale))', 'null')],
    caughtBy: /reported once/,
  },
  { name: 'accepts a late lend', patches: [patch(RESERVES, 'after === this.findNewestId(kiosk)', 'true')], caughtBy: /late lend/ },
  {
    name: 'lends recalled numbers again at once',
    patches: [patch(RESERVES, 'pool.release(tickets);', '$& pool.activeRecall = null;')],
    caughtBy: /recall:/,
  },
  {
    name: 'computes its share from what the other kiosks have left',
    patches: [patch(RESERVES, 'pool.canSellOffline ?', 'pool.available % 2 === 1 && $&')],
    scenario: (scenarios) => scenarios.restWithReserves(),
    caughtBy: /idle:/,
  },
  {
    name: 'gives one number to two machines',
    patches: [patch('main/core/tickets/site/commands/roster.ts', "roster.stateOf(kiosk) !== 'unknown' || ", '')],
    scenario: (scenarios) => scenarios.enrolTwoMachines(),
    caughtBy: /enrol should be refused/,
  },
  {
    name: 'leaves the reserve of a stolen kiosk open',
    patches: [patch(RESERVES, 'const freed =', "if (state === 'stolen') return []; $&")],
    scenario: (scenarios) => scenarios.stealKioskWithReserve(),
    caughtBy: /stolen: reserve .* is open/,
  },
];

/** Printing and scanning without a network. */
const OFFLINE_VARIANTS: readonly RedVariant[] = [
  {
    name: 'forgets its print claims on restart',
    patches: [patch(DISK, 'ledger: disk.ledger', "$&.filter(({ t }) => t !== 'command')")],
    scenario: (scenarios) => scenarios.printAroundRestart(),
    caughtBy: /two originals/,
  },
  {
    name: 'prints the sales of other kiosks offline',
    patches: [patch(OFFLINE, "'confirm') return this.canPrint(command.sale)", "'confirm') return true")],
    scenario: (scenarios) => scenarios.printAtOtherKiosk(),
    caughtBy: /two originals|printed stays sold/,
  },
  {
    name: 'prints originals of a sale without an owner offline',
    patches: [patch(OFFLINE, "? 'copies' : null", "? 'originals' : null")],
    scenario: (scenarios) => scenarios.printWithoutOwner(),
    caughtBy: /two originals/,
  },
  {
    name: 'prints originals from a ledger that may lack claims',
    patches: [patch(OFFLINE, 'this.ledger.isComplete(sale) ?', 'true ?')],
    scenario: (scenarios) => scenarios.loseCounter(1, 'old'),
    caughtBy: /two originals/,
  },
  {
    name: 'sends a print claim before it is journaled',
    patches: [patch('main/core/engine/proposals/traits.ts', "print: { ...USUAL, journal: 'before-sending' }", 'print: USUAL')],
    scenario: (scenarios) => scenarios.printAroundPowerCut(),
    caughtBy: /two originals/,
  },
  {
    name: 'prints offline without regard to the claims in flight',
    patches: [patch(OFFLINE, 'this.siteTime, inFlight', 'this.siteTime, []')],
    scenario: (scenarios) => scenarios.printAroundPowerCut(),
    caughtBy: /two originals/,
  },
  {
    name: 'forgets a page that it has printed offline if one of its tickets is refunded',
    patches: [patch('main/core/tickets/ledger.ts', ', ...listFollowUps(this.shop(), commands[0]!)', '')],
    scenario: (scenarios) => scenarios.printAroundRefund(),
    caughtBy: /two originals/,
  },
  {
    name: 'cancels a sale that it has printed offline',
    patches: [patch(OFFLINE, 'return isClaimed ?', 'return false ?')],
    scenario: (scenarios) => scenarios.cancelAfterOfflinePrint(),
    caughtBy: /printed stays sold/,
  },
  {
    name: 'lets any kiosk print originals and cancel',
    patches: [patch('main/core/tickets/sales/queries.ts', 'const members = own ?', 'const members = false ?')],
    caughtBy: /model: (print|cancel)/,
  },
  {
    name: 'forgets its scans on restart',
    patches: [patch(DISK, 'ledger: disk.ledger', "$&.filter(({ command }) => command?.op !== 'admit')")],
    scenario: (scenarios) => scenarios.scanAroundRestart(),
    caughtBy: /once per gate/,
  },
  {
    name: 'lists no conflicts between gates',
    patches: [patch(ADMIT, 'reserves.raiseAlarm(note, now);', '')],
    caughtBy: /conflicts listed/,
  },
  {
    name: 'forgets who was admitted before the report',
    patches: [patch(ADMISSIONS, 'if (admission !== null) this.set(to, admission);', '')],
    scenario: (scenarios) => scenarios.scanAroundReport(),
    caughtBy: /void should be refused/,
  },
  {
    name: 'admits by its old log while it loads the new one',
    patches: [patch(OFFLINE, '&& this.deps.progress.isLogOutdated', '&& false')],
    scenario: (scenarios) => scenarios.scanWhileLoading(),
    caughtBy: /a loading gate has decided/,
  },
  {
    name: 'sends two scans of one ticket at once',
    patches: [patch(OFFLINE, '.some(isOtherScan)', '.some(() => false)')],
    scenario: (scenarios) => scenarios.scanTwiceAtOnce(),
    caughtBy: /two scans at once/,
  },
  {
    name: "checks out another gate's visitor",
    patches: [patch(SCANS, 'other.slot <= knownSlot', 'true')],
    scenario: (scenarios) => scenarios.checkOutOffline(),
    caughtBy: /conflicts listed/,
  },
  {
    name: 'does not count whom an offline gate has let in with a copy',
    patches: [patch(SCANS, 'else inside += 1;', 'else inside = 1;')],
    scenario: (scenarios) => scenarios.admitCopyOffline(),
    caughtBy: /model: admit/,
  },
  {
    name: 'sells the places of a guest list',
    patches: [patch(POOL, 'this.holds.ticketCount + this.listPlaces', 'this.holds.ticketCount')],
    scenario: (scenarios) => scenarios.sellAroundList(),
    caughtBy: /model: buy/,
  },
  {
    name: 'sells the place of a used code that was removed from its list',
    patches: [patch(LISTS, 'listed + kept.length', 'listed')],
    scenario: (scenarios) => scenarios.sellAroundList(),
    caughtBy: /model: buy|the lists of/,
  },
  {
    name: 'puts half an import into effect',
    patches: [patch(LISTS, 'action.draft.count !== draft.count', 'false')],
    scenario: (scenarios) => scenarios.sellAroundList(),
    caughtBy: /list should be refused/,
  },
];

/** Opens rows of the table of rights to every standing. */
function believe(statements: readonly Statement[], key: Key, target: Target, caughtBy: RegExp): RedVariant {
  const toRow = (statement: Statement) => (statement.includes('-') ? `'${statement}': {` : `${statement}: {`);
  return {
    name: `believes ${statements.join(', ')} from a ${key} key at ${target}`,
    patches: ['hello' as const, ...statements].map((statement) =>
      patch('main/core/engine/trust/rights.ts', toRow(statement), '$& from: STANDINGS, to: STANDINGS }, unused: {'),
    ),
    scenario: ({ Attack, checkRule }) => checkRule(new Attack(key, target), 1, statements),
    caughtBy,
  };
}

const KEYS = 'main/core/engine/trust/keys.ts';
const CHANGES = 'main/core/engine/proposals/changes.ts';

const KEY_VARIANTS: readonly RedVariant[] = [
  believe(['ping', 'accept'], 'stolen spare', 'a follower', /quorum:/),
  believe(['ping', 'prepare'], 'retired spare', 'the leader', /to match object \{ ballot/),
  believe(['ping', 'forward'], 'retired', 'the leader', /expected \[ 6 \]/),
  believe(['ping', 'log-request', 'log-page'], 'unknown', 'a follower', /quorum:/),
  believe(['ping', 'accepted'], 'left-behind', 'a follower', /amnesia:/),
  {
    name: 'lets a retired key stop the sales',
    patches: [patch('main/core/engine/trust/splitBrainGuard.ts', "state === 'known' || state === 'left_behind'", 'true')],
    scenario: ({ Attack, checkRule }) => checkRule(new Attack('retired', 'a kiosk without a leader'), 1, ['greeting']),
    caughtBy: /has no answer/,
  },
  {
    name: 'learns a recovery that its keyring does not come from',
    patches: [patch('main/core/engine/trust/peers.ts', 'this.keys.isLogCurrent && generation', 'false && generation')],
    scenario: ({ offerFalseRecovery }) => {
      if (offerFalseRecovery()) throw new Error('the recovery is learned');
    },
    caughtBy: /the recovery is learned/,
  },
  {
    name: 'takes a snapshot whose epochs revoke its sender',
    patches: [patch('main/core/engine/trust/peers.ts', 'revoked.includes(from)', 'false')],
    scenario: ({ offerSnapshotWithoutRevocation }) => {
      if (offerSnapshotWithoutRevocation('retired')) throw new Error('the snapshot is taken');
    },
    caughtBy: /the snapshot is taken/,
  },
  {
    name: 'goes on with a keyring from a false log',
    patches: [patch(KEYS, '||= this.hasReachedKeyring', '= true')],
    scenario: ({ passOnFalseTheft }) => passOnFalseTheft('stolen'),
    caughtBy: /a false theft is passed on/,
  },
  {
    name: 'gives a first vote while a voter lacks the key',
    patches: [patch(CHANGES, 'keys.listVotersWithoutKey(newcomer.node).length === 0', 'true')],
    scenario: ({ pairBehindVoter }) => pairBehindVoter(1, 'is off'),
    caughtBy: /voters know each other/,
  },
  {
    name: 'reports keys that are not on disk yet',
    patches: [patch(KEYS, '< keyring.savedCount', '>= 0')],
    scenario: ({ pairBehindVoter }) => pairBehindVoter(1, 'has a keyring that hangs'),
    caughtBy: /voters know each other/,
  },
  {
    name: 'gives a vote to a kiosk that lacks keys',
    patches: [patch(CHANGES, 'keys.hasAll(newcomer.node)', 'true')],
    scenario: ({ addKioskWithoutKeys }) => addKioskWithoutKeys(1),
    caughtBy: /voters know each other/,
  },
  {
    name: 'revokes a key while its vote is needed',
    patches: [patch('main/core/tickets/site/commands/change.ts', 'roster.beginRetirement(kiosk)', "roster.revoke(kiosk, 'retired', slot)")],
    scenario: ({ retireNeededVoter }) => retireNeededVoter(1),
    caughtBy: /has no answer/,
  },
  {
    name: 'takes a vote that the majority needs',
    patches: [patch(CHANGES, '!isMajorityRunning(deps, others)', 'false')],
    scenario: ({ takeNeededVote }) => takeNeededVote(1, 'remove'),
    caughtBy: /has no answer/,
  },
  {
    name: 'gives the vote back to an incarnation that was replaced',
    patches: [patch(SITE, 'return holders.at(-1)', 'return false && holders.at(-1)')],
    scenario: ({ returnReplacedVoter }) => returnReplacedVoter(1),
    caughtBy: /the replaced incarnation votes/,
  },
  {
    name: 'adds a kiosk on a request from before its removal',
    patches: [patch(ROSTER, 'issued < slot', 'false')],
    scenario: ({ endAdditionWithoutLeader }) => endAdditionWithoutLeader('change'),
    caughtBy: /the votes/,
  },
  {
    name: 'proposes a membership change behind uncommitted slots',
    patches: [patch('main/core/engine/proposals/batcher.ts', 'leadership.isAnyProposed(() => true)', 'false')],
    scenario: ({ endAdditionWithoutLeader }) => endAdditionWithoutLeader('cancel'),
    caughtBy: /the votes/,
  },
];

const PEERS = 'main/core/engine/trust/peers.ts';
const DIVERGENCE = 'main/core/engine/trust/divergence.ts';
const FORK = { voters: 3, forked: [1], off: [2] };

const FORK_VARIANTS: readonly RedVariant[] = [
  {
    name: 'compares states only at every 64th slot',
    patches: [
      patch(DIVERGENCE, 'const theirs = log.status.appliedHash;', '$& if (theirs !== undefined && theirs.slot % 64 !== 0) return;'),
    ],
    scenario: ({ meetFork }) => meetFork(1, { ...FORK, length: 'shorter' }),
    caughtBy: /must neither grow nor be replaced/,
  },
  {
    name: 'serves a snapshot before it has compared the logs',
    patches: [patch(DIVERGENCE, 'this.deps.readHash(slot);', 'log.isChecked = true;')],
    scenario: ({ meetFork }) => meetFork(1, { ...FORK, length: 'behind a snapshot' }),
    caughtBy: /must neither grow nor be replaced/,
  },
  {
    name: 'is stopped by the hash of a kiosk that is behind',
    patches: [patch(PEERS, 'isHashHeeded(kiosk: KioskId): boolean {', '$& return true;')],
    scenario: ({ meetForkFromBehind }) => meetForkFromBehind(1),
    caughtBy: /it only warns/,
  },
  {
    name: 'exchanges no pages during a dispute',
    patches: [patch('main/paxos/replica.ts', "'pong', 'log-request', 'log-page']", "'pong']")],
    scenario: ({ settleForkFromBehind }) => settleForkFromBehind(1),
    caughtBy: /the outvoted kiosk/,
  },
  {
    name: 'gives a new sale the id of an imported one',
    patches: [patch('main/core/engine/proposals/batcher.ts', 'this.hasImportedId(leadership);', 'false;')],
    scenario: ({ importLongerFork }) => importLongerFork(1),
    caughtBy: /the sales with an id of their own/,
  },
];

export const RED_VARIANTS: readonly RedVariant[] = [
  ...PAXOS_VARIANTS,
  ...LEARNING_VARIANTS,
  ...ENGINE_VARIANTS,
  ...DISK_VARIANTS,
  ...TICKET_VARIANTS,
  ...CLOCK_VARIANTS,
  ...[...RESERVE_VARIANTS, ...OFFLINE_VARIANTS].map((variant) => ({ ...variant, reserves: true })),
  ...KEY_VARIANTS,
  ...FORK_VARIANTS,
  ...WITHHELD_VARIANTS,
  ...PICK_UP_VARIANTS,
  ...GATE_VARIANTS,
  ...ACCUSATION_VARIANTS,
  ...MERGE_VARIANTS,
];
