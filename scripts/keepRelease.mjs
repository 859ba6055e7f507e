import { runnerImport } from 'vite';
import './test/state.mjs';

/** Rebuilds the kept release: see main/kiosk/testing/releases/README.md. */
const { module } = await runnerImport('/main/kiosk/testing/keepRelease.ts', { configFile: false });
await module.keepRelease();
