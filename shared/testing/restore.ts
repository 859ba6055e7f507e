import { afterEach, vi } from 'vitest';

// Vitest loads this before every unit test file. The hook runs after the file's own `afterEach` hooks.
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});
