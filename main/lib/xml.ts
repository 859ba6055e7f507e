export function escapeXml(content: string): string {
  const printableText = [...content].filter((character) => character >= ' ' || character === '\t').join('');
  return printableText.replace(/[<>&"']/g, (character) => `&#${character.charCodeAt(0)};`);
}
