import type { CashMovement, ShiftHeader } from '../../../shared/domain/money/shifts';
import { CATALOGUES } from '../../../shared/i18n';
import { formatMoney } from '../../../shared/i18n/formatters';
import { findClerkName, formatDateAndTime, type PrintContext } from './format';
import { BOLD, gap, paragraph, rule, type Slip, stack } from './slip';

/** The room for a signature, in dots. It is about 12 mm. */
const SIGNATURE_HEIGHT = 96;

/** Lays out the slip that goes into the bag with a safe drop. It has no other amount, so it keeps the count blind. */
export function layOutDropSlip(drop: CashMovement, { shift }: ShiftHeader, kioskName: string, context: PrintContext): Slip {
  const { site } = context;
  const { safeDrop: texts, shift: labels } = CATALOGUES[context.language];
  const layOutSignature = (label: string, clerk: string | null) =>
    stack([
      gap(18),
      paragraph(label),
      ...(clerk === null ? [] : [paragraph(findClerkName(clerk, context), BOLD)]),
      gap(SIGNATURE_HEIGHT),
      rule('thin'),
    ]);
  return {
    label: texts.title,
    header: [paragraph(site.place || site.id, BOLD), paragraph(texts.title, { ...BOLD, size: 48, maxHeight: 66 }), rule('thick')],
    body: [
      paragraph(formatMoney(drop.cents, site), { ...BOLD, size: 72, maxHeight: 96 }),
      paragraph(labels.owner(kioskName, shift), BOLD),
      paragraph(formatDateAndTime(drop.at, context)),
      layOutSignature(texts.droppedBy, drop.clerk),
      layOutSignature(drop.approver === null ? texts.witnessedBy : texts.approvedBy, drop.approver),
      paragraph(texts.keep),
    ],
  };
}
