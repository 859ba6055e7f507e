import { recordRelease } from './recordRelease';

// This runs during the import, because Vite's module runner can't serve dynamic imports afterwards.
await recordRelease();
