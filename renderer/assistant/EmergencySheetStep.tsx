import type { AssistantState } from '../../shared/api/assistant';
import { useCall } from '../api/queries';
import { EmergencySheetCard } from '../features/site-setup/EmergencySheetCard';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Step } from './Step';

/**
 * Shows the emergency sheet, as the last step of creating or restoring a site. There is no Back button, because the site already exists.
 * The main button prints the sheet, or saves it if there is no printer. Once either is done, it starts the kiosk.
 */
export function EmergencySheetStep({ sheet, choices }: NonNullable<AssistantState['finished']>) {
  const [print, save, start] = [useCall('printInitialEmergencySheet'), useCall('saveInitialEmergencySheet'), useCall('startSelling')];
  const texts = messages.emergencySheet;
  const isKept = print.isSuccess || save.isSuccess;
  const waysToKeep = [...(choices.printer === null ? [] : [{ label: texts.print, call: print }]), { label: texts.save, call: save }];
  const leave = { label: isKept ? messages.assistant.finish : messages.common.later, call: start };
  const main = isKept ? leave : waysToKeep[0]!;
  const busy = print.isPending || save.isPending || start.isPending || start.isSuccess;
  return (
    <Step
      title={texts.title}
      progress={messages.assistant.siteSetUp}
      nextLabel={main.label}
      busy={busy}
      error={start.error ?? print.error ?? save.error}
      onNext={() => main.call.mutate()}
      actions={[leave, ...waysToKeep]
        .filter((button) => button !== main)
        .map(({ label, call }) => (
          <Button key={label} disabled={busy} onClick={() => call.mutate()}>
            {label}
          </Button>
        ))}
    >
      <p>{messages.assistant.sheetHint}</p>
      <EmergencySheetCard sheet={sheet} missingCode={texts.resetCodeElsewhere} />
      <p role="status">{[print.isSuccess ? texts.printed : '', save.isSuccess ? texts.saved(save.data) : ''].join(' ').trim()}</p>
    </Step>
  );
}
