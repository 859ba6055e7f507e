import type { RecoverySheet } from '../../shared/api/backups';
import { messages } from '../messages';
import './recoverySheet.css';

const FIELDS = ['site', 'date', 'fingerprint', 'backupCode', 'resetCode'] as const;

/**
 * Shows what is printed on the recovery sheet, so that it can also be copied by hand.
 * @param missingCode is shown if the sheet has no reset code
 */
export function RecoverySheetCard({ sheet, missingCode }: { sheet: RecoverySheet; missingCode: string }) {
  const texts = messages.recoverySheet;
  return (
    <dl className="card recovery-sheet">
      {FIELDS.map((field) => (
        <div key={field}>
          <dt className="label">{texts[field]}</dt>
          {sheet[field] === null ? <dd className="hint">{missingCode}</dd> : <dd data-testid={`sheet-${field}`}>{sheet[field]}</dd>}
        </div>
      ))}
    </dl>
  );
}
