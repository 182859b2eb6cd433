// Entry point for npm scripts such as `npm run lab`: runs a subcommand in a checkout.

import { guardConsole } from '#simulator/cli/terminal.ts';
import { runSubcommand } from './subcommands';

const given = process.argv.slice(2);
guardConsole(given);
await runSubcommand(given, (name) => `npm run ${name} --`);
