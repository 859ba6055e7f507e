import { FileDown, Printer } from 'lucide-react';
import type { AssistantState } from '../../shared/api/assistant';
import { useCall } from '../api/queries';
import { RecoverySheetCard } from '../features/RecoverySheetCard';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Step } from './Step';

/**
 * Shows the recovery sheet, as the last step of creating or restoring a site. There is no Back button, because the site already exists.
 * Printing is optional: the sheet is needed only for backups, and the Backups dialog shows it again before the first backup.
 */
export function RecoverySheetStep({ sheet, choices }: NonNullable<AssistantState['finished']>) {
  const [print, save, start] = [useCall('printInitialRecoverySheet'), useCall('saveInitialRecoverySheet'), useCall('startSelling')];
  const texts = messages.recoverySheet;
  return (
    <Step
      title={texts.title}
      progress={messages.assistant.siteReady}
      nextLabel={print.isSuccess || save.isSuccess ? messages.assistant.finish : messages.common.later}
      busy={start.isPending || start.isSuccess}
      error={start.error ?? print.error ?? save.error}
      onNext={() => start.mutate()}
    >
      <p>{messages.assistant.sheetHint}</p>
      <RecoverySheetCard sheet={sheet} />
      <div className="form-pair">
        {choices.printer !== null && (
          <Button icon={Printer} disabled={print.isPending} onClick={() => print.mutate()}>
            {texts.print}
          </Button>
        )}
        <Button icon={FileDown} disabled={save.isPending} onClick={() => save.mutate()}>
          {texts.save}
        </Button>
      </div>
      <p role="status">{[print.isSuccess ? texts.printed : '', save.isSuccess ? texts.saved(save.data) : ''].join(' ').trim()}</p>
    </Step>
  );
}
