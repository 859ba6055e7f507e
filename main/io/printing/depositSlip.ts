import { groupChecks } from '../../../shared/domain/money/bankChecks';
import type { MadeDeposit } from '../../../shared/domain/money/deposit';
import { describeDeposit, listDepositParts, listDepositWarnings, nameDepositShift } from '../../../shared/reports/depositText';
import type { ReportText } from '../../../shared/reports/text';
import { layOutSignature } from './dropSlip';
import type { PrintContext } from './format';
import { type Block, BOLD, gap, paragraph, row, rule, type Slip, stack } from './slip';

/** Lays out the slip that goes into a deposit's bag. */
export function layOutDepositSlip(deposit: MadeDeposit, text: ReportText, { site }: Pick<PrintContext, 'site'>): Slip {
  const { messages, money } = text;
  const title = messages.deposits.numbered(deposit.name);
  const layOutList = (heading: string, blocks: readonly Block[]) =>
    blocks.length === 0 ? [] : [stack([rule('thin'), paragraph(heading.toUpperCase()), blocks[0]!]), ...blocks.slice(1)];
  const shifts = deposit.shifts.map((shift) => {
    const [kiosk, ...rest] = nameDepositShift(shift, text);
    return stack([gap(9), row(kiosk!, money(shift.total), BOLD), paragraph(rest.join(', ')), paragraph(messages.shift.z(shift.z))]);
  });
  const checks = groupChecks(deposit.checks).map(({ reference, cents }) => row(messages.checks.named.check(reference), money(cents)));
  return {
    label: title,
    header: [paragraph(site.place || site.id, BOLD), paragraph(title, { ...BOLD, size: 48, maxHeight: 66 }), rule('thick')],
    body: [
      paragraph(money(deposit.sums.total), { ...BOLD, size: 72, maxHeight: 96 }),
      ...describeDeposit(deposit, text).flatMap((phrase) => (phrase ? paragraph(phrase) : [])),
      ...listDepositWarnings(deposit, text).map((warning) => stack([gap(9), paragraph(warning, BOLD)])),
      stack([rule('thin'), ...listDepositParts(deposit, text).map(({ label, cents }) => row(label, money(cents)))]),
      ...layOutList(messages.shift.shifts, shifts),
      ...layOutList(messages.deposit.checks, checks),
      layOutSignature(messages.deposit.preparedBy, text.clerk(deposit.clerk)),
      layOutSignature(messages.deposit.verifiedBy, null),
    ],
  };
}
