#!/usr/bin/env node
// The installed command. Without a subcommand it serves the page.
import { runSubcommand } from './subcommands';
import { guardConsole } from './terminal';

const given = process.argv.slice(2);
const [first = ''] = given;
const servesPage = first === '' || (first.startsWith('-') && !['--help', '-h'].includes(first));

guardConsole(given);
await runSubcommand(servesPage ? ['page', ...given] : given);
