import { rm } from 'node:fs/promises';
import { z } from 'zod';
import { type AssistantState, type MachineChoices, machineChoicesSchema, newSiteSchema } from '../../../../shared/api/assistant';
import type { FoundBackup } from '../../../../shared/api/backups';
import { unseenSchema } from '../../../../shared/commands/site/recover';
import { chooseSheetSize, SHEET_FORMATS, type SheetFormat } from '../../../../shared/domain/sales/paper';
import { listPinnedEnrolments } from '../../../../shared/domain/site/site';
import { AppError, appError } from '../../../../shared/i18n/messages';
import { Discovery, findOtherMachine } from '../../../io/mesh/discovery';
import { type Drivers, layOutEmergencySheet, layOutTestPage, printPage, renderSlips } from '../../../io/printing';
import { getPrintFolder, PrintQueueStore } from '../../../io/printing/store';
import { generateResetCode } from '../../../io/site/backupCode';
import { buildEmergencySheet } from '../../../io/site/emergencySheet';
import { appHomeFolder, dataFolder, restoredDataFolder } from '../../../io/site/folders';
import { cancelStartOver, type Installation, install } from '../../../io/site/installation';
import type { KioskFiles } from '../../../io/site/keyFiles';
import { Keyring } from '../../../io/site/keyring';
import type { Result } from '../../../io/site/load';
import { findExpectedSite, loadPackagedTemplate } from '../../../io/site/template';
import { getProgress, runTask } from '../../../lib/tasks';
import { findBackups, findBackupsIn } from '../../../maintenance/operator/findBackups';
import { compareWithOtherBackups } from '../../../maintenance/operator/laterBackup';
import { type InspectedBackup, inspectBackup, type NewSiteOptions, restoreAsNewSite } from '../../../maintenance/operator/newSite';
import { joinSite } from '../../../maintenance/pairing/joiner';
import { startInstalledKioskOver } from '../../../maintenance/pairing/startOver';
import { writeToFolder } from '../../../reports/exports/exportFiles';
import { createReceiptPrinterRoutes } from '../../routes/areas/receiptPrinters';
import { route } from '../../routes/router';
import { findOwnAddress, generateSiteFiles } from './newSite';

export interface AssistantDeps {
  readonly drivers: Drivers;
  /** Returns the folder in which the emergency sheet is saved. */
  readonly documentsFolder: () => string;
  /** Asks the user for a folder. Resolves with undefined if none is chosen. */
  readonly chooseFolder: () => Promise<string | undefined>;
  /** Set if this machine is a kiosk that was stopped to start over. `data` is its `--data`. */
  readonly startOver?: { readonly language: Installation['language']; readonly data: string | null } | undefined;
  /** Called when the kiosk should start: the new one, or the old one after *Back*. */
  readonly onFinish: () => void;
  readonly log: (line: string) => void;
}

export type AssistantRoutes = ReturnType<typeof createAssistantRoutes>;

const choices = machineChoicesSchema;
const typedTextSchema = z.string().max(300);
const noArgumentSchema = z.void();

