import { KeyRound, UserPlus, UserRound } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { ClerkView } from '../../shared/domain/clerks';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { EmptyState, PageHead } from '../ui/layout';
import { ClerkDialog } from './ClerkDialog';

/** The clerks of the site and their permissions. */
export function ClerksScreen({ view }: { view: KioskView }) {
  /** The open dialog. A new clerk has no id. */
  const [editing, setEditing] = useState<{ readonly id?: string } | null>(null);
  return (
    <div className="page clerks">
      <PageHead title={messages.nav.clerks}>
        <Button kind="primary" icon={UserPlus} onClick={() => setEditing({})}>
          {messages.clerks.add}
        </Button>
      </PageHead>
      {view.session.clerks.length === 0 && <EmptyState title={messages.clerks.none} hint={messages.setUp.text} />}
      <ul className="clerk-cards">
        {view.session.clerks.map((clerk) => (
          <li
            key={clerk.id}
            className={`card clerk-card ${clerk.active ? '' : 'card-quiet'}`}
            data-testid={`clerk-${clerk.id}`}
            data-active={clerk.active}
          >
            <UserRound aria-hidden="true" className="clerk-card-mark" />
            <div className="clerk-card-text">
              <h3>{clerk.name}</h3>
              <p>{clerk.active ? permissionsText(clerk) : messages.clerks.inactive}</p>
            </div>
            <Button icon={KeyRound} aria-label={messages.common.editThis(clerk.name)} onClick={() => setEditing({ id: clerk.id })}>
              {messages.common.edit}
            </Button>
          </li>
        ))}
      </ul>
      {editing !== null && (
        <ClerkDialog clerk={view.session.clerks.find(({ id }) => id === editing.id) ?? null} view={view} onClose={() => setEditing(null)} />
      )}
    </div>
  );
}

function permissionsText({ permissions }: ClerkView): string {
  if (permissions.includes('clerks')) return messages.clerks.manager;
  return permissions.map((permission) => messages.clerks.permissions[permission]).join(' · ') || messages.clerks.nothing;
}
