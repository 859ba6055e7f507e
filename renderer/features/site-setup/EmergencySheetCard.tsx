import type { EmergencySheet } from '../../../shared/api/backups';
import { messages } from '../../messages';
import './emergencySheet.css';

const FIELDS = ['site', 'date', 'fingerprint', 'backupCode', 'resetCode'] as const;

/**
 * Shows what is printed on the emergency sheet, so that it can also be copied by hand.
 * @param missingCode is shown if the sheet has no reset code
 */
export function EmergencySheetCard({ sheet, missingCode }: { sheet: EmergencySheet; missingCode: string }) {
  const texts = messages.emergencySheet;
  return (
    <dl className="card emergency-sheet">
      {FIELDS.map((field) => (
        <div key={field}>
          <dt className="label">{texts[field]}</dt>
          {sheet[field] === null ? <dd className="hint">{missingCode}</dd> : <dd data-testid={`sheet-${field}`}>{sheet[field]}</dd>}
        </div>
      ))}
    </dl>
  );
}
