import { expect, it } from 'vitest';
import { LIST_CODES_MAX, MAX_EVENTS, MAX_LISTS } from '../../../shared/constants';
import { MAX_CLERKS } from '../../../shared/domain/clerks/clerks';
import { FREE_EPOCHS } from '../formats/epochs';
import { readHeaderText } from '../formats/snapshot';
import { valueSchema } from '../formats/values';
import { ShopState } from './index';
import { LOG_FILES, readLines, replay } from './testing/replay';

/** If one of these tests fails, an updated kiosk would disagree with its own log and with the other kiosks: change the code, not the data. */

it.for(LOG_FILES)('the logs in %s give the hashes and snapshots of release 0.8.0', (file) => {
  const stored = readLines(file);
  let index = 0;
  for (const line of replay(stored, { valueSchema, create: () => new ShopState() })) {
    expect(line, `line ${index + 1}`).toEqual(stored[index]);
    index += 1;
  }
  expect(stored.at(-1)).toHaveProperty('snapshot');
});

it.for(LOG_FILES)('the fields of the header keep their order in the snapshot of %s', (file) => {
  const order = `format slot time hash version locality pools packages membership logTags clerks resetCodeHash updates openShifts lastShift
    corrections recounts deposits olderShifts reserves reportedSince roster epochs replacements references keepers lists firstRows`.split(
    /\s+/,
  );
  let shop = new ShopState();
  const create = () => {
    shop = new ShopState();
    return shop;
  };
  for (const line of replay(readLines(file), { valueSchema, create })) {
    if (!('snapshot' in line)) continue;
    const keys = Object.keys(JSON.parse(readHeaderText(shop.snapshot()))).filter((key) => order.includes(key));
    expect(keys).toEqual(order.filter((key) => keys.includes(key)));
  }
});

it('the limits that decide results, but that no log of a modest size reaches, are those of release 0.8.0', () => {
  expect({ FREE_EPOCHS, LIST_CODES_MAX, MAX_CLERKS, MAX_EVENTS, MAX_LISTS }).toEqual({
    FREE_EPOCHS: 2_400,
    LIST_CODES_MAX: 100_000,
    MAX_CLERKS: 1_000,
    MAX_EVENTS: 1_000,
    MAX_LISTS: 1_000,
  });
});
