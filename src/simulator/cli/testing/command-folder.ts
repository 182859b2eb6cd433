// Runs subcommands in this process, on files in a folder that each test gets for itself.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import type { Subcommand } from './subcommand';

/** Call it inside a test. */
export function commandFolder(files: Readonly<Record<string, string | Uint8Array>> = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'ringside-command-'));
  const stdout = vi.spyOn(console, 'log').mockReturnValue();
  const stderr = vi.spyOn(console, 'error').mockReturnValue();
  onTestFinished(() => {
    vi.restoreAllMocks();
    process.exitCode = undefined;
    rmSync(folder, { recursive: true });
  });

  const path = (name: string): string => join(folder, name);
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(path(name)), { recursive: true });
    writeFileSync(path(name), content);
  }

  return {
    path,
    has: (name: string): boolean => existsSync(path(name)),
    read: (name: string): string => readFileSync(path(name), 'utf8'),

    /** `line` has the arguments, separated by spaces. One that begins with `./` is a path in the folder. */
    async run(main: Subcommand, line: string) {
      stdout.mockClear();
      stderr.mockClear();
      process.exitCode = undefined;
      const args = line.split(' ').map((word) => (word.startsWith('./') ? path(word) : word));
      await main(args);
      return {
        stdout: stdout.mock.calls.join('\n'),
        stderr: stderr.mock.calls.join('\n'),
        code: process.exitCode ?? 0,
      };
    },
  };
}
