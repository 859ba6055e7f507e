import { KeyRound, UserPlus, UserRound } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { ClerkView } from '../../shared/domain/clerks';
import { messages } from '../messages';
import { ClerkDialog } from './ClerkDialog';

/** The clerks of the site and their permissions. */
export function ClerksScreen({ view }: { view: KioskView }) {
  /** The open dialog. A new clerk has no id. */
  const [editing, setEditing] = useState<{ readonly id?: string } | null>(null);
  return (
    <div className="page clerks">
      <div className="page-head">
        <h2>{messages.clerks.title}</h2>
        <div className="page-actions">
          <button type="button" className="button button-primary" onClick={() => setEditing({})}>
            <UserPlus aria-hidden="true" />
            {messages.clerks.add}
          </button>
        </div>
      </div>
      {view.session.clerks.length === 0 && (
        <div className="empty">
          <h3>{messages.clerks.none}</h3>
          <p>{messages.setUp.text}</p>
        </div>
      )}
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
            <button
              type="button"
              className="button"
              aria-label={messages.clerks.changeThis(clerk.name)}
              onClick={() => setEditing({ id: clerk.id })}
            >
              <KeyRound aria-hidden="true" />
              {messages.clerks.change}
            </button>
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
