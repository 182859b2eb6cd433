// npm's `prepare` hook: builds the package before it is packed or installed into another project. Skipped for `npm
// install` and `npm ci` in a checkout, because `npm start` and `npm test` build on demand.

import { writePackageFileList } from './build/package-files.mjs';
import { ensureBuild } from './build.mjs';
import { requirePackages } from './install.mjs';

const { npm_command: command = '', npm_config_global: isGlobal, INIT_CWD: calledIn } = process.env;
const onlyInstalls = ['ci', 'install'].includes(command) && calledIn === process.cwd() && isGlobal !== 'true';
if (!onlyInstalls) {
  requirePackages();
  if (!ensureBuild()) process.exit(1);
  const { ensureLibrary } = await import('./build/library.mjs');
  await ensureLibrary();
  writePackageFileList();
}
