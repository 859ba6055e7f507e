import type { RecoverySheet } from '../../shared/api/backups';
import { messages } from '../messages';
import './recoverySheet.css';

const FIELDS = ['site', 'date', 'fingerprint', 'backupCode'] as const;

/** Shows what is printed on the recovery sheet, so that it can also be copied by hand. */
export function RecoverySheetCard({ sheet }: { sheet: RecoverySheet }) {
  const texts = messages.recoverySheet;
  return (
    <dl className="card recovery-sheet">
      {FIELDS.map((field) => (
        <div key={field}>
          <dt className="label">{texts[field]}</dt>
          <dd data-testid={`sheet-${field}`}>{sheet[field]}</dd>
        </div>
      ))}
    </dl>
  );
}
