// The arguments and options of each subcommand, from which Commander parses the command line and writes the help.
import { availableParallelism } from 'node:os';
import { Command, InvalidArgumentError, Option } from '@commander-js/extra-typings';
import { DEFAULT_TIMEOUT_SECONDS } from '#course/grading/worker-pool.ts';
import { DEFAULT_PORT, isPort } from './page.mjs';

/** The parsed options of a subcommand, as in `OptionsOf<typeof labCommand>`. */
export type OptionsOf<Declare extends () => { opts(): unknown }> = ReturnType<ReturnType<Declare>['opts']>;

/** Stays below 600 s, after which Gradescope by default stops an autograder and scores everything 0. */
export const DEFAULT_DEADLINE_SECONDS = 540;
const MAX_SWARM_JOBS = 256;

/** Returns the parser of an option whose value is a number. */
const numberParser = (expected: string, isValid: (text: string) => boolean) => (text: string) => {
  if (!isValid(text)) throw new InvalidArgumentError(`It takes ${expected}.`);
  return Number(text);
};

const wholeNumber = (min: number, max: number) =>
  numberParser(
    `a whole number from ${min} to ${max}`,
    (text) => /^-?\d+$/.test(text) && Number(text) >= min && Number(text) <= max,
  );

const seed = numberParser('a whole number', (text) => /^-?\d+$/.test(text));
const seconds = numberParser('a positive number of seconds', (text) => Number(text) > 0);
const minutes = numberParser('a number of minutes, such as 0.5', (text) => text !== '' && Number(text) >= 0);
const gradingLimit = wholeNumber(1, 999_999);

/** Collects the values of an option that may be repeated. */
const repeated = (value: string, earlier: readonly string[] = []): readonly string[] => [...earlier, value];

const port = numberParser('a number from 0 (any free port) to 65535', isPort);

const portOption = () =>
  new Option('--port <n>', 'the first port to try; 0: any free port').argParser(port).default(DEFAULT_PORT);

const jobsOption = (max: number) =>
  new Option('--jobs <n>', 'worker threads')
    .argParser(wholeNumber(1, max))
    .default(Math.min(max, availableParallelism()), 'one per processor');

const ENCODING = 'the encoding of a file that is not UTF-8, such as windows-1252';
const MODEL = 'a data model for every conflict, such as {"fields":{"updatedBy":"writer"}}';
const COUCHDB_LOGIN = 'which it only reads; login: COUCHDB_USER, COUCHDB_PASSWORD';

export const pageCommand = () =>
  new Command('page')
    .description('serves the page and prints its address; this is the default')
    .option('--port <n>', `the first port to try; 0: any free port (default: only ${DEFAULT_PORT})`, port)
    .option('--open', 'opens it in the browser');

export const labCommand = () =>
  new Command('lab')
    .description(
      'runs a script on an in-process cluster, plays a lesson, loads data, or checks a history (exit code 1: invalid, 3: no verdict)',
    )
    .argument('[input]', 'one script, lesson, run, link, history or data file')
    .option('--seed <n>', "overrides the script's seed", seed)
    .option('--vary <name=a,b>', 'compares designs: runs each combination of these settings, with figures', repeated)
    .option('--seeds <n>', 'repeats each design with n seeds, and prints medians and ranges')
    .option('--json', 'prints the results as JSON')
    .option('--story', 'prints what happened, one sentence for each step')
    .option('--why <request>', 'explains a request such as r2, or a key, and finds what would change it', repeated)
    .option('--check', 'fails if the run violates a guarantee of its settings')
    .option('--data <file>', 'loads keys first: CSV, JSON, JSON Lines, a database export, a LevelDB folder', repeated)
    .option('--format <name>', 'overrides detection: csv, json, jsonl, couchdb, riak, dynamodb, jepsen or shiviz')
    .option('--key-column <name>', 'the column that contains the keys')
    .option('--header <row>', 'the header row; 0: none')
    .option('--numbers <how>', 'point or comma (decimal separator), digits (integers only), text (no conversion)')
    .option('--encoding <name>', ENCODING)
    .option('--initial <value>', 'the initial value of the registers in a history, in EDN (default: nil)')
    .option('--budget <seconds>', "the time limit for minimising a history's counterexample (default: 10)")
    .option('--save <file>', 'saves the run for exact replay')
    .option('--lesson <file>', 'saves the run as a draft lesson')
    .option('--keys-csv <file>', 'exports all keys and values as CSV')
    .option('--keys-json <file>', 'exports all keys and values as JSON')
    .option('--save-csv <file>', 'exports the requests, or the figures of a comparison, as CSV')
    .option('--decimal-comma-csv <file>', 'exports the requests as CSV with semicolons and decimal commas')
    .option('--perfetto <file>', 'exports a Perfetto trace')
    .option('--shiviz <file>', 'exports a ShiViz log')
    .option('--jepsen <file>', 'exports the client operations as a Jepsen history')
    .option('--knossos <file>', 'exports a zip with one register history per key, for Knossos')
    .option('--elle <file>', 'exports the client operations as transactions, for Elle')
    .option('--otlp <file>', 'exports the requests as OpenTelemetry spans');

