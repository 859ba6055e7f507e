/** What a kiosk can be busy with for seconds. Each has a text in the catalogues. */
export type Task = 'sales' | 'scans' | 'rows' | 'file' | 'passes' | 'backup' | 'verify' | 'compare' | 'restore' | 'handIn' | 'enter';

export interface Progress {
  readonly task: Task;
  /** How much of the task is done, from 0 to 1, or null if that is not known. */
  readonly fraction: number | null;
}
