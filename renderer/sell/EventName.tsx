/**
 * Shows an event's name with the `school` prefix hidden. Many names share that prefix, and hiding it leaves room for the part that differs.
 */
export function EventName({ name, school }: { readonly name: string; readonly school: string }) {
  if (school === '' || !name.startsWith(school)) return name;
  return (
    <>
      <span className="visually-hidden">{school}</span>
      {name.slice(school.length)}
    </>
  );
}
