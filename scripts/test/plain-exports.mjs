// Vitest's module runner defines every export as a getter on a dictionary-mode object, so each call across modules costs
// a hash lookup and a getter call. Once a source module has run, this plugin turns its exports into plain properties.
import { join } from 'node:path';
import { normalizePath } from 'vite';
import { root } from '../install.mjs';

const SOURCE_FOLDER = normalizePath(join(root, 'src/'));

/** Using an object as a prototype makes V8 leave dictionary mode. A re-export in an import cycle stays a getter. */
const FLATTEN = `
;if (typeof __vite_ssr_exports__ === 'object') {
  for (const name of Object.keys(__vite_ssr_exports__)) {
    const value = __vite_ssr_exports__[name];
    if (value !== undefined) Object.defineProperty(__vite_ssr_exports__, name, { value, writable: true });
  }
  for (const name in Object.create(__vite_ssr_exports__)) void name;
}`;

/** @returns {import('vite').Plugin} */
export const plainExports = () => ({
  name: 'plain-exports',
  enforce: 'post',
  transform: (code, id) =>
    id.startsWith(SOURCE_FOLDER) && /(?<!\.test)\.ts$/.test(id) && !/^export let /m.test(code)
      ? { code: code + FLATTEN, map: null }
      : undefined,
});
