import path from 'node:path';
import { z } from 'zod';
import type { RouteTable } from '../../../../shared/api/ipc';
import type { ImportFileKind } from '../../../../shared/domain/importFiles';
import { appError } from '../../../../shared/i18n/messages';
import { dataFolder } from '../../../io/site/folders';
import { readImportFile } from '../../../io/storage/importFile';
import { withTimeout } from '../../../lib/timeout';
import { findImportFiles } from '../../../maintenance/operator/findImportFiles';
import { findImports } from '../../../service/requests/handIn/import';
import type { RouteDeps } from '../deps';
import { noArgument, route } from '../router';

/** How long a slow USB stick may take to deliver a file to import. */
const IMPORT_READ_TIMEOUT_MS = 20_000;

const importKindSchema = z.enum(['calendar', 'guests', 'passes']);

/** The routes that find and read files on the drives that are plugged in. */
export function createImportRoutes({ kiosk, mode }: RouteDeps) {
  // `npm start` leaves a pass list to try beside the demo's data folders.
  const listDemoFolders = () => [path.dirname(dataFolder(kiosk.service.view().site.id, 1))];
  const findFiles = (kind: ImportFileKind) =>
    findImportFiles(kind, undefined, undefined, mode === 'demo' && kind === 'passes' ? listDemoFolders() : []);
  return {
    /** Lists what the `import` command can take from the drives that are plugged in. */
    imports: route(['kiosks'], noArgument, () => findImports()),
    importFiles: route(['events'], importKindSchema, findFiles),
    /**
     * Returns the contents of a file listed by `importFiles`, in base64. Parsing is left to the page, so that a malformed file can't stall
     * the kiosk.
     */
    importFile: route(['events'], z.strictObject({ kind: importKindSchema, file: z.string().max(4_096) }), async ({ kind, file }) => {
      if (!(await findFiles(kind)).some((found) => found.path === file)) throw appError('file_not_read', file);
      return (await withTimeout(readImportFile(kind, file), IMPORT_READ_TIMEOUT_MS, file)).toString('base64');
    }),
  } satisfies RouteTable;
}
