import { formatBallot } from '../../shared/ballot';

/** Fields that would make a line of the trace too long. */
const OMITTED_FIELDS: ReadonlySet<string> = new Set(['status', 'shop', 'bytes', 'hash', 'bootstrap', 'message', 'said']);

/** Formats a message or a log entry as one short line of the trace. Commands are abbreviated to their request ids. */
export function formatForTrace(value: object): string {
  const text = JSON.stringify(value, (key, field) => {
    if (OMITTED_FIELDS.has(key)) return undefined;
    if (key === 'ballot' || key === 'promised') return formatBallot(field);
    if (key === 'value') return field.kind === 'batch' ? field.commands : field.kind;
    return field?.requestId ?? (field?.ok === undefined ? field : (field.reason ?? field.op));
  });
  return text.slice(1, -1).replaceAll('"', '').replaceAll(',', ' ');
}
