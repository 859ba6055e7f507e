import { useMemo } from 'react';
import { chooseSheet, PAPERS, type Paper, type Sheet } from '../../shared/domain/paper';
import { useRoute } from '../api/queries';
import { messages } from '../messages';

/** Lists the paper types for a select field. The sheet is labelled A4 or US Letter. */
export function listPaperOptions(sheet: Sheet): readonly { readonly value: Paper; readonly label: string }[] {
  return PAPERS.map((value) => ({ value, label: messages.print.papers[value === 'sheet' ? sheet : value] }));
}

/** Lists the paper types for this kiosk's site. */
export function usePaperOptions() {
  const { timeZone = 'UTC', currency } = useRoute('view').data?.site ?? {};
  return listPaperOptions(useMemo(() => chooseSheet({ timeZone, currency }), [timeZone, currency]));
}
