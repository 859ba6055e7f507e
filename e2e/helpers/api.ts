import { randomUUID } from 'node:crypto';
import { expect, type Page } from '@playwright/test';
import type { Arguments, Result, RouteName } from '../../renderer/api/call';
import { isMutating, type Request } from '../../shared/api/requests';
import type { Response } from '../../shared/api/responses';
import type { Settings } from '../../shared/api/settings';
import { AppError } from '../../shared/i18n/messages';

/** Calls a route from the page, bypassing the UI. Throws an AppError if the main process refuses. */
export async function call<N extends RouteName>(page: Page, route: N, ...[argument]: Arguments<N>): Promise<Result<N>> {
  const reply = await page.evaluate(([name, payload]) => window.kiosk.call(name, payload), [route, argument] as [string, unknown]);
  if (!reply.ok) throw new AppError(reply.error);
  return reply.value as Result<N>;
}

/** Makes a request as the signed-in clerk, and acknowledges its outcome. */
export async function execute(page: Page, request: Request): Promise<Response> {
  if (!isMutating(request)) return call(page, 'execute', request);
  const { id = randomUUID() } = request;
  const response = await call(page, 'execute', { ...request, id });
  await call(page, 'acknowledge', id);
  return response;
}

export async function executeOk(page: Page, request: Request): Promise<void> {
  expect(await execute(page, request)).toMatchObject({ ok: true });
}

/** Saves settings through the main process. The page uses them after its next reload. */
export async function saveSettings(page: Page, settings: Partial<Settings>): Promise<void> {
  for (const [name, value] of Object.entries(settings)) await call(page, 'setSetting', { [name]: value });
}
