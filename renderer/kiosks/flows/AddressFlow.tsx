import { useState } from 'react';
import type { KioskSummary } from '../../../shared/api/service';
import { isOnline } from '../../../shared/readiness/members';
import { parseKioskAndAddress } from '../../../shared/terminal/site/arguments';
import { useOverwriteCheck } from '../../features/actions/edits';
import { messages } from '../../messages';
import { TextField } from '../../ui/fields';
import { FlowDialog, Success, useFlow } from './FlowDialog';

/** Asks for a kiosk's new address. If there is no majority, the address can't be written to the log, but this kiosk still tries it. */
export function AddressFlow({ kiosk }: { kiosk: KioskSummary }) {
  const { approval, action } = useFlow();
  const texts = messages.flows.address;
  const [address, setAddress] = useState('');
  const [isSent, setIsSent] = useState(false);
  const [isInvalid, setIsInvalid] = useState(false);
  const save = async () => {
    const request = toAddressRequest(kiosk.id, address);
    if (request === null) return setIsInvalid(true);
    const response = await action.run(request, approval);
    if (response !== null && (response.ok || response.reason === 'no_majority')) setIsSent(true);
  };
  const saved = kiosk.loggedAddress ?? kiosk.address;
  const overwrite = useOverwriteCheck({ address: saved }, { address: texts.field }, save);
  const run = () => overwrite.submit({ address: address.trim() });
  if (isSent || action.delayed !== null)
    return (
      <FlowDialog isDone>
        {isOnline(kiosk) ? <Success text={texts.found(kiosk.id)} /> : <p role="status">{texts.trying(kiosk.id)}</p>}
      </FlowDialog>
    );
  return (
    <FlowDialog action={{ label: messages.common.save, run, disabled: action.busy }} error={action.error} dialog={overwrite.dialog}>
      <p>{texts.text(kiosk.id)}</p>
      <TextField
        label={texts.field}
        spellCheck={false}
        inputMode="decimal"
        placeholder={saved}
        value={address}
        error={isInvalid ? texts.invalid : null}
        onValue={(value) => {
          setAddress(value);
          setIsInvalid(false);
        }}
      />
    </FlowDialog>
  );
}

/** Returns null unless `address` is host:port. */
export function toAddressRequest(kiosk: number, address: string) {
  try {
    return { op: 'change', change: 'address', ...parseKioskAndAddress('change address', [String(kiosk), address.trim()]) } as const;
  } catch {
    return null;
  }
}
