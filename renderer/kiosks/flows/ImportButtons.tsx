import { type ReactNode, useState } from 'react';
import type { FoundBackup } from '../../../shared/api/backups';
import type { Response } from '../../../shared/api/responses';
import type { UncertainReport } from '../../../shared/commands/invite';
import { useDeviceRoute } from '../../api/queries';
import { CodeField } from '../../input/CodeField';
import { messages } from '../../messages';
import { ErrorText, refusalError } from '../../ui/errors';
import { List, ListRow } from '../../ui/List';
import { ShiftNotes } from '../../ui/ShiftNotes';
import { Success, useFlow, Warning } from './FlowDialog';
import { describeRefundedTwice, describeUncertain } from './handInText';

function needsCode(response: Response | null): boolean {
  return response?.ok === false && response.said?.code === 'import_needs_code';
}

/** Says what may have happened at another kiosk, and what to do for a customer who has paid. */
export function UncertainAdvice({ uncertain }: { uncertain: UncertainReport | undefined }) {
  return (
    <>
      <Warning text={describeUncertain(uncertain, useFlow().view.site.currency)} />
      {Boolean(uncertain?.sales) && <p>{messages.flows.handIn.paid}</p>}
    </>
  );
}

/** Offers to import each data folder, backup and ledger on the drives. It asks for a backup's code if the site's own does not open it. */
export function ImportButtons({ onImported }: { onImported: (report: ReactNode) => void }) {
  const { view, approval, action } = useFlow();
  const { writeOff, handIn } = messages.flows;
  const sources = useDeviceRoute('imports').data ?? [];
  const [code, setCode] = useState<string | null>(null);
  // Each report scrolls into view once, because a long list of backups may lie above it.
  const report = (parts: ReactNode) =>
    onImported(
      <div className="flow-report" ref={(element) => void element?.scrollIntoView({ block: 'start' })}>
        {parts}
      </div>,
    );
  const run = async ({ path, isEncrypted }: FoundBackup) => {
    const response = await action.run({ op: 'import', file: path, ...(isEncrypted && code ? { code } : {}) }, approval);
    if (needsCode(response)) setCode(code ?? '');
    // Of damaged data, the intact part is entered.
    if (response?.ok === false && response.reason === 'not_allowed') {
      action.setError(null);
      report(
        <>
          <p className="dialog-warning" role="alert">
            <ErrorText error={refusalError(response)} />
          </p>
          <ShiftNotes notes={response.reserveNotes} />
          <ShiftNotes notes={response.shiftNotes} />
          <UncertainAdvice uncertain={response.uncertain} />
        </>,
      );
    }
    if (!response?.ok) return;
    const { sales, uncertain, refundedTwice, leftBehind, differences } = response;
    const sentences = [
      writeOff.imported(sales.length),
      leftBehind && handIn.leftBehind(leftBehind.join(', ')),
      describeRefundedTwice(refundedTwice, view.site.currency),
      differences && writeOff.differences(differences),
    ];
    report(
      <>
        <ShiftNotes notes={response.reserveNotes} />
        <ShiftNotes notes={response.shiftNotes} />
        <UncertainAdvice uncertain={uncertain} />
        <Success text={sentences.filter(Boolean).join(' ')} />
      </>,
    );
  };
  return (
    <>
      {code !== null && <CodeField label={messages.emergencySheet.backupCode} groupLength={5} value={code} onValue={setCode} />}
      <List>
        {sources.map((source) => (
          <ListRow key={source.path} title={writeOff.import(source.path)} disabled={action.busy} onOpen={() => run(source)} />
        ))}
      </List>
    </>
  );
}
