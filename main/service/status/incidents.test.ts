import { expect, it } from 'vitest';
import { type IncidentReport, incidentReportSchema, LINK_REASONS, MESSAGE_REASONS } from '../../../shared/domain/site/incidents';
import { incidents as texts } from '../../../shared/i18n/en/incidents';
import { describeIncident } from '../../../shared/i18n/incidentText';
import { tempPath } from '../../../shared/testing/folder';
import { type IncidentFile, Incidents, openIncidentFile } from './incidents';

const HOUR_MS = 3_600_000;
const EXPECTED = ['retired', 'left_behind'] as const;
const scan = (address: string) => ({ kind: 'refused-link', reason: 'no-key', address }) as const;

function createKiosk(self: number, file?: IncidentFile) {
  const state = { now: 0, writes: 0, reports: new Map<number, IncidentReport>() };
  const save = async () => {
    state.writes += 1;
  };
  const now = () => state.now;
  const isKnown = (kiosk: number) => kiosk === self || state.reports.has(kiosk);
  const incidents = new Incidents({
    self,
    file: file ?? { saved: null, save },
    now,
    siteTime: now,
    listReports: () => state.reports,
    isKnown,
  });
  return Object.assign(state, {
    incidents,
    hear(other: { readonly incidents: Incidents; readonly self: number }) {
      state.reports.set(other.self, incidentReportSchema.parse(other.incidents.report()));
      incidents.tick();
    },
    self,
    markAllSeen: () => incidents.markSeen(incidents.view().flatMap(({ marks }) => marks)),
    countNew: () => incidents.view().reduce((sum, { unseen }) => sum + unseen, 0),
  });
}

it('folds equal incidents, takes one or two wrong PINs for typos, and keeps everything over a restart', async () => {
  const open = async () => createKiosk(1, await openIncidentFile(tempPath(), () => {}));
  const kiosk = await open();
  kiosk.incidents.onMeshIncident(scan('10.0.0.9'));
  for (const clerk of ['mia', 'ann', 'mia', 'ann', 'mia']) {
    kiosk.now += 1_000;
    await kiosk.incidents.onWrongPin(clerk);
  }
  const restarted = await open();
  expect(restarted.incidents.view()).toMatchObject([
    { at: [1], kind: 'wrong-pin', clerk: 'mia', count: 3, unseen: 3, firstAt: 1_000, lastAt: 5_000, needsAttention: true },
    { ...scan('10.0.0.9'), count: 1, needsAttention: true },
    { clerk: 'ann', count: 2, unseen: 2, needsAttention: false },
  ]);
  await restarted.markAllSeen();
  expect((await open()).incidents.view().map(({ unseen }) => unseen)).toEqual([0, 0, 0]);
});

it('stays small and rarely writes under a flood of everything, loses no count, and drops nothing unseen', async () => {
  const kiosk = createKiosk(1);
  const { incidents } = kiosk;
  incidents.onMeshIncident(scan('first'));
  const first = incidents.view()[0]!;
  for (let index = 0; index < 1_000; index += 1) {
    const [address, id] = [`${index}`.padEnd(500, 'x'), 1 + (index % 255)];
    for (const reason of LINK_REASONS) incidents.onMeshIncident({ kind: 'refused-link', reason, address });
    for (const reason of MESSAGE_REASONS) incidents.onMeshIncident({ kind: 'refused-message', reason, kiosk: id });
    kiosk.now += 60;
    incidents.tick();
  }
  expect(kiosk.writes).toBeLessThanOrEqual(6);
  for (let index = 0; index < 1_000; index += 1) await incidents.onWrongPin(`clerk${index}`);
  expect(kiosk.countNew()).toBe(1 + 1_000 * (LINK_REASONS.length - EXPECTED.length + MESSAGE_REASONS.length + 1));
  expect(incidents.view()).toContainEqual(first);
  expect(JSON.stringify(incidentReportSchema.parse(incidents.report())).length).toBeLessThan(40_000);
});

it('a flood of one kind or reason leaves room for the others, and rows that were seen make way', async () => {
  const { incidents, markAllSeen } = createKiosk(1);
  for (let index = 0; index < 100; index += 1) incidents.onMeshIncident(scan(`10.0.0.${index}`));
  const theft = { kind: 'refused-link', reason: 'stolen', kiosk: 3, address: '10.0.0.3' } as const;
  incidents.onMeshIncident(theft);
  expect(incidents.view()[0]).toMatchObject(theft);
  await markAllSeen();
  const { length } = incidents.view();
  for (let index = 0; index < 100; index += 1) incidents.onMeshIncident(scan(`10.0.1.${index}`));
  expect(incidents.view()).toHaveLength(length);
  expect(incidents.view()).toEqual(expect.arrayContaining([expect.objectContaining(theft), expect.objectContaining(scan('10.0.1.0'))]));
});

it('a machine that keeps trying is news again only after a pause, but each wrong PIN is', async () => {
  const kiosk = createKiosk(1);
  const { incidents } = kiosk;
  incidents.onMeshIncident(scan('10.0.0.9'));
  await incidents.onWrongPin('mia');
  await kiosk.markAllSeen();
  incidents.onMeshIncident(scan('10.0.0.9'));
  expect(kiosk.countNew()).toBe(0);
  await incidents.onWrongPin('mia');
  expect(kiosk.countNew()).toBe(1);
  kiosk.now += HOUR_MS;
  incidents.onMeshIncident(scan('10.0.0.9'));
  expect(kiosk.countNew()).toBe(2);
});