export const gradeCommand = () =>
  new Command('grade')
    .description('grades submissions or exercise results by replaying them, and prints a table')
    .argument('[files...]', 'files saved by students, folders, or zips such as a Canvas or Moodle download')
    .option('--assignment <file>', "the teacher's assignment file; the table then has points and feedback per student")
    .option('--sheet <file>', 'Moodle’s grading worksheet or Canvas’s gradebook export; filled in as NAME-graded.csv')
    .option('--column <name>', "the sheet's grade column, if it is not detected")
    .option('--maximum <points>', 'the maximum grade on the course site, required for a sheet that states none')
    .option('--replace-grades', 'replaces the sheet’s grades too, except one that its comment shows to be yours')
    .option('--answers <file>', 'saves each student’s problems, answers and tries as text, and the written reasons')
    .option('--files <file>', 'saves a CSV that says what happened to each file')
    .option('--all-seeds', 'replays all 40 seeds of each solution in an assignment instead of a sample')
    .option('--gradescope <folder>', "grades <folder>/submission and writes Gradescope's results.json")
    .addOption(jobsOption(999_999))
    .option('--timeout <seconds>', 'time limit for one exercise of one student', gradingLimit, DEFAULT_TIMEOUT_SECONDS)
    .option('--deadline <seconds>', 'time limit for a Gradescope submission', gradingLimit, DEFAULT_DEADLINE_SECONDS)
    .option('--save <file>', 'saves the table as CSV')
    .option('--separator <name>', 'column separator: comma, semicolon or tab')
    .option('--decimal-comma', 'writes points as 2,5 and separates columns with semicolons by default')
    .option('--encoding <name>', 'the encoding of a sheet or submission that is not UTF-8, such as windows-1252');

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

export const swarmCommand = () =>
  new Command('swarm')
    .description('runs and checks random clusters, workloads and faults, one run per seed')
    .option('--seeds <a..b>', 'a seed or a range of seeds (default: 1..200)')
    .option('--operations <n>', 'requests per seed', wholeNumber(0, 999_999_999), 300)
    .option('--quorums', 'adds per-request quorums, datacenters and datacenter faults')
    .option('--tokens', 'gives the ring a small range of chosen tokens')
    .option('--overload', 'gives the nodes a serviceRate near the demand')
    .addOption(
      new Option('--scenario <name>', 'adds lasting faults, such as dead-nodes; "all" picks one per seed').conflicts([
        'quorums',
        'tokens',
      ]),
    )
    .addOption(
      new Option('--statements', 'instead checks what the story and --check say about short random runs').conflicts([
        'operations',
        'quorums',
        'tokens',
        'overload',
        'scenario',
        'config',
      ]),
    )
    .option('--config <json|file>', 'fixed settings; the others are random')
    .option('--minutes <m>', 'time limit in minutes', minutes)
    .addOption(jobsOption(MAX_SWARM_JOBS))
    .option('--minimise <seed|file>', 'looks for the smallest plan that still fails')
    .option('--plan <file>', 'replays a plan written by --minimise');

export const assignCommand = () =>
  new Command('assign')
    .description("verifies an assignment file and prints the students' link")
    .argument('<file>', "the teacher's assignment file")
    .option('--url <address>', 'where the page is hosted', 'http://localhost:4173/')
    .option('--gradescope <zip>', 'also writes a Gradescope autograder');

export const classCommand = () =>
  new Command('class')
    .description('serves the page with a classroom server for polls and a shared cluster, and prints a teacher link')
    .option('--host <address>', 'also listens on this address; 0.0.0.0 opens the class to your network')
    .addOption(portOption())
    .option(
      '--url <address>',
      'the address that students use, if it is not detected or the server is behind a proxy; the port must then be free',
    )
    .option('--redis <url>', 'shares rooms with other servers through Redis, such as redis://localhost:6379')
    .option('--open', 'opens the teacher link in the browser');
