import { expect, it } from 'vitest';
import { z } from 'zod';
import { storedSettingsSchema } from '../../../shared/api/settings';
import { LOGGED_COMMANDS } from '../../../shared/commands';
import { MESSAGE_CODES } from '../../../shared/i18n/messages';
import { commandSchema } from '../../core/formats/commands';
import { valueSchema } from '../../core/formats/values';
import { choiceSchema, jobSchema, receiptPrintersSchema } from '../../io/printing/store';
import { installationSchema } from '../../io/site/installation';
import { fileSchema as fencesSchema } from '../../io/storage/fenceFile';
import { recordSchema } from '../../maintenance/operator/backupRecord';
import { unattendedSchema } from '../../maintenance/pairing/unattended';
import { questionsSchema } from '../../service/outbox/questions';
import { backOffSchema } from '../../service/signIn/pinGuard';
import { recentClerksSchema } from '../../service/signIn/recentClerks';
import { fileSchema as incidentsSchema } from '../../service/status/incidents';
import { handOverSchema } from './updates';

/** What the sample of a release may lack: fields of the log, and the files that only a window or a rare event writes. */
const SCHEMAS: Readonly<Record<string, z.ZodType>> = {
  ...Object.fromEntries(LOGGED_COMMANDS.map((command) => [`the command ${command.op}`, command.commandSchema])),
  'an entry of the log': valueSchema,
  'backups.json': recordSchema,
  'choice.db': choiceSchema,
  'fences.json': fencesSchema,
  'incidents.json': incidentsSchema,
  'installed.json': installationSchema,
  'jobs.db': jobSchema,
  'pins.json': backOffSchema,
  'printers.db': receiptPrintersSchema,
  'questions.json': questionsSchema,
  'recent-clerks.json': recentClerksSchema,
  'restart.json': handOverSchema,
  'window.db': storedSettingsSchema,
  'an unattended set-up': unattendedSchema,
};

const CODES = MESSAGE_CODES.toSorted();

/** Lists the fields of a JSON schema with their types and limits, one on each line. An optional field ends in `?`. */
function outline(name: string, schema: z.core.JSONSchema.JSONSchema): readonly string[] {
  const { $schema, $defs, readOnly, properties = {}, required, additionalProperties, items, prefixItems, anyOf, oneOf, ...rules } = schema;
  if (String(rules.enum?.toSorted()) === String(CODES)) return [`${name}: the code of a message`];
  const parts = [
    ...Object.entries(properties).map(([key, field]) => [required?.includes(key) ? key : `${key}?`, field] as const),
    ...[prefixItems, items, additionalProperties].flat().map((item) => ['each', item] as const),
    ...(anyOf ?? oneOf ?? []).map((option) => ['either', option] as const),
  ];
  const facts = Object.entries(rules)
    .filter(([, value]) => Math.abs(Number(value)) !== Number.MAX_SAFE_INTEGER)
    .map(([rule, value]) => (rule === 'type' ? value : `${rule} ${typeof value === 'object' ? JSON.stringify(value) : value}`));
  const lines = parts.flatMap(([key, part]) => (typeof part === 'object' ? outline(key, part) : []));
  return [`${name}: ${facts.join(', ')}`.trimEnd(), ...lines.map((line) => `  ${line}`)];
}

// Update the list (`vitest -u`) only for a change that keeps the rules under "Versions" in docs/protocol.md.
it('the formats are frozen', async () => {
  const metadata = z.registry<{ id: string }>().add(commandSchema, { id: 'command' });
  const sections = Object.entries(SCHEMAS).map(([name, schema]) =>
    outline(name, z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any', metadata })).join('\n'),
  );
  sections.push(['the codes of messages:', ...CODES].join('\n  '));
  await expect(`${sections.join('\n\n')}\n`).toMatchFileSnapshot('../kiosk/testing/releases/formats.txt');
});
