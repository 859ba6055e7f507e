import path from 'node:path';
import { z } from 'zod';
import { type SiteTemplate, siteTemplateSchema } from '../../../shared/api/assistant';
import { guessRegion } from '../../../shared/domain/site/region';
import { parseJsonFile } from '../../../shared/domain/site/site';
import { AppError } from '../../../shared/i18n/messages';
import { readDateAndTime } from '../../../shared/terminal/typedTimes';
import { exists } from '../storage/files';
import { readTextFile } from '../storage/textFile';
import { checkNames, type Result, siteFilePath, toFailure } from './load';

const timedFileSchema = siteTemplateSchema
  .pick({ currency: true, timeZone: true, region: true })
  .extend({ events: z.array(z.looseObject({})) })
  .loose();

/** Lets the events of a file that people edit have times as they are typed into the window, in the file's time zone and region. */
export function withLocalTimes<Site>(schema: z.ZodType<Site>): z.ZodType<Site> {
  return z.preprocess((json) => {
    const file = timedFileSchema.safeParse(json).data;
    if (file === undefined) return json;
    const format = { timeZone: file.timeZone, region: file.region ?? guessRegion(file) };
    for (const event of file.events)
      for (const field of ['starts', 'ends', 'salesEnd'])
        if (typeof event[field] === 'string') event[field] = readDateAndTime(event[field], format) ?? event[field];
    return file;
  }, schema);
}

/** Reads a site template. `folderOrFile` may be a template file, a site file, or a site's folder. */
export async function loadTemplate(folderOrFile: string): Promise<Result<SiteTemplate>> {
  const file = (await exists(siteFilePath(folderOrFile)).catch(() => false)) ? siteFilePath(folderOrFile) : folderOrFile;
  const text = await readTextFile(file).catch((error: Error) => error);
  if (text instanceof AppError) return toFailure(text.said);
  if (text instanceof Error) return toFailure(`${folderOrFile} can't be read: name a site's folder, its site.json, or a template`);
  const parsed = parseJsonFile(withLocalTimes(siteTemplateSchema), text);
  if (!parsed.ok) return toFailure(`the site in ${folderOrFile} is invalid: ${parsed.message}`);
  return checkNames(folderOrFile, parsed.site) ?? { ok: true, value: parsed.site };
}

/** Returns the template that this app was packaged with (`npm run dist -- --site`), or null if there is none. */
export async function loadPackagedTemplate(resources: string | undefined = process.resourcesPath): Promise<SiteTemplate | null> {
  if (resources === undefined) return null;
  const template = await loadTemplate(path.join(resources, 'template.json'));
  return template.ok ? template.value : null;
}

/** Returns the id of the only site that this app may join, or null if it may join any. */
export async function findExpectedSite(): Promise<string | null> {
  return (await loadPackagedTemplate())?.site ?? null;
}
