import type * as api from '../../shared/api/log';

type AnyKey<Union> = Union extends unknown ? keyof Union : never;
type AnyValue<Union, Key> = Union extends unknown ? (Key extends keyof Union ? Union[Key] : never) : never;
type Merged<Union> = Pick<Union, keyof Union> & { readonly [Key in Exclude<AnyKey<Union>, keyof Union>]?: AnyValue<Union, Key> };

/** A command in the output of `show --json`. The checkers don't trust a kiosk to send the right fields, so any of them may be missing. */
export type LoggedCommand = Omit<Merged<api.LoggedCommand>, 'result'> & { readonly result: Merged<api.LoggedCommand['result']> };

export type LogEntryView = Omit<api.LogEntryView, 'commands'> & { readonly commands: readonly LoggedCommand[] };
