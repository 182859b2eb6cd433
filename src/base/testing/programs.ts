// Finds the outside programs that tests need.
import { execaSync } from 'execa';

export const isInstalled = (program: string): boolean => execaSync(program, ['-v'], { reject: false }).exitCode === 0;

/** Skips the test if the program is missing, or fails it in CI. */
export function requireProgram(program: string, skip: () => void): void {
  if (isInstalled(program)) return;
  const message = `${program} is not installed, so nothing was tested with it.`;
  if (process.env.CI === 'true') throw new Error(message);
  process.stdout.write(`SKIPPED: ${message}\n`);
  skip();
}
