import { createPublicKey } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { sortByDate } from '../../shared/domain/eventTimes';
import { listPinnedEnrolments } from '../../shared/domain/site';
import { unwrap } from '../cli/command';
import { toLogEntryView } from '../history/logEntryView';
import { RELEASES, unpackReleaseData } from '../kiosk/testing/keptRelease';
import type { AppliedEntry } from '../log/appliedEntry';
import { verifyCode } from '../signing/code';
import { Keyring } from '../site/keyring';
import { encodeSigningKey } from '../site/keys';
import { loadSite } from '../site/load';
import { readArchive, SnapshotFolder } from '../storage';
import { Tickets } from '../tickets';
import { audit } from './audit';
import { openSource } from './source';
import { NO_TRUST_ANCHOR } from './trustAnchor';

/** These tests read data written by earlier releases. If one fails, existing sites can't be upgraded: change the code, not the test. */

const KIOSKS = ['k1', 'k2', 'k3'];

describe.each(RELEASES)('release %s', (version) => {
  let folder: string;
  let release: Awaited<ReturnType<typeof unpackReleaseData>>;
  beforeAll(async () => {
    folder = await mkdtemp(path.join(os.tmpdir(), 'qk-kept-'));
    release = await unpackReleaseData(folder, version);
  });
  afterAll(() => rm(folder, { recursive: true }));

  it('has a log in which each command still gives the same result and the same hash', async () => {
    const { state, log } = release.said.show;
    const sources = await Promise.all(KIOSKS.map((kiosk) => openSource(path.join(folder, kiosk))));
    const cleanAudit = { finding: null, problems: [], totals: { slots: log.length, hash: state.hash } };
    expect(
      await audit(
        sources.map((source) => unwrap(source)),
        NO_TRUST_ANCHOR,
      ),
    ).toMatchObject(KIOSKS.map(() => cleanAudit));
  });

  it.each(KIOSKS)('has a snapshot of %s, from which the rest of the log leads to the same state', async (kiosk) => {
    const { state } = release.said.show;
    const snapshot = await new SnapshotFolder(path.join(folder, kiosk)).load();
    const tickets = new Tickets(snapshot);
    expect(tickets.applied).toBeGreaterThan(state.applied / 3);
    expect(tickets.applied).toBeLessThan(state.applied - 30);
    for await (const entry of readArchive(path.join(folder, kiosk)) as AsyncGenerator<AppliedEntry>)
      if (entry.slot > tickets.applied) tickets.apply(entry.slot, entry.value);
    expect(tickets).toMatchObject({ applied: state.applied, hash: state.hash });
    expect(sortByDate(tickets.events(), tickets.now)).toMatchObject(state.events);
  });

  it('has a log that `show --json` still prints with the same fields', async () => {
    const commandsBySlot = [];
    for await (const entry of readArchive(path.join(folder, 'k1'))) commandsBySlot.push(toLogEntryView(entry).commands);
    expect(commandsBySlot).toStrictEqual(release.said.show.log.map(({ commands }) => commands));
  });

  it('printed tickets that are still valid', async () => {
    const { uid, key, said } = release;
    const pins = key === undefined ? listPinnedEnrolments(unwrap(await loadSite(path.join(folder, 'site', 'site.json')))) : [];
    const oldKeys = key === undefined ? [] : [encodeSigningKey(createPublicKey(key))];
    expect(verifyCode(said.code, new Keyring(uid, pins), oldKeys)).toMatchObject({
      ok: true,
      ticket: { event: 'match' },
    });
  });
});
