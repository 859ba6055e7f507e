import { useMemo } from 'react';
import { findSchoolPrefix } from '../../shared/calendar/games';
import { useView } from '../api/queries';

/** Returns the prefix that the names of many events share. */
export function useSchool(): string {
  const names = useView(({ events }) => events.map(({ name }) => name));
  return useMemo(() => findSchoolPrefix(names), [names]);
}

/** Shows an event's name with the `school` prefix hidden, which leaves room for the part that differs. */
export function EventName({ name, school }: { readonly name: string; readonly school: string }) {
  if (school === '' || !name.startsWith(school)) return name;
  return (
    <>
      <span className="visually-hidden">{school}</span>
      {name.slice(school.length)}
    </>
  );
}
