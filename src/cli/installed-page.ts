// The `page` subcommand: serves the prebuilt page that ships in the package.
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { LabError, thrownMessage } from '../base/lab-error';
import { pageOptions, servePage } from './page.mjs';
import type { SubcommandMain } from './subcommand';

export const pageFolder = (): string =>
  join(dirname(fileURLToPath(import.meta.resolve('ringside-lab/package.json'))), 'dist');

export const run: SubcommandMain = async (args, { usage }) => {
  const options = pageOptions([...args]);
  if (options === undefined) throw new LabError('usage', `${usage}, where N is from 0 (any free port) to 65535.`);
  await servePage(pageFolder(), options).catch((thrown: unknown) => {
    throw new LabError('no-port', thrownMessage(thrown), { cause: thrown });
  });
};
