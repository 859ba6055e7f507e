import type { IncidentView } from '../domain/site/incidents';
import type { Catalogue } from './catalogue';

/** Returns the folder that an incident's kiosk has set aside, if it can still import that. */
export function findFolderToImport({ folder, isImported, hasLeft }: IncidentView): string | undefined {
  return isImported || hasLeft ? undefined : folder;
}

/** Says what happened and who did it and, if there is anything to add, why or what to do. `findClerkName` turns a clerk's id into a name. */
export function describeIncident(
  { kind, reason, kiosk, address, clerk, logsDiffer, folder, isImported, keepsData, hasLeft, needsAttention }: IncidentView,
  texts: Catalogue['incidents'],
  findClerkName: (id: string) => string,
): { readonly title: string; readonly detail: string | null } {
  if (kind === 'wrong-pin')
    return {
      title: texts.kinds[kind](clerk === undefined ? texts.otherClerks : findClerkName(clerk)),
      detail: needsAttention ? texts.guessing : null,
    };
  const withAddress = address === undefined ? '' : ` (${address})`;
  const source = kiosk === undefined ? (address ?? texts.otherMachines) : `${texts.kiosk(kiosk)}${withAddress}`;
  const title = logsDiffer ? `${texts.logsDiffer}: ${source}` : texts.kinds[kind](source);
  if (folder !== undefined) {
    const remedy = isImported
      ? texts.imported
      : hasLeft
        ? texts.importFormer(folder.split(/[/\\]/).slice(-2).join('/'))
        : texts.importFolder(source);
    return { title, detail: `${logsDiffer ? texts.outvoted : texts.diskForgot} ${remedy}` };
  }
  if (logsDiffer) return { title: texts.logsDiffer, detail: texts.otherLog };
  if (kind === 'lost-data') return { title, detail: keepsData ? texts.diskForked : texts.healed };
  return { title, detail: reason === undefined ? null : texts.reasons[reason] };
}
