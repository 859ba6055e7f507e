import './browser';
import { configure } from '@testing-library/react/pure';
import React from 'react';
import { afterAll, afterEach, vi } from 'vitest';
import { cleanUp } from './render';

// Vitest runs this file before each file of component tests. The modules that it imports are loaded only once.
configure({ asyncUtilTimeout: 30_000, defaultHidden: true });
afterEach(cleanUp);
// A test may end while a screen is loading. The end of its file would abort that, and the failed module would break the later files.
afterAll(() => vi.dynamicImportSettled());

// For its warnings, React records a stack trace with each element, up to a limit. That takes a fifth of the time, so say that it is reached.
const internals = Reflect.get(React, '__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE');
Object.defineProperty(internals, 'recentlyCreatedOwnerStacks', { get: () => Infinity, set() {} });
