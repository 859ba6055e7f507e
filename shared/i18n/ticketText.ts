// This file imports no schemas, because the page loads it at start-up.

/** Formats ticket numbers as ranges, for example "1, 3-4". */
export function formatTicketRanges(tickets: readonly number[]): string {
  const sorted = [...tickets].sort((a, b) => a - b);
  const ranges: string[] = [];
  for (let index = 0; index < sorted.length; ) {
    let end = index;
    while (sorted[end + 1] === sorted[end]! + 1) end += 1;
    ranges.push(end === index ? `${sorted[index]}` : `${sorted[index]}-${sorted[end]}`);
    index = end + 1;
  }
  return ranges.join(', ');
}

export function formatTickets(tickets: readonly number[]): string {
  return `${tickets.length === 1 ? 'ticket' : 'tickets'} ${formatTicketRanges(tickets)}`;
}

/** Says how many of the claimed tickets are originals and how many are copies. */
export function formatCopies(copies: readonly number[]): string {
  const reprintCount = copies.filter((copy) => copy > 0).length;
  return reprintCount === 0 ? 'originals' : `${copies.length - reprintCount} originals, ${reprintCount} copies`;
}
