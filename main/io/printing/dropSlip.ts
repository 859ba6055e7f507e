import type { CashMovement, ShiftHeader } from '../../../shared/domain/money/shifts';
import { CATALOGUES } from '../../../shared/i18n';
import { formatMoney } from '../../../shared/i18n/formatters';
import { findClerkName, formatDateAndTime, type PrintContext } from './format';
import { type Block, BOLD, gap, paragraph, rule, type Slip, stack } from './slip';

/** The room for a signature, in dots. It is about 12 mm. */
const SIGNATURE_HEIGHT = 96;

/** Lays out the slip that goes into the bag with a safe drop. It has no other amount, so it keeps the count blind. */
export function layOutDropSlip(drop: CashMovement, { shift }: ShiftHeader, kioskName: string, context: PrintContext): Slip {
  const { site } = context;
  const { safeDrop: texts, shift: labels } = CATALOGUES[context.language];
  return {
    label: texts.title,
    header: [paragraph(site.place || site.id, BOLD), paragraph(texts.title, { ...BOLD, size: 48, maxHeight: 66 }), rule('thick')],
    body: [
      paragraph(formatMoney(drop.cents, site), { ...BOLD, size: 72, maxHeight: 96 }),
      paragraph(labels.owner(kioskName, shift), BOLD),
      paragraph(formatDateAndTime(drop.at, context)),
      layOutSignature(texts.droppedBy, findClerkName(drop.clerk, context)),
      layOutSignature(
        drop.approver === null ? texts.witnessedBy : texts.approvedBy,
        drop.approver && findClerkName(drop.approver, context),
      ),
      paragraph(texts.keep),
    ],
  };
}

export function layOutSignature(label: string, name: string | null): Block {
  return stack([gap(18), paragraph(label), ...(name === null ? [] : [paragraph(name, BOLD)]), gap(SIGNATURE_HEIGHT), rule('thin')]);
}
