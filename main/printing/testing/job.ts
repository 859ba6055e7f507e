import type { PrintJob } from '../records';

export const makeJob = (number: number): PrintJob => ({
  id: `qk-1-a-${number}`,
  kind: 'tickets',
  sale: '2.1',
  clerk: 'ann',
  tickets: [{ event: 'match', number, copy: null }],
  copy: null,
  printer: 'front',
  paper: 'ticket',
  state: 'queued',
  reason: null,
  detail: null,
  file: null,
  at: number,
});
