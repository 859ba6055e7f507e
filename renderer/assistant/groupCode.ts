/** Returns the letters and digits of a typed code in capitals, with a dash between groups. It never ends with a dash. */
export function groupCode(typed: string, groupLength: number): string {
  const characters = typed.toUpperCase().replace(/[^0-9A-Z]/g, '');
  return characters.replace(new RegExp(`.{${groupLength}}(?=.)`, 'g'), '$&-');
}
