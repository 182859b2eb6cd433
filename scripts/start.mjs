// `npm start`: installs, builds and serves the page. Works in a fresh clone with only Node installed.

import { rejectSwallowedOptions } from '../src/app/cli/swallowed-options.mjs';
import { PAGE_ARGUMENTS, pageOptions, servePage } from '../src/simulator/cli/page.mjs';
import { dist, ensureBuild } from './build.mjs';
import { ensurePackages, requireNode } from './install.mjs';

requireNode();
rejectSwallowedOptions('start', ['--port', '--open']);
const options = pageOptions(process.argv.slice(2));
if (options === undefined) {
  console.error(`Usage: npm start -- ${PAGE_ARGUMENTS}, where N is from 0 (any free port) to 65535.`);
  process.exit(2);
}
if (!ensurePackages() || !ensureBuild()) process.exit(1);
await servePage(dist, options).catch((thrown) => {
  console.error(thrown instanceof Error ? thrown.message : thrown);
  process.exitCode = 1;
});
