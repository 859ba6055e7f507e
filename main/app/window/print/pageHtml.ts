import type { PageSize } from '../../../../shared/domain/sales/paper';

/** Joins SVG pages into HTML, and adds the CSS that prints each of them on its own sheet of the given size. */
export function buildPagesHtml(pages: readonly string[], { widthMm, heightMm }: PageSize): string {
  return `<style>@page{size:${widthMm}mm ${heightMm}mm;margin:0}html,body{margin:0}body>svg{display:block;width:${widthMm}mm;height:${heightMm}mm;break-after:page}svg:last-child{break-after:auto}</style><body>${pages.join('')}</body>`;
}

/** Wraps the content in an HTML document. `title` appears in the system's print queue, and is not escaped. */
export function buildDocumentHtml(content: string, title = ''): string {
  return `<!doctype html><meta charset="utf-8"><title>${title}</title>${content}`;
}
