import { expect, it } from 'vitest';
import { buy } from '../../tickets/fixtures';
import { TestBoxOffice } from '../../tickets/testing/office';
import { makeRequests } from '../testing/clients';

const BUY = buy('a', '1 match');

/** Puts request `a` in flight, and prepares two results for it: ticket 1 from the ledger, and ticket 11 from the log. */
function startInFlight(soldOffline: boolean) {
  const office = new TestBoxOffice();
  office.sellOffline('a', '1 match');
  const { fakeEngine, requests, start } = makeRequests({ soldOffline });
  const outcome = start(BUY, 5_000);
  requests.onInFlight('a');
  return { requests, outcome, fakeEngine, start, fromLedger: office.ledger.findKnownResult(BUY)!, fromLog: office.execute(BUY)! };
}

it('an offline sale is answered by the ledger, even if the try that was given up is applied first', async () => {
  const { requests, outcome, fromLedger, fromLog } = startInFlight(true);
  requests.onBatch([BUY], [fromLog], 4);
  requests.onLedgerResult(BUY, fromLedger);
  expect(await outcome).toMatchObject({ result: { items: [{ tickets: [1] }] } });
});

it('an offline sale has an unknown outcome if the disk fails after that try was applied', async () => {
  const { requests, outcome, fromLog } = startInFlight(true);
  requests.onBatch([BUY], [fromLog], 4);
  requests.fail();
  expect(await outcome).toEqual({ kind: 'timeout' });
});

it("another request with the same id does not get the ledger's answer to the first", async () => {
  const { requests, fakeEngine, start, fromLedger } = startInFlight(true);
  const otherOutcome = start(buy('a', '2 match'), 5_000);
  requests.onLedgerResult(BUY, fromLedger);
  expect(fakeEngine.proposed).toHaveLength(3);
  requests.fail();
  expect(await otherOutcome).toEqual({ kind: 'timeout' });
});

it('a request that has recalled reserves stays in flight', async () => {
  const { requests, outcome } = startInFlight(false);
  requests.onBatch([BUY], [new TestBoxOffice().execute(buy('a', '95 match'))!], 4);
  requests.fail();
  expect(await outcome).toEqual({ kind: 'timeout' });
});
