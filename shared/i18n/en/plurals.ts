export const ticketCount = (n: number) => `${n} ${n === 1 ? 'ticket' : 'tickets'}`;
export const saleCount = (n: number) => `${n} ${n === 1 ? 'sale' : 'sales'}`;
