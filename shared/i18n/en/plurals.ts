import { pluralize } from '../pluralize';

export const formatTicketCount = (n: number) => pluralize(n, 'ticket');
export const formatSaleCount = (n: number) => pluralize(n, 'sale');
