// Runs a subcommand of the whole program in this process. An error rejects, and does not end the process.
import { createProgram } from '#app/cli/subcommands.ts';
import type { Subcommand } from '#simulator/cli/testing/subcommand.ts';

export const programSubcommand =
  (name: string): Subcommand =>
  async (args) => {
    await createProgram().parseAsync([name, ...args], { from: 'user' });
  };
