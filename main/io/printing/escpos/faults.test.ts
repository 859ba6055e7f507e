// @slow: it runs for seconds.

import { beforeEach, describe, expect, it } from 'vitest';
import { isAwaitingDecision, type PrinterState } from '../../../../shared/api/printing';
import { advanceBy, advanceUntil, installFakeClock, PrintStation, ROWS, readPaper } from '../testing/station';

// Injects each fault into each kind of printer while it prints five tickets. The socket is real, and the clock is simulated.

const TICKETS = ['1', '2', '3', '4', '5'];
const VICTIM = 3;

beforeEach(installFakeClock);

/** The first step runs at the chosen moment, and the others follow in order. */
type Steps = readonly ((station: PrintStation) => unknown)[];
const paperOut = ({ printer }: PrintStation) => printer.setFault('paper', true);
const newPaper = ({ printer }: PrintStation) => printer.setFault('paper', false);
const openCover = ({ printer }: PrintStation) => printer.setFault('cover', true);
const closeCover = ({ printer }: PrintStation) => printer.setFault('cover', false);
const pullCable = ({ printer }: PrintStation) => printer.pullCable();
const plugIn = ({ printer }: PrintStation) => printer.plugIn();
const kill = (station: PrintStation) => station.killKiosk();
const restart = (station: PrintStation) => station.startKiosk();
/** Expects the kiosk to show the printer's state, unless the printer never answers. */
const shows = (state: PrinterState) => (station: PrintStation) =>
  station.printer.model.answers === 'nothing' || station.waitForState(state);
/** Lets more time pass than any of the driver's limits allows. */
const waitLong = () => advanceBy(12_000);

/** After these, printing continues by itself. */
const HARMLESS_FAULTS: Record<string, Steps> = {
  'paper out': [paperOut, shows('out_of_paper'), waitLong, shows('out_of_paper'), newPaper],
  'open cover': [openCover, shows('cover_open'), waitLong, closeCover],
  'cable out briefly': [pullCable, shows('unreachable'), plugIn],
};
/** After these, the clerk may be asked about the ticket that was in flight. */
const SEVERE_FAULTS: Record<string, Steps> = {
  'cable out for long': [pullCable, shows('unreachable'), waitLong, plugIn],
  'cable out without paper': [paperOut, shows('out_of_paper'), pullCable, newPaper, waitLong, plugIn],
  'printer switched off and on': [({ printer }) => printer.powerCycle()],
  'kiosk killed': [kill, restart],
  'kiosk loses power': [(station) => [station.killKiosk(), station.printer.dropConnection()], restart],
  'kiosk killed without paper': [paperOut, shows('out_of_paper'), kill, restart, waitLong, newPaper],
};
const FAULTS = { ...HARMLESS_FAULTS, ...SEVERE_FAULTS };

/** How many rows have been printed when the fault strikes. */
const MOMENTS: Record<string, number> = {
  'in a band': (VICTIM - 1) * ROWS + 30,
  'between the last band and the response': VICTIM * ROWS,
};

describe.each(['GS ( H', 'GS r', 'nothing'] as const)(
  'a printer that answers %s loses no ticket and prints no original twice',
  (answers) => {
    it.each(Object.keys(FAULTS).flatMap((fault) => Object.keys(MOMENTS).map((moment) => [fault, moment])))(
      '%s %s',
      async (fault, moment) => {
        const station = await PrintStation.start(TICKETS.length, { answers, dots: 384, rowsPerSecond: 1600 });
        const [strike, ...steps] = FAULTS[fault]!;
        await Promise.all([station.atRow(MOMENTS[moment]!, () => strike!(station)), station.print()]);
        for (const step of steps) await step(station);

        // The clerk reprints every ticket that the kiosk asks about, without checking the paper.
        const isConfirmed = () => !station.log.item.confirmed.includes(false);
        const findQuestion = () => station.jobs.find(isAwaitingDecision);
        while (!isConfirmed()) {
          await advanceUntil(() => isConfirmed() || findQuestion() !== undefined);
          if (!isConfirmed()) await station.queue.executeDecision(findQuestion()!.id, 'copy');
        }
        await advanceUntil(() => answers !== 'nothing' || readPaper(station.printer).includes('5'));

        const paper = readPaper(station.printer);
        const isVictim = (piece: string) => fault in SEVERE_FAULTS && piece.includes(`${VICTIM}`);
        expect(paper.filter((piece) => !isVictim(piece))).toEqual(TICKETS.filter((ticket) => !isVictim(ticket)));
        expect(paper.filter((piece) => piece.includes(`${VICTIM}`)).join(', ')).toMatch(/^(3|(part of )?3, 3 copy 1)$/);
        for (const { isProven = false } of station.jobs) expect(isProven).toBe(answers !== 'nothing');
        expect(station.printer).toMatchObject({ pulses: 0, firedInImages: [] });
      },
    );
  },
);
