/** Shows an event's name without the school that many names begin with, so that there is room for what tells them apart. */
export function EventName({ name, school }: { readonly name: string; readonly school: string }) {
  if (school === '' || !name.startsWith(school)) return name;
  return (
    <>
      <span className="visually-hidden">{school}</span>
      {name.slice(school.length)}
    </>
  );
}
