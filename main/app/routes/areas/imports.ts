import { z } from 'zod';
import type { RouteTable } from '../../../../shared/api/ipc';
import { appError } from '../../../../shared/i18n/messages';
import { readImportFile } from '../../../io/storage/importFile';
import { withTimeout } from '../../../lib/timeout';
import { findImportFiles } from '../../../office/operator/findImportFiles';
import { findImports } from '../../../service/requests/kiosks/import';
import { noArgument, route } from '../router';

/** How long a slow USB stick may take to deliver a file to import. */
const IMPORT_READ_TIMEOUT_MS = 20_000;

const importKindSchema = z.enum(['calendar', 'guests']);

/** The routes that find and read files on the drives that are plugged in. */
export function createImportRoutes() {
  return {
    /** Lists what the `import` command can take from the drives that are plugged in. */
    imports: route(['kiosks'], noArgument, () => findImports()),
    importFiles: route(['events'], importKindSchema, (kind) => findImportFiles(kind)),
    /**
     * Returns the contents of a file listed by `importFiles`, in base64. Parsing is left to the page, so that a malformed file can't stall
     * the kiosk.
     */
    importFile: route(['events'], z.strictObject({ kind: importKindSchema, file: z.string().max(4_096) }), async ({ kind, file }) => {
      if (!(await findImportFiles(kind)).some(({ path }) => path === file)) throw appError('file_not_read', file);
      return (await withTimeout(readImportFile(kind, file), IMPORT_READ_TIMEOUT_MS, file)).toString('base64');
    }),
  } satisfies RouteTable;
}
