#!/usr/bin/env node
import { guardConsole } from '#simulator/cli/terminal.ts';
// The installed command. Without a subcommand it serves the page.
import { runSubcommand } from './subcommands';

const given = process.argv.slice(2);
const [first = ''] = given;
const servesPage = first === '' || (first.startsWith('-') && !['--help', '-h'].includes(first));

guardConsole(given);
await runSubcommand(servesPage ? ['page', ...given] : given);
