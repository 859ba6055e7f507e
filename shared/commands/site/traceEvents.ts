// What a window needs of the trace. It is apart from the command, whose schemas a window must not load at its start.

/** The newest events are kept, whatever they are. */
export const RECENT_EVENTS_MAX = 400;
/** Of the older events, those of the newest elections are kept. */
export const ELECTION_EVENTS_MAX = 200;
/** How many of the last slots are shown. */
export const SHOWN_SLOTS = 6;

/** Returns the word that stands before an event's text, in `trace` and on the screen. */
export function nameTraceEvent<Type extends string, Kind extends string>(event: { readonly kind: Kind; readonly type?: Type }) {
  return event.type ?? (event.kind as Exclude<Kind, 'message'>);
}
