// Compiles a custom merge function before a cluster is created, so that invalid code is rejected early.
import { ConfigError } from '#store/protocol/config-error.ts';
import { formatMergeError } from '#store/protocol/versions/custom-merge.ts';
import { loadMerge, type MergeCode } from '../../sandbox/calls/merge-function';
import { sandbox } from '../../sandbox/sandbox';

/** Rejects with LabError `bad-config`. */
export async function validateMergeFunction(code: MergeCode): Promise<void> {
  const loaded = loadMerge(await sandbox(), code);
  if ('error' in loaded)
    throw new ConfigError([{ setting: loaded.setting, text: `${loaded.setting}: ${formatMergeError(loaded.error)}` }]);
}

/** Returns a warning if the nodes may call the function with the wrong arguments. */
export async function findCallWarning(code: MergeCode): Promise<string | undefined> {
  const loaded = loadMerge(await sandbox(), code);
  return 'error' in loaded ? undefined : loaded.warning;
}
