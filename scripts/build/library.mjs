// Builds lib/: the `ringside-lab` CLI and the library, with type declarations. Libraries are bundled, except tsx,
// which loads the user's own modules and needs esbuild's binary.
import { join } from 'node:path';
import { parse, tokTypes } from 'acorn';
import { rollup } from 'rollup';
import { dts } from 'rollup-plugin-dts';
import { build, minify } from 'vite';
import { isNewerThanSources } from '../build.mjs';
import { root } from '../install.mjs';
import { completeLicenses } from './licenses.mjs';
import { areSourcesUnchanged, recordSources } from './source-list.mjs';

/** The entry points for `ringside-lab`, `ringside-lab/testing` and `ringside-lab/keyv`. */
const LIBRARY = {
  index: join(root, 'src', 'app', 'entrypoints', 'index.ts'),
  testing: join(root, 'src', 'app', 'entrypoints', 'testing.ts'),
  keyv: join(root, 'src', 'app', 'entrypoints', 'keyv.ts'),
};
const COMMAND = join(root, 'src', 'app', 'cli', 'ringside-lab.ts');
const lib = join(root, 'lib');
const types = join(lib, 'index.d.ts');
const SOURCE_LIST = join(root, 'node_modules', '.cache', 'library-sources.json');

const LINE_LENGTH = 120;
/** A line break after one of these tokens never changes a program's meaning. */
const BREAKS_AFTER = [tokTypes.semi, tokTypes.comma, tokTypes.braceL];

/**
 * Keeps the package within its size budget. For stack traces, functions and classes keep their names.
 * @type {import('vite').Plugin}
 */
const minifyChunks = {
  name: 'minify-chunks',
  async generateBundle(_, bundle) {
    for (const file of Object.values(bundle)) {
      if (file.type !== 'chunk') continue;

      const { code } = await minify(file.fileName, file.code, { mangle: { keepNames: true }, module: true });
      file.code = wrapLines(code);
    }
  },
};

/**
 * Breaks minified code into short lines, because Node prints the whole line of an uncaught error.
 * @param {string} code
 */
function wrapLines(code) {
  /** @type {string[]} */
  const lines = [];
  let lineStart = 0;
  parse(code, {
    ecmaVersion: 'latest',
    sourceType: 'module',
    onToken({ type, end }) {
      if (end - lineStart < LINE_LENGTH || !BREAKS_AFTER.includes(type)) return;
      lines.push(code.slice(lineStart, end));
      lineStart = end;
    },
  });
  return [...lines, code.slice(lineStart)].join('\n');
}

/** Builds the library if a source has changed since the last build. */
export async function ensureLibrary() {
  // The bundler's list lacks the files that have only types, and the page's list lacks the swarm's referee.
  if (isNewerThanSources(types) && areSourcesUnchanged(SOURCE_LIST)) return;
  console.error('Building the command and the library …'); // stdout belongs to the command that needs them
  await build({
    root,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    plugins: [minifyChunks, recordSources(SOURCE_LIST)],
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir: lib,
      target: 'node26',
      minify: false,
      license: { fileName: 'licenses.md' },
      rolldownOptions: {
        input: { 'ringside-lab': COMMAND, ...LIBRARY },
        output: {
          entryFileNames: '[name].js',
          chunkFileNames: '[name]-[hash].js',
          comments: { legal: true, annotation: true, jsdoc: false }, // the declarations carry the documentation
        },
      },
    },
  });
  completeLicenses(lib);

  const declarations = await rollup({
    input: LIBRARY,
    // Without the tsconfig, the plugin resolves modules as Node 10 did, which knows no `#home/…` imports.
    plugins: [dts({ respectExternal: true, tsconfig: join(root, 'tsconfig.json') })],
    onwarn(warning, warn) {
      // The plugin warns of declarations that users could not compile against, such as a type without an export.
      if (warning.plugin === 'dts' || warning.code === 'UNRESOLVED_IMPORT') throw new Error(warning.message);
      warn(warning);
    },
  });
  await declarations.write({ dir: lib, format: 'es' });
}
