import type { WebContents } from 'electron';

/** Loads `about:blank`, unless a page is already loaded. Electron fails a load that starts while the previous one is finishing. */
export async function loadBlank(contents: WebContents): Promise<void> {
  if (contents.getURL() === '') await contents.loadURL('about:blank');
}

/** Returns the page's DevTools protocol connection, opening it on first use. */
export async function attachDevTools(contents: WebContents): Promise<WebContents['debugger']> {
  if (!contents.debugger.isAttached()) {
    await loadBlank(contents);
    contents.debugger.attach();
  }
  return contents.debugger;
}
