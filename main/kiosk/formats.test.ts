import { expect, it } from 'vitest';
import { z } from 'zod';
import { settingsSchema } from '../../shared/api/settings';
import { recordSchema } from '../operator/backupRecord';
import { choiceSchema, jobSchema, receiptPrintersSchema } from '../printing/store';
import { backOffSchema } from '../requests/pinGuard';
import { installationSchema } from '../site/installation';
import { fileSchema as incidentsSchema } from '../status/incidents';
import { fileSchema as fencesSchema } from '../storage/fenceFile';
import { handOverSchema } from '../window/updates';

/**
 * The files that the kept release lacks, because only a window or a rare event writes them. `actions.json` needs no entry: it holds only
 * commands, which the kept log covers.
 */
const SCHEMAS = {
  'backups.json': recordSchema,
  'choice.db': choiceSchema,
  'fences.json': fencesSchema,
  'incidents.json': incidentsSchema,
  'installed.json': installationSchema,
  'jobs.db': jobSchema,
  'pins.json': backOffSchema,
  'printers.db': receiptPrintersSchema,
  'restart.json': handOverSchema,
  'window.db': settingsSchema,
};

// Update the snapshot (`vitest -u`) only for a change after which every file of a released version can still be read.
it('the formats of the other files are frozen', async () => {
  const lines = Object.entries(SCHEMAS).map(
    ([file, schema]) => `${file} ${JSON.stringify(z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }))}\n`,
  );
  await expect(lines.join('')).toMatchFileSnapshot('testing/releases/schemas.txt');
});
