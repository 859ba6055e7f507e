import { type ReactNode, useRef } from 'react';
import { activeClerk } from '../../shared/api/access';
import type { SessionView } from '../../shared/api/session';
import { Kept } from '../ui/Kept';

interface ClerkScreensProps {
  readonly session: SessionView;
  /** The screens of the clerk who is signed in, or null while there are none to show. */
  readonly children: ReactNode;
}

/**
 * Gives each clerk their own copy of the screens, and keeps it as they left it while the kiosk is locked or a colleague works. This is why
 * no form has to save what was typed. A copy is dropped when its clerk is deactivated or gets other permissions.
 */
export function ClerkScreens({ session, children }: ClerkScreensProps) {
  const current = activeClerk(session);
  const clerks = session.state === 'set_up' ? [current!] : session.clerks.filter(({ active }) => active);
  return clerks.map(({ id, permissions }) => <Copy key={[id, permissions].join()}>{id === current?.id ? children : null}</Copy>);
}

/** Hides the last `children` while they are null. They thus keep their props, and never see a colleague's session. */
function Copy({ children }: { readonly children: ReactNode }) {
  const last = useRef(children);
  last.current = children ?? last.current;
  return <Kept isShown={children !== null}>{last.current}</Kept>;
}
