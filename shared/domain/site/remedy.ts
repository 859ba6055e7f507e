/** What a manager can do about a stop or a warning. Each is a guided flow in the window. */
export type Remedy = 'start_over' | 'recover' | 'restore' | 'write_off';
