import type { Page } from '@playwright/test';
import type { TraceResponse } from '../../shared/commands/site/trace';
import { expect } from '../harness/cluster';

/** Returns the arrows of the Protocol screen from top to bottom, as in "1 -> 2 accept ballot ...". Their ends are read from the picture. */
export function readArrows(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const lanes = [...document.querySelectorAll('.diagram-lane')];
    const findKiosk = (end: Element) => {
      const { x, width } = end.getBoundingClientRect();
      const lane = lanes.find((other) => other.getBoundingClientRect().left < x + width && x < other.getBoundingClientRect().right);
      return lane?.textContent?.replace(/\D/g, '');
    };
    return [...document.querySelectorAll('.diagram-arrows > g')].map((arrow) => {
      const row = arrow.closest('li')!;
      const label = ['strong', '.diagram-text'].map((part) => row.querySelector(part)!.textContent).join(' ');
      return `${findKiosk(arrow.querySelector('circle')!)} -> ${findKiosk(arrow.querySelector('path')!)} ${label}`;
    });
  });
}

/** Returns the messages of a kiosk's trace in the form of `readArrows`. */
export function listMessages({ events }: TraceResponse): string[] {
  return events.flatMap((event) => (event.kind === 'message' ? `${event.from} -> ${event.to} ${event.type} ${event.text}` : []));
}

/**
 * Checks that the arrows between two kiosks are, in each direction, exactly the messages that the other kiosk has recorded.
 * @param page the window that shows the Protocol screen, paused, so that it draws all that it has
 * @param since a text in the first message to compare, in both lists
 */
export async function expectSameMessages(page: Page, self: number, other: TraceResponse, since: string): Promise<void> {
  // A late heartbeat is recorded only by the kiosk that has waited for it.
  const dropHeartbeats = (lines: string[]) => lines.filter((line) => !/^\d+ -> \d+ (ping|pong) /.test(line));
  const [drawn, recorded] = [dropHeartbeats(await readArrows(page)), dropHeartbeats(listMessages(other))];
  for (const direction of [`${self} -> ${other.kiosk} `, `${other.kiosk} -> ${self} `]) {
    const pick = (lines: string[]) =>
      lines.slice(lines.findIndex((line) => line.includes(since))).filter((line) => line.startsWith(direction));
    expect(pick(drawn).length, direction).toBeGreaterThan(0);
    expect(pick(drawn)).toEqual(pick(recorded));
  }
}
