export const UNITS = ['month', 'day', 'hour', 'minute'] as const;

const STEP_MINUTES = { day: 24 * 60, hour: 60, minute: 5 } as const;

/** A local time (`2026-11-28T19:00`) one step later or earlier. An invalid one becomes empty. */
export function stepped(local: string, unit: (typeof UNITS)[number], sign: 1 | -1): string {
  const at = new Date(`${local}Z`);
  if (Number.isNaN(at.getTime())) return '';
  if (unit === 'month') {
    const day = at.getUTCDate();
    at.setUTCMonth(at.getUTCMonth() + sign);
    // The month is too short for that day: take its last one.
    if (at.getUTCDate() !== day) at.setUTCDate(0);
  } else at.setUTCMinutes(at.getUTCMinutes() + sign * STEP_MINUTES[unit]);
  return at.toISOString().slice(0, local.length);
}
