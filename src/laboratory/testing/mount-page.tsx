// Mounts the whole laboratory.

import { afterEach, expect, type MockInstance, vi } from 'vitest';
import type { ConfigInput } from '../context/page-context';
import { LabPage } from '../page/lab-page';
import { findControlsInLiveRegions } from './live-regions';
import { createLab, type MountOptions, mount } from './mount';

/** Mounts the top bar, the layout for the window's size, the dialogs and the shortcuts. */
export const mountLaboratory = (options?: MountOptions) => mount(<LabPage />, options);

/** Set while a test has mounted a cluster. */
let consoleErrors: MockInstance | undefined;

/**
 * Mounts the laboratory on a new cluster, as a returning user finds it. Like an end-to-end test, the test then fails on
 * an error in the console or a control in a live region.
 */
export async function mountCluster(config?: ConfigInput, options?: MountOptions) {
  consoleErrors ??= vi.spyOn(console, 'error');
  const lab = await createLab(config);
  return mountLaboratory({ lab, window: [1440, 900], ui: { promptDismissed: true }, ...options });
}

// This runs before the hook that unmounts, which a hard assertion would skip.
afterEach(() => {
  if (consoleErrors === undefined) return;

  expect.soft(consoleErrors.mock.calls, 'errors in the console').toEqual([]);
  expect.soft(findControlsInLiveRegions(), 'controls in live regions').toEqual([]);
  consoleErrors.mockRestore();
  consoleErrors = undefined;
});
