import { describe, expect, it, vi } from 'vitest';
import { ChosenPrinters } from './chosenPrinters';

function createPrinters() {
  const sent: string[] = [];
  const onChange = vi.fn();
  const printers = new ChosenPrinters({
    self: 1,
    linked: () => [2, 3],
    send: (to, message) => sent.push(`${to} ${JSON.stringify(message)}`),
    onChange,
  });
  return { printers, sent, onChange };
}

const OUT_OF_PAPER = { label: 'Office', state: 'out_of_paper' } as const;

describe('printers of other kiosks', () => {
  it('are sent to all kiosks after a change, and to each new link', () => {
    const { printers, sent, onChange } = createPrinters();
    printers.onConnected(2);
    expect(sent).toEqual([]);
    printers.announce(OUT_OF_PAPER);
    printers.announce({ ...OUT_OF_PAPER });
    const json = '{"t":"printer","label":"Office","state":"out_of_paper"}';
    expect(sent).toEqual([`2 ${json}`, `3 ${json}`]);
    expect(onChange).toHaveBeenCalledTimes(1);
    printers.onConnected(4);
    expect(sent.at(-1)).toBe(`4 ${json}`);
    expect(printers.get(1)).toEqual(OUT_OF_PAPER);
  });

  it('are known while their kiosk is linked', () => {
    const { printers, onChange } = createPrinters();
    expect(printers.onMessage(2, { t: 'log-request', from: 1, bytes: 1_000 })).toBe(false);
    expect(printers.onMessage(2, { t: 'printer', ...OUT_OF_PAPER })).toBe(true);
    expect(printers.onMessage(2, { t: 'printer', ...OUT_OF_PAPER })).toBe(true);
    expect(printers.get(2)).toEqual(OUT_OF_PAPER);
    expect(onChange).toHaveBeenCalledTimes(1);
    printers.onMessage(2, { t: 'printer', label: 'Office', state: 'ready' });
    expect(printers.get(2)?.state).toBe('ready');
    expect(onChange).toHaveBeenCalledTimes(2);
    printers.onDisconnected(2);
    expect(printers.get(2)).toBeNull();
  });
});
