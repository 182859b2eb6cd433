import { expect, it, vi } from 'vitest';
import { cancelFailedLoads, useFailedLoads, withChunkRetry } from './chunk-retry';

/** Starts a load and returns a function that fails it. */
function startLoad() {
  let fail: (error: Error) => void;
  const download = new Promise((_, reject) => {
    fail = reject;
  });
  void withChunkRetry(() => download, { onCancel: () => {} });
  return async () => {
    const { length } = useFailedLoads.getState().loads;
    fail(new Error('Failed to fetch dynamically imported module'));
    await vi.waitFor(() => expect(useFailedLoads.getState().loads).toHaveLength(length + 1));
  };
}

it('a dismissed load-error dialog reopens only for a load that started after the dismissal', async () => {
  const failFirst = startLoad();
  const failSecond = startLoad();
  await failFirst();
  cancelFailedLoads();
  await failSecond();
  expect(useFailedLoads.getState().isDismissed).toBe(true);
  await startLoad()();
  expect(useFailedLoads.getState().isDismissed).toBe(false);
});
