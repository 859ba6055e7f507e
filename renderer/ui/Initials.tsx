/** Shows the first letters of a person's first and last name, in place of an icon. */
export function Initials({ name }: { readonly name: string }) {
  const [first = '', ...others] = name.match(/(?<!\S)\p{L}/gu) ?? [];
  return <span className="initials" aria-hidden="true" data-initials={`${first}${others.at(-1) ?? ''}`.toUpperCase()} />;
}
