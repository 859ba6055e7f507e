import type { Command } from 'commander';
import type { KioskId } from '../../shared/ballot';
import { locateKiosk } from '../operator/location';
import { restore } from '../operator/restore';
import { readCodeFile } from '../operator/sealedFile';
import { print, UsageError, unwrap } from './command';
import { dataOption, type PathOptions, parseKioskId, parsePath, siteOption } from './options';

interface Options extends PathOptions {
  readonly codeFile?: string;
  readonly soldUpTo?: ReadonlyMap<string, number>;
  /** Set if nothing was sold after the backup. */
  readonly nothingSince?: true;
}

export function define(command: Command, installedSite?: string): void {
  command
    .description(
      "Restores a site from one backup (or one kiosk's data folder) when all kiosks with newer data are lost for good. It makes a " +
        'new data folder for one kiosk, with everything in the backup, and begins a new generation of the site. Start that kiosk, ' +
        'then the others with empty data folders, and add them again. Old kiosks that turn up later do not sell, and say what to do. ' +
        "Don't use this to test a backup: the restored kiosk sells. Use audit for that.\n\n" +
        'THE BACKUP DOES NOT HAVE LATER SALES. So that these tickets are not sold twice, give the highest ticket number of each event ' +
        'that anybody has seen since the backup: on a ticket, a screen or in the printer. The lowest number is sold first, so ' +
        'everything up to that number may be sold, and stays out of sale. (After an earlier recovery the highest is sold first: then ' +
        "give the lowest number that was seen.) Scanners don't know these tickets: admit their holders by hand, and write the numbers down.",
    )
    .argument('<backup>', "a backup, or a kiosk's data folder", parsePath)
    .argument('<kiosk_id>', 'the number of the kiosk to restore', parseKioskId)
    .option(
      '--sold-up-to <event=n>',
      'numbers up to n of the event are not sold again; 0 if none was seen. Give it for each event',
      addSoldUpTo,
    )
    .option('--nothing-since', 'nothing was sold after the backup, for example because all kiosks were stopped')
    .option('--code-file <file>', 'the code that the backup was encrypted with', parsePath)
    .addOption(siteOption(installedSite))
    .addOption(dataOption())
    .addHelpText('after', '\nExit status: 0 restored, 1 not restored, 2 wrong arguments.')
    .action(restoreKiosk);
}

function addSoldUpTo(text: string, previous?: ReadonlyMap<string, number>): ReadonlyMap<string, number> {
  const [, event, number] = /^(.+)=(\d{1,7})$/.exec(text) ?? [];
  if (event === undefined) throw new UsageError(`--sold-up-to is EVENT=N, for example match=57, not "${text}"`);
  return new Map(previous).set(event, Number(number));
}

async function restoreKiosk(backup: string, kiosk: KioskId, options: Options): Promise<void> {
  const { codeFile, soldUpTo = new Map(), nothingSince = false } = options;
  const location = unwrap(await locateKiosk(kiosk, options));
  const code = codeFile === undefined ? null : unwrap(await readCodeFile(codeFile, false));
  const { slot, generation, offline, notes, heldBack } = unwrap(await restore(location, { backup, code, soldUpTo, nothingSince }));
  print(
    `restored ${location.data}: everything that was sold up to slot ${slot - 1}. Generation ${generation} of the site begins with slot ${slot}`,
  );
  if (offline > 0) print(`${offline} offline sales were entered into the log`);
  for (const note of notes) print(`note: ${note}`);
  for (const { event, upTo, inReserves } of heldBack) {
    const reservesNote = inReserves === 0 ? '' : `, nor the next ${inReserves}, which may be in reserves`;
    print(`free numbers up to ${upTo} of ${event} are no longer for sale${reservesNote}`);
  }
  const otherKiosks = location.site.kiosks.map(({ id }) => id).filter((id) => id !== kiosk);
  const otherSteps = `; then each of kiosks ${otherKiosks.join(', ')} with an empty data folder (or --rejoin), and add_kiosk for each`;
  print(`next: start kiosk ${kiosk}${otherKiosks.length === 0 ? '' : otherSteps}`);
}
