// The `page` subcommand: serves the prebuilt page that ships in the package.
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import type { pageCommand } from './command-options';
import { servePage } from './page.mjs';
import type { OptionsOf } from './shared-options';

export const pageFolder = (): string =>
  join(dirname(fileURLToPath(import.meta.resolve('ringside-lab/package.json'))), 'dist');

export async function run(options: OptionsOf<typeof pageCommand>): Promise<void> {
  await servePage(pageFolder(), options).catch((thrown: unknown) => {
    throw new LabError('no-port', thrownMessage(thrown), { cause: thrown });
  });
}
