import { drawSlip, measureSlip, type Slip } from '../slip';
import { measureText } from '../svg';

const unescapeXml = (content: string) => content.replace(/&#(\d+);/g, (_, code: string) => String.fromCharCode(Number(code)));

/** Returns the lines of text in an SVG. The various kinds of space that Intl produces are replaced with plain spaces. */
export function extractText(svg: string): string[] {
  return [...svg.matchAll(/<text [^>]*>([^<]*)</g)].map(([, content]) => unescapeXml(content!).replace(/\s/g, ' '));
}

export function readSlip(slip: Slip): string {
  return extractText(drawSlip(slip)).join(' ');
}

/** Finds the texts that leave the 576 dots of the paper, are too small for a 58 mm roll, or touch another text or the QR code. */
export function findFaults(slip: Slip): string[] {
  const svg = drawSlip(slip);
  const texts = [...svg.matchAll(/<text x="(.+?)" y="(.+?)"[^>]*font-size="(.+?)"[^>]*text-anchor="(\w+)"[^>]*>([^<]+)</g)].map(
    ([, x, y, fontSize, anchor, content]) => {
      const [name, size] = [unescapeXml(content!), Number(fontSize)];
      const width = measureText(name) * size;
      const left = Number(x) - (anchor === 'end' ? width : anchor === 'middle' ? width / 2 : 0);
      return { name, size, left, right: left + width, top: Number(y) - 0.8 * size, bottom: Number(y) + 0.2 * size };
    },
  );
  const codes = [...svg.matchAll(/translate\((\d+) (\d+)\) scale\((\d+)\)" d=".*M\d+ (\d+)h/g)].map((match) => {
    const [, left = 0, top = 0, module = 0, lastRow = 0] = match.map(Number);
    // The quiet zone of four modules follows the last row.
    const side = (lastRow + 5) * module;
    return { name: 'the QR code', left, right: left + side, top, bottom: top + side };
  });
  return texts.flatMap(({ name, size, left, right, top, bottom }, index) => [
    ...(left < 0 || right > 576 || bottom > measureSlip(slip) ? [`${name} leaves the paper`] : []),
    ...(size < 27 ? [`${name} is too small`] : []),
    ...[...texts.slice(index + 1), ...codes]
      .filter((other) => other.left < right && left < other.right && other.top < bottom && top < other.bottom)
      .map((other) => `${name} touches ${other.name}`),
  ]);
}
