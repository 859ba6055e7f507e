import { useState } from 'react';
import type { Startup } from '../../shared/api/assistant';
import type { Approval } from '../../shared/api/session';
import { useCall, useRoute } from '../api/queries';
import { ManagerPinGuard } from '../features/actions/ApprovalDialog';
import { useEdits } from '../features/actions/edits';
import { FormDialog } from '../features/actions/FormDialog';
import { toast } from '../features/feedback/Toast';
import { messages } from '../messages';
import { Checkbox } from '../ui/fields';
import { List, ListRow } from '../ui/List';
import { Section } from '../ui/layout';

/** Shows how an installed kiosk starts, and lets a manager change that. */
export function MachineSettings() {
  const { data: saved, refetch } = useRoute('startup');
  const [isEditing, setEditing] = useState(false);
  if (!saved) return null;
  const texts = messages.kiosks.machine;
  const { edit } = messages.common;
  const close = () => {
    setEditing(false);
    void refetch();
  };
  return (
    <Section title={texts.title}>
      <List>
        <ListRow
          title={saved.kioskMode ? texts.fullScreen : texts.window}
          detail={saved.startAtLogin ? texts.atLogin : texts.byHand}
          action={{ label: edit, 'aria-label': `${edit}: ${texts.title}`, onClick: () => setEditing(true) }}
        />
      </List>
      {isEditing && (
        <ManagerPinGuard title={texts.title} onClose={close}>
          {(approval) => <StartupDialog saved={saved} approval={approval ?? null} onClose={close} />}
        </ManagerPinGuard>
      )}
    </Section>
  );
}

function StartupDialog({ saved, approval, onClose }: { saved: Startup; approval: Approval | null; onClose: () => void }) {
  const texts = messages.kiosks.machine;
  const { entries: startup, edit } = useEdits(saved);
  const save = useCall('setStartup');
  const onSuccess = () => {
    onClose();
    toast(texts.saved);
  };
  const submit = () => save.isPending || save.mutate({ ...startup, approval }, { onSuccess });
  return (
    <FormDialog form={{ submit, disabled: save.isPending, error: save.error, onClose }} title={texts.title}>
      {(['kioskMode', 'startAtLogin'] as const).map((name) => (
        <Checkbox key={name} label={messages.assistant[name]} checked={startup[name]} onChecked={(checked) => edit({ [name]: checked })} />
      ))}
    </FormDialog>
  );
}