it('shows a kiosk in one row, at whichever kiosks and from whichever addresses it is refused', async () => {
  const [one, two] = [createKiosk(1), createKiosk(2)];
  const stolen = { kind: 'refused-link', reason: 'stolen', kiosk: 3 } as const;
  for (const { incidents } of [one, two]) for (const address of ['10.0.0.3', 'fe80::3']) incidents.onMeshIncident({ ...stolen, address });
  two.now = 5_000;
  two.incidents.onMeshIncident({ ...stolen, address: '10.0.0.33' });
  one.hear(two);
  expect(one.incidents.view()).toMatchObject([{ ...stolen, address: '10.0.0.33', at: [1, 2], count: 5, firstAt: 0, lastAt: 5_000 }]);
  await one.markAllSeen();
  two.hear(one);
  expect([one.countNew(), two.countNew()]).toEqual([0, 0]);
});

it('what a manager marks at one kiosk is seen at all, except what has happened since', async () => {
  const [one, two] = [createKiosk(1), createKiosk(2)];
  for (const clerk of ['mia', 'ann']) await two.incidents.onWrongPin(clerk);
  one.hear(two);
  expect(one.incidents.view()).toMatchObject([{ at: [2] }, { at: [2] }]);
  await two.incidents.onWrongPin('mia');
  await one.markAllSeen();
  expect(one.countNew()).toBe(0);
  two.hear(one);
  one.hear(two);
  for (const kiosk of [one, two]) expect(kiosk.incidents.view().filter(({ unseen }) => unseen > 0)).toMatchObject([{ clerk: 'mia' }]);
  expect(one.incidents.report().marks).toEqual([]);
});

it('keeps the unseen incidents of a kiosk that is no longer a member, also over a restart, until they are seen at any kiosk', async () => {
  const open = async () => createKiosk(1, await openIncidentFile(tempPath(), () => {}));
  const [one, two, stolen] = [await open(), createKiosk(2), createKiosk(3)];
  for (let count = 0; count < 3; count += 1) await stolen.incidents.onWrongPin('mia');
  for (const kiosk of [one, two]) {
    kiosk.now += HOUR_MS;
    kiosk.hear(stolen);
    kiosk.reports.delete(3);
    kiosk.incidents.tick();
  }
  await one.incidents.onWrongPin('ann');
  const restarted = await open();
  for (const { incidents } of [one, two, restarted])
    expect(incidents.view()[0]).toMatchObject({ at: [3], clerk: 'mia', unseen: 3, needsAttention: true });
  await restarted.markAllSeen();
  two.hear(restarted);
  two.reports.clear();
  expect([restarted.countNew(), two.countNew(), (await open()).countNew()]).toEqual([0, 0, 0]);
});

it.each(EXPECTED)('does not count a kiosk that is %s, and gives no notice of a saved row that another kiosk reports', (reason) => {
  const { incidents, reports } = createKiosk(1);
  const call = { kind: 'refused-link', reason, kiosk: 3, address: '10.0.0.3' } as const;
  incidents.onMeshIncident(call);
  expect(incidents.report().rows).toEqual([]);
  reports.set(2, { rows: [{ ...call, count: 128, unseen: 128, firstAt: 0, lastAt: 0, serial: 1 }], marks: [] });
  expect(incidents.view()).toMatchObject([{ needsAttention: false }]);
});

it('names each folder that was set aside, and another remedy once its kiosk has left the site', async () => {
  const [one, two] = [createKiosk(1), createKiosk(2)];
  await one.incidents.onLostData({ folder: '/data/aside/1', logsDiffer: true });
  await one.incidents.onLostData();
  await one.incidents.onLostData({ folder: '/data/aside/2' });
  const describeAll = () => two.incidents.view().map((incident) => describeIncident(incident, texts, String).detail);
  two.hear(one);
  expect(describeAll()).toEqual([
    expect.stringMatching(/sold twice.*Enter its sales/),
    expect.stringMatching(/may differ.*Enter its sales/),
  ]);
  two.reports.clear();
  expect(describeAll()).toEqual([1, 2].map((number) => expect.stringContaining(`folder aside/${number} of its old data`)));
});

it('names the disk that has caused a fork apart from a loss that has healed', async () => {
  const [one, two] = [createKiosk(1), createKiosk(2)];
  await one.incidents.onLostVotes();
  await one.incidents.onLostData();
  two.hear(one);
  expect(two.incidents.view().map((incident) => describeIncident(incident, texts, String).detail)).toEqual([
    texts.diskForked,
    texts.healed,
  ]);
});

it('shows a fork as one incident at all kiosks of both sides, and one mark covers it', async () => {
  const [one, two] = [createKiosk(1), createKiosk(2)];
  for (const { incidents } of [one, two])
    for (const kiosk of [3, 4]) incidents.onMeshIncident({ kind: 'refused-message', reason: 'not-allowed', kiosk, logsDiffer: true });
  one.hear(two);
  expect(one.incidents.view()).toMatchObject([{ at: [1, 2, 3, 4], logsDiffer: true, needsAttention: true }]);
  await one.markAllSeen();
  two.hear(one);
  expect([one.countNew(), two.countNew()]).toEqual([0, 0]);
});
