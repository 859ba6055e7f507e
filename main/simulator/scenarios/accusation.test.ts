// @slow: it runs for seconds.

import { describe, it } from 'vitest';
import { awaitSilentAccuser, LEADS, loseLinkToAccuser, loseVoteWithoutFork } from './accusation';
import { SEEDS } from './harness';

describe.each(SEEDS)('a kiosk that has lost a vote without a fork, seed %i', (seed) => {
  it.each(LEADS)('loses its vote as soon as the logs are compared, with an accuser that is %i sales ahead', (lead) =>
    loseVoteWithoutFork(seed, lead),
  );

  it.each(['leader', 'follower'] as const)('neither votes, applies nor sells as a %s, until the time is up', (role) =>
    awaitSilentAccuser(seed, role),
  );

  it('loses its vote when the link closes', () => loseLinkToAccuser(seed));
});
