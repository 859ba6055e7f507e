import { pluralize } from '../pluralize';

export const formatTicketCount = (n: number) => pluralize(n, 'Ticket');
export const formatSaleCount = (n: number) => pluralize(n, 'Verkauf', 'Verkäufe');
