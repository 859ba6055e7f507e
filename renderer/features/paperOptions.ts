import { useMemo } from 'react';
import { chooseSheet, PAPERS, type Paper, type Sheet } from '../../shared/domain/paper';
import { useRoute } from '../api/queries';
import { messages } from '../messages';

/** Lists the papers for a field. The sheet is named after its size. */
export function listPaperOptions(sheet: Sheet): readonly { readonly value: Paper; readonly label: string }[] {
  return PAPERS.map((value) => ({ value, label: messages.print.papers[value === 'sheet' ? sheet : value] }));
}

/** Lists the papers of this kiosk's site. */
export function usePaperOptions() {
  const { timeZone = 'UTC', currency } = useRoute('view').data?.site ?? {};
  return listPaperOptions(useMemo(() => chooseSheet({ timeZone, currency }), [timeZone, currency]));
}
