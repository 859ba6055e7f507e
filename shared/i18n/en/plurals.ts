export const formatTicketCount = (n: number) => `${n} ${n === 1 ? 'ticket' : 'tickets'}`;
export const formatSaleCount = (n: number) => `${n} ${n === 1 ? 'sale' : 'sales'}`;
