// Lazily loads the sandbox, which only clusters with user-written functions need.
import { lazyLoad } from '../../../base/lazy-load';
import type { Core } from '../../../protocol/core';
import { sandbox } from '../../../sandbox/sandbox';

export const loadOverrides = lazyLoad(async () => {
  const [run, { overridesOf }] = await Promise.all([sandbox(), import('./adapters')]);
  return (core: Core) => core.settings.customFunction && overridesOf(run, core.settings.customFunction, core);
});

export const loadMergeCompiler = lazyLoad(async () => {
  const [{ compileCustomMerge }] = await Promise.all([import('../../../sandbox/calls/merge-function'), sandbox()]);
  return compileCustomMerge;
});
