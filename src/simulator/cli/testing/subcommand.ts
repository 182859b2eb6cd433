// Runs a subcommand in this process. An error rejects, and does not end the process.
import { createProgram } from '#app/cli/subcommands.ts';

export type Subcommand = (args: readonly string[]) => Promise<void>;

export const subcommand =
  (name: string): Subcommand =>
  async (args) => {
    await createProgram().parseAsync([name, ...args], { from: 'user' });
  };
