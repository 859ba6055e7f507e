import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { type SiteTemplate, siteTemplateSchema } from '../../../shared/api/assistant';
import { describeIssue } from '../../../shared/domain/site';
import { tryParseJson } from '../../lib/json';
import { type Result, siteFilePath, toFailure } from './load';

/** Reads a site template. `folderOrFile` may be a template file, a site file, or a site's folder. */
export async function loadTemplate(folderOrFile: string): Promise<Result<SiteTemplate>> {
  const text = await readFile(siteFilePath(folderOrFile), 'utf8')
    .catch(() => readFile(folderOrFile, 'utf8'))
    .catch(() => null);
  if (text === null) return toFailure(`${folderOrFile} can't be read: name a site's folder, its site.json, or a template`);
  const parsed = siteTemplateSchema.safeParse(tryParseJson(text.replace(/^\uFEFF/, '')));
  if (parsed.success) return { ok: true, value: parsed.data };
  return toFailure(`the site in ${folderOrFile} is invalid: ${parsed.error.issues.map(describeIssue).join('; ')}`);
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
