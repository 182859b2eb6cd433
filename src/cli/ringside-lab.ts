#!/usr/bin/env node
import { formatColumns, runSubcommand, SUBCOMMANDS } from './subcommands';
// The installed command. Without a subcommand it serves the page.
import { guardConsole } from './terminal';

const NAME = 'ringside-lab';

const HELP = `${NAME} [subcommand] [options]

${formatColumns(Object.fromEntries(Object.entries(SUBCOMMANDS).map(([name, { summary }]) => [name, `${summary}`])))}

Without a subcommand: page. Its options: ${NAME} <subcommand> --help`;

const given = process.argv.slice(2);
const [first = '', ...rest] = given;
guardConsole(given);
if (['help', '--help', '-h'].includes(first)) console.log(HELP);
else if (first === '' || first.startsWith('-')) await runSubcommand('page', given, NAME);
else await runSubcommand(first, rest, `${NAME} ${first}`);
