import { afterEach, vi } from 'vitest';

// Vitest loads this file before every unit test file, so this hook runs after the test file's own `afterEach` hooks.
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});
