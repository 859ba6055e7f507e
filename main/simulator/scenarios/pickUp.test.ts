// @slow: it runs for seconds.

import { it } from 'vitest';
import { ALL_SEEDS } from './harness';
import { handOverRestTwice, handOverTwice, handOverWhileCutOff } from './pickUp';

it.for(ALL_SEEDS)('of two kiosks that hand over one pick-up at once, one prints all originals: seed %i', (seed) => handOverTwice(seed));

it('a cut-off kiosk does not hand over a pick-up, even one that it has sold', () => handOverWhileCutOff());

it('of two kiosks that hand over the rest of a pick-up at once, one prints all of it', () => handOverRestTwice());
