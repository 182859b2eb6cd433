// Loads QuickJS's engine as an asset. It is 590 kB of minified code, which a normal import would bundle and map again.
/// <reference types="vite/client" />
import engineUrl from '@jitl/quickjs-singlefile-mjs-release-sync/emscripten-module?url';
import { QuickJSFFI } from '@jitl/quickjs-singlefile-mjs-release-sync/ffi';
import type { QuickJSSyncVariant } from 'quickjs-emscripten-core';

// biome-ignore lint/style/noDefaultExport: it replaces a package with a default export
export default {
  type: 'sync',
  importFFI: async () => QuickJSFFI,
  importModuleLoader: () => import(/* @vite-ignore */ engineUrl),
} satisfies QuickJSSyncVariant;
