import { createHash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { checkOutCommit, findReleaseCommit } from '../../main/app/kiosk/testing/releases';
import { LOG_FILES, LOGS_FOLDER, readLines, replay } from '../../main/core/tickets/testing/replay';
import { DEPTH } from '../../shared/testing/depth';
import { tempPath } from '../../shared/testing/folder';
import { skipBecause } from '../../shared/testing/skip';

/** Only this test writes the hashes that `main/core/tickets/replay.test.ts` expects, and it never runs the current state machine. */

const RELEASE = { version: '0.8.0', commit: '0da77594cc2b2bca0d1a76e09f2c7408b0429894' };
/** The digest of the stored logs when this test last compared them with the release. After a change, it compares them at every run. */
const COMPARED_DIGEST = 'd5b81173088f9e7ec68ca3791bd3ca052b479bc00f57fc6cd4c47703fb9ff22f';

it(`the stored logs have the hashes that release ${RELEASE.version} computes`, async (context) => {
  const digest = createHash('sha256')
    .update(JSON.stringify(LOG_FILES.toSorted().map((file) => readLines(file))))
    .digest('hex');
  if (digest === COMPARED_DIGEST && DEPTH !== 'nightly' && process.env.QK_SAVE_HASHES === undefined) return;
  if ((await findReleaseCommit(RELEASE.version)) === null)
    skipBecause(context, `this checkout lacks the commit of release ${RELEASE.version}`);
  const sources = await checkOutCommit(RELEASE.commit, tempPath());
  // These are the folders and names in that release, so they must not follow a move or a renaming.
  const { valueSchema } = await import(path.join(sources, 'main/core/formats/values.ts'));
  const released = await import(path.join(sources, 'main/core/tickets/index.ts'));
  expect(LOG_FILES).not.toEqual([]);
  for (const file of LOG_FILES) {
    const lines = [...replay(readLines(file), { valueSchema, create: () => new released.Tickets() })];
    if (process.env.QK_SAVE_HASHES !== undefined)
      await writeFile(path.join(LOGS_FOLDER, file), lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
    expect(readLines(file), file).toEqual(lines);
  }
  if (digest !== COMPARED_DIGEST && process.env.QK_SAVE_HASHES === undefined) console.log(`COMPARED_DIGEST can now be ${digest}`);
});
