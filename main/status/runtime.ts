/** The runtime of this kiosk. */
export const RUNTIME = process.versions.electron === undefined ? `node ${process.versions.node}` : `electron ${process.versions.electron}`;
