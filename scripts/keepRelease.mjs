import { runnerImport } from 'vite';
import './test/state.mjs';

/** Saves this release's program and sample data for the compatibility tests. See main/kiosk/testing/releases/README.md. */
await runnerImport('/main/kiosk/testing/keepRelease.ts', { configFile: false });
