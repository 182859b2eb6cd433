import { defineConfig } from 'vitest/config';

// The timeouts only end a test that hangs.
export default defineConfig({
  test: {
    include: ['scripts/smoke/*.smoke.ts'],
    silent: 'passed-only',
    testTimeout: 180_000,
    hookTimeout: 180_000,
    expect: { poll: { timeout: 90_000 } },
  },
});
