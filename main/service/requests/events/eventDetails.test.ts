import { describe, expect, it } from 'vitest';
import { parseLine } from '../../../../shared/api/commandLine';
import type { EventRequest } from '../../../../shared/commands/events/event.format';
import { VENUE_SETTINGS } from '../../../../shared/testing/venue';
import { applyOne, bootstrapSite } from '../../../core/tickets/fixtures';
import { formatResponse } from '../../../io/client/format';
import { resultToResponse } from '../submitter';
import { addEventDetails } from './eventDetails';

describe('the response to a typed event', () => {
  function run(...lines: string[]): string[] {
    const engine = { shop: bootstrapSite(), siteTime: Date.parse('2027-01-05T00:00:00Z') };
    const responses = lines.map((line) => {
      const { request } = parseLine(line, VENUE_SETTINGS) as { request: EventRequest };
      return addEventDetails(
        resultToResponse('event', 'r', applyOne(engine.shop, { op: 'event', action: request.action })),
        request,
        engine,
      );
    });
    return formatResponse(responses.at(-1)!, VENUE_SETTINGS).split('\n');
  }
  const CREATE = 'event create gala --capacity 9 --price adult=12,child=0 --starts 2027-04-10T19:00';

  it("has the prices, and the start in the site's zone, whatever offset was typed", () => {
    expect(run(`${CREATE}:00-08:00`)).toEqual([
      'event gala: done',
      'start: Sat, Apr 10, 2027, 8:00 PM (Pacific Time)',
      'prices: Adult $12.00, Child $0.00',
    ]);
  });

  it.each([
    [['event create gala --capacity 9'], 'it is FREE; if that is wrong, type: event change gala --price adult=MONEY'],
    [[CREATE, 'event change gala --price adult=0'], 'it is FREE'],
    [[CREATE.replace('2027', '2026')], 'it is OVER already; if that is wrong, type: event change gala --starts TIME'],
    [[CREATE, 'event change gala --starts 2026-04-10T19:00'], 'it is OVER'],
    [[CREATE, 'event change gala --sales-end 2026-04-10T19:00'], 'its sales have ENDED'],
    [[CREATE, 'event change gala --capacity 10'], 'event gala: done'],
  ])('%s ends with: %s', (lines, text) => {
    expect(run(...lines).at(-1)).toContain(text);
  });
});
