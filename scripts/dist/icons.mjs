import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { initWasm, Resvg } from '@resvg/resvg-wasm';

const SOURCE = path.join(import.meta.dirname, 'resources', 'icon.svg');
/** Sizes in pixels: those of the hicolor theme, and 1024 for high-resolution screens. */
const SIZES = [16, 22, 24, 32, 48, 64, 96, 128, 256, 512, 1024];
const ICO_SIZES = [16, 24, 32, 48, 64, 128, 256];
/** Types of the PNG entries in Apple's icon files. @type {[type: string, size: number][]} */
const ICNS_TYPES = [
  ['ic11', 32],
  ['ic12', 64],
  ['ic07', 128],
  ['ic08', 256],
  ['ic13', 256],
  ['ic09', 512],
  ['ic14', 512],
  ['ic10', 1024],
];

/**
 * Draws the app's icon in all sizes and formats: `<size>x<size>.png`, `icon.ico` and `icon.icns`.
 * @param {string} folder is emptied first
 */
export async function makeIcons(folder) {
  const require = createRequire(import.meta.url);
  await initWasm(readFileSync(require.resolve('@resvg/resvg-wasm/index_bg.wasm')));
  const svg = readFileSync(SOURCE, 'utf8');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const pngs = new Map();
  for (const size of SIZES) {
    const png = new Resvg(svg, { fitTo: { mode: 'width', value: size } }).render().asPng();
    pngs.set(size, Buffer.from(png));
    writeFileSync(path.join(folder, `${size}x${size}.png`), png);
  }
  writeFileSync(path.join(folder, 'icon.ico'), encodeIco(ICO_SIZES.map((size) => ({ size, png: pngs.get(size) }))));
  writeFileSync(path.join(folder, 'icon.icns'), encodeIcns(ICNS_TYPES.map(([type, size]) => ({ type, png: pngs.get(size) }))));
}

/** Encodes a Windows icon file: a directory with 16 bytes per image, then the images. @param {{ size: number, png: Buffer }[]} images */
export function encodeIco(images) {
  const HEADER_BYTES = 6;
  const ENTRY_BYTES = 16;
  const header = Buffer.alloc(HEADER_BYTES + ENTRY_BYTES * images.length);
  header.writeUInt16LE(1, 2);
  header.writeUInt16LE(images.length, 4);
  let offset = header.length;
  images.forEach(({ size, png }, index) => {
    const entryOffset = HEADER_BYTES + ENTRY_BYTES * index;
    // The width and the height take one byte each, where 0 means 256.
    header.writeUInt8(size % 256, entryOffset);
    header.writeUInt8(size % 256, entryOffset + 1);
    header.writeUInt16LE(1, entryOffset + 4);
    header.writeUInt16LE(32, entryOffset + 6);
    header.writeUInt32LE(png.length, entryOffset + 8);
    header.writeUInt32LE(offset, entryOffset + 12);
    offset += png.length;
  });
  return Buffer.concat([header, ...images.map(({ png }) => png)]);
}

/** Encodes an Apple icon file, in which each image follows its type and length. @param {{ type: string, png: Buffer }[]} images */
export function encodeIcns(images) {
  const HEADER_BYTES = 8;
  /**
   * @param {string} type
   * @param {Buffer} body
   */
  const encodeBlock = (type, body) => {
    const header = Buffer.alloc(HEADER_BYTES);
    header.write(type, 0, 'ascii');
    header.writeUInt32BE(HEADER_BYTES + body.length, 4);
    return Buffer.concat([header, body]);
  };
  return encodeBlock('icns', Buffer.concat(images.map(({ type, png }) => encodeBlock(type, png))));
}