/** Creates the routes of the setup assistant. They need no sign-in, because there are no clerks until a site is set up. */
export function createAssistantRoutes({ drivers, documentsFolder, chooseFolder, startOver, onFinish, log }: AssistantDeps) {
  let inspected: (InspectedBackup & Pick<NewSiteOptions, 'otherWork'>) | null = null;
  let inspectionCount = 0;
  /** The backups in the folders that the user has chosen. */
  const browsed: FoundBackup[] = [];
  let isSettingUp = false;
  /** Announces a new site until its kiosk runs, which may be long after, so that a second machine does not create another. */
  let announcer: Discovery | null = null;
  let finished:
    | (NonNullable<AssistantState['finished']> & { readonly installation: Installation; readonly sheetSize: SheetFormat })
    | null = null;

  const stopAnnouncing = () => {
    void announcer?.close();
    announcer = null;
  };
  const requireFinished = () => {
    if (finished === null) throw appError('setup_out_of_order');
    return finished;
  };
  /**
   * Installs the files that `makeFiles` returns, and builds the site's emergency sheet. Throws if setup is already in progress or complete.
   */
  const setUp = async (
    machineChoices: MachineChoices,
    makeFiles: () => Promise<KioskFiles>,
    { data, resetCode }: { data?: string; resetCode?: string } = {},
  ) => {
    if (isSettingUp) throw appError('setup_out_of_order');
    isSettingUp = true;
    try {
      const files = await makeFiles();
      const { site, kiosk, keys } = files;
      const keyring = new Keyring(site.uid, listPinnedEnrolments(site), files.keyring);
      const sheet = buildEmergencySheet({ site, keys, keyring }, kiosk, resetCode ?? null);
      const { printer, paper, ...installationChoices } = machineChoices;
      const installation = await install(files, installationChoices, { data }).catch((error: NodeJS.ErrnoException) => {
        throw appError('setup_unwritable', appHomeFolder(), error.code ?? error.message);
      });
      const store = new PrintQueueStore(getPrintFolder(dataFolder(site.site, kiosk)), log);
      await store
        .saveChoice({ printer, paper })
        .then(() => store.saveReceiptPrinters(drivers.receipt.spooler.settings))
        .catch((error: Error) => log(`the printer could not be saved: ${error.message}`));
      return { installation, sheet, sheetSize: chooseSheetSize(site), choices: machineChoices };
    } catch (error) {
      stopAnnouncing();
      isSettingUp = false;
      throw error;
    }
  };

  return {
    setupState: route(
      'anyone',
      noArgumentSchema,
      async (): Promise<AssistantState> => ({
        template: await loadPackagedTemplate(),
        startOver: startOver === undefined ? null : { language: startOver.language },
        finished: finished && { sheet: finished.sheet, choices: finished.choices },
      }),
    ),
    listPrintersForSetup: route('anyone', noArgumentSchema, async () => [
      ...(await drivers.receipt.spooler.printers()),
      ...((await drivers.system.spooler.printers()) ?? []),
    ]),
    ...createReceiptPrinterRoutes(drivers, 'anyone', 'anyone'),
    testPrint: route('anyone', choices.extend({ sheet: z.enum(SHEET_FORMATS) }), async ({ printer, paper, sheet, language }) => {
      if (printer !== null) await printPage(drivers, printer, layOutTestPage(language), { paper, sheet, language });
    }),

    findOtherMachine: route('anyone', noArgumentSchema, findOtherMachine),
    /** Refuses if another kiosk is on the network, unless the user wants a separate site. */
    createSite: route(
      'anyone',
      z.strictObject({ site: newSiteSchema, choices, isSeparate: z.boolean() }),
      async ({ site, choices, isSeparate }) => {
        const resetCode = generateResetCode();
        const create = async () => {
          const files = await generateSiteFiles(site, resetCode);
          // Announce before looking, so that two machines that do this at the same moment find each other.
          announcer = new Discovery({ uid: files.site.uid, self: files.site.kiosks[0]!, onFound: () => undefined, log });
          const host = isSeparate ? null : await findOtherMachine();
          if (host !== null) throw appError('site_exists', host);
          return files;
        };
        finished = await setUp(choices, create, { resetCode });
      },
    ),
    /** Joins a site and starts the kiosk. The emergency sheet is not shown, because the user may not be a manager. */
    joinSite: route(
      'anyone',
      z.strictObject({ code: typedTextSchema, name: typedTextSchema, address: typedTextSchema.nullable(), choices }),
      async ({ choices, ...options }) => {
        const expectedSite = await findExpectedSite();
        await setUp(choices, async () => unwrap(await joinSite({ ...options, expectedSite })));
        onFinish();
      },
    ),
    /** Does what `--start-over` does, and starts the kiosk. It may wait for minutes, until a manager answers at the inviting kiosk. */
    startOverWithCode: route('anyone', z.strictObject({ code: typedTextSchema, address: typedTextSchema.nullable() }), async (typed) => {
      if (startOver === undefined || isSettingUp) throw appError('setup_out_of_order');
      isSettingUp = true;
      try {
        const { data, language } = startOver;
        const options = { ...typed, name: null, expectedSite: await findExpectedSite(), data };
        unwrap(await startInstalledKioskOver(options, { kioskMode: false, startAtLogin: false, printsAtOnce: false, language }));
      } catch (error) {
        isSettingUp = false;
        throw error;
      }
      onFinish();
    }),
    /** Starts the kiosk again as it was. */
    cancelStartOver: route('anyone', noArgumentSchema, async () => {
      if (startOver === undefined || isSettingUp) throw appError('setup_out_of_order');
      await cancelStartOver();
      onFinish();
    }),

    findBackups: route('anyone', noArgumentSchema, listBackups),
    /** Asks for a folder and returns the backups in it. Returns null if the user cancels. */
    browseBackups: route('anyone', noArgumentSchema, async () => {
      const folder = await chooseFolder();
      const found = folder === undefined ? null : await findBackupsIn(folder);
      browsed.push(...(found ?? []));
      return found;
    }),
    progress: route('anyone', noArgumentSchema, getProgress),
    /** Verifies a backup, compares it with the others, and remembers it for `restoreSite`. */
    inspectBackup: route(
      'anyone',
      z.strictObject({ file: z.string().max(4_096), code: typedTextSchema.nullable() }),
      async ({ file, code }) => {
        inspected = null;
        inspectionCount += 1;
        const inspection = inspectionCount;
        const backup = unwrap(await runTask('verify', () => inspectBackup(file, code)));
        const others = [...browsed, ...(await listBackups())];
        const { otherWork, ...comparison } = await runTask('compare', () => compareWithOtherBackups(backup, others));
        // The user may have gone back and opened another one in the meantime.
        if (inspection === inspectionCount) inspected = { ...backup, otherWork };
        return { ...backup.summary, ...comparison };
      },
    ),
    restoreSite: route('anyone', z.strictObject({ unseen: unseenSchema, choices }), async ({ unseen, choices }) => {
      const backup = inspected;
      if (backup === null) throw appError('setup_out_of_order');
      const data = restoredDataFolder();
      const restore = async () => {
        await rm(data, { recursive: true, force: true });
        return unwrap(
          await restoreAsNewSite(backup, {
            self: await findOwnAddress(),
            unseen: new Map(unseen.map(({ event, n }) => [event, n])),
            otherWork: backup.otherWork,
            data,
          }),
        );
      };
      // The site keeps its reset code. A new one would make a manager of whoever finds an old data folder on this machine.
      finished = await setUp(choices, () => runTask('restore', restore), { data });
    }),

    printInitialEmergencySheet: route('anyone', noArgumentSchema, async () => {
      const { sheet, sheetSize, choices } = requireFinished();
      const { printer, paper, language } = choices;
      if (printer !== null) await printPage(drivers, printer, layOutEmergencySheet(sheet, language), { paper, sheet: sheetSize, language });
    }),
    /** Saves the emergency sheet as a PDF, and returns its path. */
    saveInitialEmergencySheet: route('anyone', noArgumentSchema, async () => {
      const { sheet, sheetSize, installation, choices } = requireFinished();
      const { language } = choices;
      const slip = layOutEmergencySheet(sheet, language);
      const { document } = await renderSlips([slip], { paper: 'sheet', sheet: sheetSize, language }, drivers.renderPdf);
      return writeToFolder(documentsFolder(), `emergency-sheet-${installation.site}.pdf`, document);
    }),
    startSelling: route('anyone', noArgumentSchema, () => {
      requireFinished();
      stopAnnouncing();
      onFinish();
    }),
  };
}

/** Lists the backups and old data folders, except the partial folder of an interrupted restore. */
async function listBackups(): Promise<readonly FoundBackup[]> {
  return (await findBackups()).filter((backup) => backup.path !== restoredDataFolder());
}

function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new AppError(result.said);
  return result.value;
}
