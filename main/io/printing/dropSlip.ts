import type { CashMovement, ShiftHeader } from '../../../shared/domain/money/shifts';
import { CATALOGUES } from '../../../shared/i18n';
import { formatMoney } from '../../../shared/i18n/formatters';
import { findClerkName, formatDateAndTime, type PrintContext } from './format';
import { type Block, BOLD, gap, paragraph, rule, type Slip, stack } from './slip';

/** The room for a signature, in dots. It is about 12 mm. */
const SIGNATURE_HEIGHT = 96;

/** Lays out the slip that goes into the bag with a safe drop, or that of taking one back. It has no other amount, so the count stays blind. */
export function layOutDropSlip(drop: CashMovement, { shift, clerk: opener }: ShiftHeader, kioskName: string, context: PrintContext): Slip {
  const { site } = context;
  const { safeDrop: texts, shift: labels } = CATALOGUES[context.language];
  const sign = (label: string, clerk: string | null) => layOutSignature(label, clerk && findClerkName(clerk, context));
  const isDrop = drop.kind === 'drop';
  const title = isDrop ? texts.title : texts.takenBack;
  const signatures = isDrop
    ? [sign(texts.droppedBy, drop.clerk), sign(drop.approver === null ? texts.witnessedBy : texts.approvedBy, drop.approver)]
    : [
        sign(texts.takeBack.by, drop.approver ?? drop.clerk),
        // A manager who is signed in acts alone, and the clerk who answers for the drawer must still agree.
        sign(texts.takeBack.inDrawer, drop.approver === null ? opener : drop.clerk),
      ];
  return {
    label: title,
    header: [paragraph(site.place || site.id, BOLD), paragraph(title, { ...BOLD, size: 48, maxHeight: isDrop ? 66 : 132 }), rule('thick')],
    body: [
      paragraph(formatMoney(drop.cents, site), { ...BOLD, size: 72, maxHeight: 96 }),
      paragraph(labels.owner(kioskName, shift), BOLD),
      paragraph(formatDateAndTime(drop.at, context)),
      ...signatures,
      paragraph(isDrop ? texts.keep : texts.takeBack.keep),
    ],
  };
}

export function layOutSignature(label: string, name: string | null): Block {
  return stack([gap(18), paragraph(label), ...(name === null ? [] : [paragraph(name, BOLD)]), gap(SIGNATURE_HEIGHT), rule('thin')]);
}
