// Locates test data from the project root, so a test can live at any folder depth. Node only.
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

const ROOT = dirname(createRequire(import.meta.url).resolve('ringside-lab/package.json'));

/** The absolute path of a committed fixture, such as `released/b12e556/lesson.json`. */
export const fixturePath = (...path: readonly string[]): string => join(ROOT, 'src/integration/fixtures', ...path);

/**
 * The absolute path of third-party test data. If it is missing, this prints a notice; the caller must skip its test.
 */
export function thirdPartyPath(name: string): string {
  const path = join(ROOT, '../shared', name);
  if (!existsSync(path))
    process.stderr.write('SKIPPED: comparisons with third-party data, which is not in the repository.\n');
  return path;
}
