/**
 * Returns arguments for `site create` that select a time zone in which it is now about noon. A test that reads today's report needs them,
 * because midnight could otherwise fall between its sales and the report.
 */
export function middayArgs(): readonly string[] {
  // The sign of an `Etc/GMT` zone is inverted: `Etc/GMT+5` is five hours behind UTC.
  const hoursBehindUtc = new Date().getUTCHours() - 12;
  return ['--time-zone', `Etc/GMT${hoursBehindUtc < 0 ? '' : '+'}${hoursBehindUtc}`];
}
