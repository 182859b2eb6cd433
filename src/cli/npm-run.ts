// Entry point for npm scripts such as `npm run lab`: runs a subcommand in a checkout.

import { runSubcommand } from './subcommands';
import { guardConsole } from './terminal';

const [name = '', ...args] = process.argv.slice(2);
guardConsole(args);
await runSubcommand(name, args, `npm run ${name} --`);
