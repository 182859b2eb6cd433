// Says why Node cannot load a package that the user's module imports, and what to do about it.
import { dirname, join } from 'node:path';
import { entriesIn, nearestFile, projectFolders } from './project-files';

const PACKAGE_NAME = /^(@[^/]+\/)?[^/]+/;

/** Node names the import, or else a file that it looked for in the package. */
function packageIn(reason: string): string | undefined {
  const [, path = ''] = /^(?:Cannot find \w+ '|No "exports" main defined in )([^']+)/.exec(reason) ?? [];
  const specifier = path.replaceAll('\\', '/').replace(/.*\/node_modules\//, '');
  return /^([./]|\w:)/.test(specifier) ? undefined : PACKAGE_NAME.exec(specifier)?.[0];
}

const hasFile = (folder: string, pattern: RegExp): boolean =>
  projectFolders(folder).some((one) => entriesIn(one).some(({ name }) => pattern.test(name)));

/** Returns undefined unless `reason` is Node's message about a package that `importer` cannot load. */
export function explainMissingPackage(reason: string, importer: string): string | undefined {
  const name = packageIn(reason);
  if (name === undefined) return undefined;

  const folder = nearestFile(dirname(importer), join('node_modules', name));
  if (folder === undefined)
    return `${reason}. Install the package. Path aliases come from the nearest tsconfig.json; TSX_TSCONFIG_PATH selects another.`;
  if (!hasFile(folder, /\.d\.[cm]?ts$/) || hasFile(folder, /\.([cm]?js|node)$/))
    return `${reason}. The package ${name} is installed, but lacks that file. Check the path, or build the package.`;

  const settings = JSON.stringify({ compilerOptions: { paths: { [name]: ['./stub.ts'] } } });
  return `the package ${name} has only types, and no code that Node can run. To substitute a stub, export the names that you import from a file stub.ts, save ${settings} as tsconfig.stub.json, and set the environment variable TSX_TSCONFIG_PATH=tsconfig.stub.json.`;
}
