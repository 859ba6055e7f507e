import { describe } from 'vitest';

/** All component tests as one file, for `npm test`. They then run in one worker, which loads React, happy-dom and the page only once. */
const files = import.meta.glob<void>('/renderer/**/*.test.tsx');
for (const [file, load] of Object.entries(files)) describe(file.slice(1), () => load());
