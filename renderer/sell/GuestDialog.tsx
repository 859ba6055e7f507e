import { useState } from 'react';
import { CUSTOMER_NAME_LENGTH_MAX } from '../../shared/constants';
import { messages } from '../messages';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { TextField } from '../ui/fields';

interface GuestDialogProps {
  /** The name on the hold that is being collected, or an empty text. */
  readonly suggestion: string;
  readonly onGuest: (guest: string) => void;
  readonly onClose: () => void;
}

/** Asks who gets the complimentary tickets of a sale. */
export function GuestDialog({ suggestion, onGuest, onClose }: GuestDialogProps) {
  const [name, setName] = useState(suggestion);
  const guest = name.trim();
  return (
    <Dialog title={messages.comps.title} onClose={onClose}>
      <DialogForm onSubmit={() => guest !== '' && onGuest(guest)}>
        <TextField
          label={messages.comps.guest}
          autoCapitalize="words"
          maxLength={CUSTOMER_NAME_LENGTH_MAX}
          value={name}
          onValue={setName}
        />
      </DialogForm>
      <DialogActions confirm={messages.common.continue} disabled={guest === ''} />
    </Dialog>
  );
}
