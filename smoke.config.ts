import { defineConfig } from 'vitest/config';

// The timeouts only end a test that hangs. Beside other stages, WebKitGTK can take over 90 seconds to open a lesson.
export default defineConfig({
  test: {
    include: ['scripts/suites/smoke/*.smoke.ts'],
    silent: 'passed-only',
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 300_000 } },
  },
});
