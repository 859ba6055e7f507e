export const formatTicketCount = (n: number) => `${n} ${n === 1 ? 'Ticket' : 'Tickets'}`;
export const formatSaleCount = (n: number) => `${n} ${n === 1 ? 'Verkauf' : 'Verkäufe'}`;
