// `npm run site [-- FILE]`: builds the page and writes it as a zip for any web host, without source maps. Works in a
// fresh clone with only Node installed.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { dist, ensureBuild } from './build.mjs';
import { ensurePackages, requireNode } from './install.mjs';

const [name = 'ringside-site.zip', extra] = process.argv.slice(2);
if (extra !== undefined || !/^[^-].*\.zip$/i.test(name)) {
  console.error('Usage: npm run site [-- FILE.zip]');
  process.exit(1);
}
requireNode();
if (!ensurePackages() || !ensureBuild()) process.exit(1);
const { unzipSync, zipSync } = await import('fflate');

/** @type {Record<string, Uint8Array>} */
const files = {};
for (const file of readdirSync(dist, { recursive: true, encoding: 'utf8' }).sort()) {
  const path = join(dist, file);
  if (file.endsWith('.map') || !statSync(path).isFile()) continue;
  const text = readFileSync(path, 'latin1').replace(/\n\/\/# sourceMappingURL=\S+\s*$/, '\n');
  files[file.replaceAll('\\', '/')] = Buffer.from(text, 'latin1');
}

const target = resolve(process.env.INIT_CWD ?? '', name);
const { tsImport } = await import('tsx/esm/api');
const { OutputFiles } = await tsImport('../src/simulator/cli/output-files.ts', import.meta.url);

function isSiteZip() {
  try {
    const pages = unzipSync(readFileSync(target), { filter: (file) => /^(index|join)\.html$/.test(file.name) });
    return Object.keys(pages).length === 2;
  } catch {
    return false;
  }
}

try {
  const output = await new OutputFiles([]).reserve(target, { name: 'a zip of the page', matches: isSiteZip });
  await output.write(zipSync(files));
} catch (thrown) {
  console.error(thrown instanceof Error ? thrown.message : thrown);
  process.exit(1);
}
console.log(`Wrote ${target}. Unpack it into any folder of a web server with https.`);
