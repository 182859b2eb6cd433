// Entry point for npm scripts such as `npm run lab`: runs a subcommand in a checkout.

import { runSubcommand } from './subcommands';
import { guardConsole } from './terminal';

const given = process.argv.slice(2);
guardConsole(given);
await runSubcommand(given, (name) => `npm run ${name} --`);
