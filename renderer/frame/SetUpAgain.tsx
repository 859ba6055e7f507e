import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { routeQuery, useCall } from '../api/queries';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';

const POLL_MS = 5_000;

/** Offers to set this machine up again if the installed kiosk can't start because its keys or its site file are missing or damaged. */
export function SetUpAgain() {
  const isOffered = useQuery({ ...routeQuery('maySetUpAgain'), refetchInterval: POLL_MS }).data === true;
  const [isAsking, setAsking] = useState(false);
  const { mutate, isPending, error } = useCall('setUpAgain');
  const texts = messages.assistant.again;
  if (!isOffered) return null;
  return (
    <>
      <Button onClick={() => setAsking(true)}>{texts.title}</Button>
      {isAsking && (
        <Dialog title={texts.title} onClose={() => setAsking(false)}>
          <p>{texts.text}</p>
          <ErrorLine error={error} />
          <DialogActions confirm={texts.title} danger disabled={isPending} onConfirm={() => mutate()} />
        </Dialog>
      )}
    </>
  );
}
