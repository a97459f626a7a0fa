import type { SetupOptions } from './index.js';

/** A Vitest plugin that gives each worker its own server, and resets the server before each test file. */
export function evenkeel(options?: SetupOptions): { name: string };
