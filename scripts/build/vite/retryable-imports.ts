// Makes the page's dynamic imports retryable, replacing Vite's preloading. Until a reload, Firefox caches a failed
// import() and WebKit a failed modulepreload. Neither caches a failed fetch(), so each lazy chunk and its dependencies
// are fetched first and imported only once all have arrived.
import { posix } from 'node:path';
import { type Plugin, Visitor } from 'vite';

/** Has the same length as the keyword `import`, which it replaces, so source maps stay valid. */
const LOADER = '$fetch';

/** The loader downloads each file only once. src/laboratory/browser/chunk-retry.ts depends on its error message. */
const loaderSource = (filesBySpecifier: Readonly<Record<string, readonly string[]>>): string => `
async function ${LOADER}(specifier) {
  const downloads = (globalThis[Symbol.for('ringside.chunkDownloads')] ??= {});
  const download = async (file) => {
    try {
      const response = await fetch(new URL(file, import.meta.url));
      if (!response.ok) throw new Error('HTTP ' + response.status);
      await response.arrayBuffer();
    } catch (cause) {
      delete downloads[file];
      throw new TypeError('Failed to fetch dynamically imported module: ' + file, { cause });
    }
  };
  const files = ${JSON.stringify(filesBySpecifier)}[specifier] ?? [specifier];
  await Promise.all(files.map((file) => (downloads[file] ??= download(file))));
  return import(specifier);
}`;

/** `startupModules` are listed in index.html and imported directly. REQUIRES: all chunks are in one folder. */
export const retryableImports = (startupModules: readonly string[]): Plugin => ({
  name: 'retryable-imports',
  renderChunk(code, chunk, _, { chunks }) {
    const withDependencies = (roots: readonly string[]): ReadonlySet<string> => {
      const files = new Set(roots);
      for (const file of files) for (const dependency of chunks[file]?.imports ?? []) files.add(dependency);
      return files;
    };
    const startup = withDependencies(
      Object.keys(chunks).filter((file) => chunks[file]?.moduleIds.some((id) => startupModules.includes(id))),
    );
    const specifierOf = (file: string): string => `./${posix.basename(file)}`;
    const filesBySpecifier = Object.fromEntries(
      chunk.dynamicImports.map((target) => [
        specifierOf(target),
        [...withDependencies([target])].filter((file) => !startup.has(file)).map(specifierOf),
      ]),
    );
    let rewritten = code;
    new Visitor({
      ImportExpression({ start, source }) {
        if (source.type === 'Literal' && filesBySpecifier[String(source.value)]?.length === 0) return;
        rewritten = rewritten.slice(0, start) + LOADER + rewritten.slice(start + LOADER.length);
      },
    }).visit(this.parse(code));
    return rewritten === code ? null : { code: rewritten + loaderSource(filesBySpecifier), map: null };
  },
});
