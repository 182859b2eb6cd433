// The arguments and options of the debugger's subcommands, from which Commander parses the command line and writes the help.
import { Command } from '@commander-js/extra-typings';
import { ENCODING, numberParser, portOption } from '#simulator/cli/shared-options.ts';

const seconds = numberParser('a positive number of seconds', (text) => Number(text) > 0);

const MODEL = 'a data model for every conflict, such as {"fields":{"updatedBy":"writer"}}';
const COUCHDB_LOGIN = 'which it only reads; login: COUCHDB_USER, COUCHDB_PASSWORD';

export const checkMergeCommand = () =>
  new Command('check-merge')
    .description('checks a merge function (exit code 0: passed, 1: counterexample, 2: bad input, 3: inconclusive)')
    .argument(
      '[file]',
      'JSON with base, local, remote, mergeFunction and optionally call, expected and model, or a database’s export; see docs/merging.md',
    )
    .option('--couchdb <url>', `judges every conflict of this database, ${COUCHDB_LOGIN}`)
    .option('--module <path>', 'calls a function of this JavaScript or TypeScript file instead, outside the sandbox')
    .option('--call <code>', 'how to call it, such as "mergeNotes(local, remote, { base }).merged"')
    .option('--model <file>', MODEL)
    .option('--export <name>', 'the function, such as mergeCart or Resolver.resolve (default: the only plausible one)')
    .option('--signature <text>', 'such as "(local, remote, base) => { merged }", rxdb, watermelondb or pouchdb')
    .option('--own', 'judges only the conflict in the file, as the debugger does (0: green, 1: red, 3: amber or none)')
    .option('--accept', 'applies the suggestion of an inconclusive verdict and checks again')
    .option('--all', 'prints every row of the behaviour table, with an example of every loss, or every document')
    .option('--timeout <seconds>', "time limit for one call of a module's function", seconds, 10)
    .option('--json', 'prints the report as JSON')
    .option('--save <file>', 'saves the counterexample as a run file')
    .option('--page <url>', "the address for the report's links (default: http://localhost:4173/)")
    .option('--encoding <name>', ENCODING);

export const debugCommand = () =>
  new Command('debug')
    .description('serves the conflict debugger for a function of your project, and runs it again when you save a file')
    .argument('<module>', 'a JavaScript or TypeScript file; it runs in Node with its imports, outside the sandbox')
    .argument('[conflict]', 'a file of check-merge, whose data fills the page, also after you save it')
    .option('--couchdb <url>', `lists every conflict of this database, ${COUCHDB_LOGIN}`)
    .option(
      '--call <code>',
      'such as "mergeNotes(local, remote, base)" (default: the default export or only candidate)',
    )
    .option('--model <file>', MODEL)
    .option('--timeout <seconds>', 'time limit for one call of the function', seconds, 10)
    .addOption(portOption())
    .option('--open', 'opens it in the browser')
    .option('--encoding <name>', ENCODING);
