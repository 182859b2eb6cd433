// Runs a subcommand in this process. An error rejects, and does not end the process.
import type { CommandUnknownOpts } from '@commander-js/extra-typings';

export type Subcommand = (args: readonly string[]) => Promise<void>;

/** `declare` returns the command with its action. Each run needs a new one, because a command keeps its options. */
export const subcommand =
  (declare: () => CommandUnknownOpts): Subcommand =>
  async (args) => {
    await declare().exitOverride().parseAsync(args, { from: 'user' });
  };
