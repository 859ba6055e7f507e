import { chooseSheetSize, PAPER_TYPES, type Paper, type SheetFormat } from '../../../shared/domain/sales/paper';
import { messages, region } from '../../messages';

/** Returns the paper types as options for a select field. `sheet` decides whether the full-page option is labelled A4 or US Letter. */
export function listPaperOptions(
  sheet: SheetFormat = chooseSheetSize({ region }),
): readonly { readonly value: Paper; readonly label: string }[] {
  return PAPER_TYPES.map((value) => ({ value, label: messages.print.papers[value === 'sheet' ? sheet : value] }));
}
