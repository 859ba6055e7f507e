import { useMemo } from 'react';
import { chooseSheetSize, PAPER_TYPES, type Paper, type SheetFormat } from '../../shared/domain/paper';
import { useRoute } from '../api/queries';
import { messages } from '../messages';

/** Returns the paper types as options for a select field. `sheet` decides whether the full-page option is labelled A4 or US Letter. */
export function listPaperOptions(sheet: SheetFormat): readonly { readonly value: Paper; readonly label: string }[] {
  return PAPER_TYPES.map((value) => ({ value, label: messages.print.papers[value === 'sheet' ? sheet : value] }));
}

/** Returns the paper type options, with A4 or US Letter chosen from the site's time zone and currency. */
export function usePaperOptions() {
  const { timeZone = 'UTC', currency } = useRoute('view').data?.site ?? {};
  return listPaperOptions(useMemo(() => chooseSheetSize({ timeZone, currency }), [timeZone, currency]));
}
