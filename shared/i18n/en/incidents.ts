// Texts for the managers' list of wrong PINs and of refused links.

import { OLDEST_RELEASE } from '../../constants';
import type { LinkReason, MessageReason } from '../../domain/site/incidents';

export const incidents = {
  title: 'Incidents',
  hint: 'Wrong PINs, lost data and suspicious links at all kiosks',
  none: 'Nothing has happened',
  notice: (n: number): string => (n === 1 ? 'New incident' : `${n} new incidents`),
  show: 'Show',
  markSeen: 'Mark as seen',
  unreachable: (kiosks: string) => `Not connected, so incidents there may be missing: ${kiosks}`,
  unseen: (count: string) => `${count} new`,
  at: (kiosk: string) => `At ${kiosk}`,
  times: (n: number, count: string): string => (n === 1 ? 'once' : `${count} times`),
  kiosk: (id: number) => `kiosk ${id}`,
  otherClerks: 'other clerks',
  otherMachines: 'other machines',
  kinds: {
    'lost-data': (source: string) => `Data lost: ${source}`,
    'wrong-pin': (clerk: string) => `Wrong PIN for ${clerk}`,
    'refused-link': (source: string) => `Connection refused: ${source}`,
    'refused-message': (source: string) => `Message ignored: ${source}`,
  },
  healed: 'It has loaded the sales from the others by itself. If this happens again, replace it.',
  logsDiffer: 'Logs differ',
  otherLog:
    'Kiosks had different logs, so tickets may have been sold twice. If a machine is missing from its place, mark it as stolen first. The books lack the sales of one side until its machines have started over, or the folders that they have set aside are imported. If neither has happened, switch all kiosks on, and do what they say.',
  outvoted: 'Its log contradicted the majority’s, so tickets may have been sold twice. It has set its data aside.',
  diskForgot: 'Its disk has lost data, so the logs may differ. It has set its data aside. Have that disk replaced.',
  diskForked: 'Its disk has lost data that it had confirmed, which is why the logs differed. Have that disk replaced.',
  importFolder: (source: string) =>
    `If a machine is missing from its place, mark it as stolen first. Unless a thief may have reached ${source}, choose “Enter its sales” under Incidents at that kiosk, as soon as it sells again.`,
  imported: 'Its folder has been imported.',
  importFormer: (folder: string) =>
    `It no longer belongs to the site, and hands in its sales when it starts over. If a sale is still missing then, import the folder ${folder} of its old data, which that machine keeps under “_former” or “former”.`,
  guessing: 'If these were not typos, somebody is guessing. Find out who was at the screen.',
  reasons: {
    'no-key': 'It is not a kiosk. It may be a network scanner.',
    'unknown-key': 'Its key is not known here. It may belong to another site.',
    'too-many-connections': 'It opened too many connections. If this goes on, take it off the network.',
    'wrong-code': 'It tried to join with a wrong code. If that was no typo, find out whose machine it is.',
    left_behind: 'It is a kiosk from before the site was restored or recovered. Let it start over.',
    stolen: 'It was marked as stolen, and is on your network.',
    retired: 'It was retired, but is still running. Let it start over.',
    replaced: 'It is an old copy of a kiosk whose vote has gone to another. Let it start over.',
    'other-version': `It runs another version. Update the older one: a kiosk needs version ${OLDEST_RELEASE} or later.`,
    'bad-hello': 'What it says about itself does not match its key or this site.',
    'runs-twice': 'Two machines use this number. Switch one of them off.',
    'other-log': 'Since a recovery, it has a different log. See Kiosks for what to do.',
    unreadable: 'The message was unreadable. Check that all kiosks run the same version.',
    'not-allowed': 'It had no right to send this. If the machine is not in your hands, mark it as stolen.',
  } satisfies Record<LinkReason | MessageReason, string>,
};
