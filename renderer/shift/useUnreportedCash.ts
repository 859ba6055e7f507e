import { useQueries } from '@tanstack/react-query';
import type { KioskView } from '../../shared/api/service';
import { computeTakings } from '../../shared/domain/takings';
import { routeQuery } from '../api/queries';

/** The cents that this kiosk's unreported sales brought to the drawer of a shift; null while that is not known. */
export function useUnreportedCash({ reserve, site }: KioskView, shift: number): number | null {
  const sales = useQueries({ queries: (reserve?.unreported ?? []).map((id) => routeQuery('sale', id)) });
  if (sales.some(({ isSuccess }) => !isSuccess)) return null;
  return sales.reduce(
    (sum, { data }) => sum + (data?.shift === shift ? computeTakings(data.payment, data.total, site.currency).cash : 0),
    0,
  );
}
