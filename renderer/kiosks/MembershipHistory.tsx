import type { MembershipChange } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import { useRoute } from '../api/queries';
import { findName } from '../features/orderText';
import { messages } from '../messages';
import { ErrorLine } from '../ui/errors';
import { formatTimestamp } from '../ui/format';

/** All membership changes from the log, newest first. */
export function MembershipHistory({ view }: { view: KioskView }) {
  const { data: changes, error, isPending } = useRoute('membershipChanges');
  return (
    <section className="card history" aria-label={messages.membership.title}>
      <h3>{messages.membership.title}</h3>
      <ErrorLine error={error} />
      {isPending && <p className="empty">{messages.common.wait}</p>}
      <ol>
        {changes?.map((change) => (
          <li key={change.slot} className="history-row">
            <strong>{describeChange(change)}</strong>
            <span>{messages.log.members(change.members.join(' '))}</span>
            <span className="quiet">
              {[
                messages.log.detailsTitle(change.slot),
                ...(change.at === null ? [] : [formatTimestamp(change.at, view.site.timeZone)]),
                ...(change.clerk === null ? [] : [findName(view.session.clerks, change.clerk)]),
              ].join(' · ')}
            </span>
          </li>
        ))}
      </ol>
    </section>
  );
}

function describeChange({ kind, change, generation }: MembershipChange): string {
  switch (kind) {
    case 'founding':
      return messages.membership.founding;
    case 'recovery':
      return messages.kiosks.generation(generation);
    case 'configuration':
      return change === null ? messages.membership.unknown : messages.log.change(change);
  }
}
