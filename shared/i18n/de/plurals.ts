export const ticketCount = (n: number) => `${n} ${n === 1 ? 'Ticket' : 'Tickets'}`;
export const saleCount = (n: number) => `${n} ${n === 1 ? 'Verkauf' : 'Verkäufe'}`;
