// The part of `errors.ts` about deposits.

export const depositErrors = {
  deposit_asks_first: () => 'nobody has said yet which of the shifts from before the update are banked; answer that first',
  deposit_not_asked: () => 'no shift from before the update is in question; look at the list of deposits',
  deposit_not_closed: (shift: number) => `shift ${shift} is open, or does not exist; only a closed shift can be deposited`,
  deposit_has_shift: (shift: number, deposit: string) => `shift ${shift} is already in deposit ${deposit}; leave it out`,
  deposit_recounted: (shift: number) => `shift ${shift} has just been recounted, so nothing was deposited; check the new amount`,
  deposit_differs: (sum: string, total: string) =>
    `these shifts and any added amount come to ${sum}, not ${total}, so nothing was deposited; count the bag, and check its shifts`,
  deposit_empty: () => 'there is nothing to deposit; close a shift first',
  deposit_too_large: (max: number, areChecks: boolean) => `a deposit has at most ${max} ${areChecks ? 'checks' : 'shifts'}; make two`,
  deposit_unknown: (deposit: number) => `there is no deposit ${deposit}; check its number on the slip`,
  deposit_taken_back: (deposit: number) => `deposit ${deposit} was already taken back; look at the list of deposits`,
} as const;
