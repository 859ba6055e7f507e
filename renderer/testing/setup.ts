import './browser';
import { configure } from '@testing-library/react/pure';
import { afterEach } from 'vitest';
import { cleanUp } from './render';

// Vitest runs this file before each file of component tests. The modules that it imports are loaded only once.
configure({ asyncUtilTimeout: 30_000, defaultHidden: true });
afterEach(cleanUp);
