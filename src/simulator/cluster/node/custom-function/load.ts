// Lazily loads the sandbox, which only clusters with user-written functions need.
import { lazyLoad } from '#base/lazy-load.ts';
import { sandbox } from '#simulator/sandbox/sandbox.ts';
import type { Core } from '#store/protocol/core.ts';

export const loadOverrides = lazyLoad(async () => {
  const [run, { overridesOf }] = await Promise.all([sandbox(), import('./adapters')]);
  return (core: Core) => core.settings.customFunction && overridesOf(run, core.settings.customFunction, core);
});

export const loadMergeCompiler = lazyLoad(async () => {
  const [{ compileCustomMerge }] = await Promise.all([import('#simulator/sandbox/calls/merge-function.ts'), sandbox()]);
  return compileCustomMerge;
});
