// Subcommand registry, help and dispatch. To add a subcommand, add an entry to SUBCOMMANDS.

import { LabError } from '../base/lab-error';
import { didYouMean } from '../base/text/did-you-mean';
import { PAGE_ARGUMENTS } from './page.mjs';
import type { SubcommandMain } from './subcommand';
import { rejectSwallowedOptions } from './swallowed-options.mjs';
import { withProgress } from './terminal';

interface Subcommand {
  readonly summary: string;
  readonly synopsis: string;
  /** Help text for each option or argument. */
  readonly options: Readonly<Record<string, string>>;
  /** The exit code for bad input and other errors. Default 1. */
  readonly errorExitCode?: number;
  /** Whether it can work for long without output of its own. */
  readonly needsProgress?: boolean;
  readonly load: () => Promise<{ readonly run: SubcommandMain }>;
}

export const SUBCOMMANDS: Readonly<Record<string, Subcommand>> = {
  page: {
    summary: 'serves the page and prints its address',
    synopsis: PAGE_ARGUMENTS,
    options: {
      '--port N': 'default: the first free port from 4173; 0: any free port',
      '--open': 'opens it in the browser',
    },
    load: () => import('./installed-page'),
  },
  lab: {
    summary:
      'runs a script on an in-process cluster, plays a lesson, loads data, or checks a history (exit code 1: invalid, 3: no verdict)',
    synopsis:
      '<script.json, lesson.json, run.json, link or data> [--data FILE] [--seed N] [--vary NAME=A,B …] [--json] [--check] [--encoding NAME] [--save FILE] [--lesson FILE] [--save-csv FILE …]',
    options: {
      '--seed N': "overrides the script's seed",
      '--vary NAME=A,B': 'compares designs: runs each combination of these settings and prints its figures',
      '--seeds N': 'repeats each design with N seeds, and prints medians and ranges',
      '--json': 'prints the results as JSON',
      '--story': 'prints what happened, one sentence for each step',
      '--why REQUEST': 'explains a request such as r2, or a key, and finds what would have changed it',
      '--check': 'fails if the run violates a guarantee of its settings',
      '--data FILE': 'loads keys and values first: CSV, JSON, JSON Lines, a database export, a LevelDB directory',
      '--format NAME': 'overrides detection: csv, json, jsonl, couchdb, riak, dynamodb, jepsen or shiviz',
      '--key-column NAME': 'the column that contains the keys',
      '--key NAME': 'the same, but npm drops it silently if the "--" separator is missing',
      '--header ROW': 'the header row; 0: none',
      '--numbers HOW':
        'number format: point or comma (decimal separator), digits (integers only), text (no conversion)',
      '--encoding NAME': 'the file encoding, if not UTF-8 or UTF-16',
      '--initial VALUE': 'the initial value of the registers in a history, in EDN (default nil)',
      '--budget SECONDS': "the time limit for minimising a history's counterexample (default 10)",
      '--save FILE': 'saves the run for exact replay',
      '--lesson FILE': 'saves the run as a draft lesson',
      '--keys-csv FILE': 'exports all keys and values as CSV',
      '--keys-json FILE': 'exports all keys and values as JSON',
      '--save-csv FILE': 'exports the requests, or the figures of a comparison, as CSV',
      '--csv FILE': 'the same, but npm only prints its version if the "--" separator is missing',
      '--decimal-comma-csv FILE': 'exports the requests as CSV with semicolons and decimal commas',
      '--perfetto FILE': 'exports a Perfetto trace',
      '--shiviz FILE': 'exports a ShiViz log',
      '--jepsen FILE': 'exports the client operations as a Jepsen history',
      '--knossos FILE': 'exports a zip with one register history per key, for Knossos',
      '--elle FILE': 'exports the client operations as transactions, for Elle',
      '--otlp FILE': 'exports the requests as OpenTelemetry spans',
    },
    needsProgress: true,
    load: () => import('./lab'),
  },
  grade: {
    summary: 'grades submissions or exercise results by replaying them, and prints a table',
    synopsis: 'FILES… [--save FILE] [--separator C] [--encoding NAME] [--assignment FILE [--sheet FILE] …]',
    options: {
      'FILES…': 'files saved by students, folders, or zips such as a Canvas or Moodle download',
      '--assignment FILE': "the teacher's assignment file; the table then has points and feedback per student",
      '--sheet FILE': 'Moodle’s grading worksheet or Canvas’s gradebook export; filled in as NAME-graded.csv',
      '--column NAME': "the sheet's grade column, if it is not detected",
      '--maximum POINTS': 'the maximum grade on the course site, required for a sheet that states none',
      '--keep-grades': 'the default: keeps every grade in the sheet that you may have given, changed or remarked on',
      '--replace-grades': 'replaces those too, except a grade that the sheet’s comment shows to be yours',
      '--answers FILE': 'saves each student’s problems, answers and tries as text, and lists the written reasons',
      '--files FILE': 'saves a CSV that says what happened to each file',
      '--all-seeds': 'replays all 40 seeds of each solution in an assignment instead of a sample',
      '--gradescope FOLDER': "grades FOLDER/submission and writes Gradescope's results.json",
      '--jobs J': 'worker threads, default one per processor',
      '--timeout SECONDS': 'time limit for one exercise of one student, default 120',
      '--deadline SECONDS': 'with --gradescope, the time limit for the whole submission, default 540',
      '--save FILE': 'saves the table as CSV',
      '--separator C': 'column separator: comma, semicolon or tab',
      '--decimal-comma': 'writes points as 2,5 and separates columns with semicolons by default',
      '--encoding NAME':
        "the sheet's encoding, if not UTF-8, UTF-16 or Windows-1252; also the fallback for submissions",
    },
    load: () => import('./grade'),
  },
  'check-merge': {
    summary: 'checks a merge function (exit code 0: passed, 1: counterexample, 2: bad input, 3: inconclusive)',
    synopsis: 'FILE|--couchdb URL [--module PATH] [--call CODE] [--own] [--accept] [--json] [--save FILE] …',
    options: {
      FILE: 'JSON with base, local, remote, mergeFunction and optionally call, expected and model, or a database’s export; see docs/merging.md',
      '--couchdb URL':
        'judges every conflict of this database, which it only reads; login: COUCHDB_USER, COUCHDB_PASSWORD',
      '--module PATH': 'calls a function of this JavaScript or TypeScript file instead, outside the sandbox',
      '--call CODE': 'how to call it, such as "mergeNotes(local, remote, { base }).merged"',
      '--model FILE': 'a data model for every conflict, such as {"fields":{"updatedBy":"writer"}}',
      '--export NAME': 'the function, such as mergeCart or Resolver.resolve; default: the only plausible one',
      '--signature TEXT': 'such as "(local, remote, base) => { merged }", rxdb, watermelondb or pouchdb',
      '--own': 'judges only the conflict in FILE, as the debugger does (0: green, 1: red, 3: amber or no verdict)',
      '--accept': 'applies the suggestion of an inconclusive verdict and checks again',
      '--all': 'prints every row of the behaviour table, with an example of every loss, or every document of a list',
      '--timeout SECONDS': "time limit for one call of a module's function, default 10",
      '--json': 'prints the report as JSON',
      '--save FILE': 'saves the counterexample as a run file',
      '--page URL': "the address for the report's links, default http://localhost:4173/",
      '--encoding NAME': 'the encoding of a file that is neither UTF-8 nor UTF-16',
    },
    errorExitCode: 2,
    needsProgress: true,
    load: () => import('./check-merge'),
  },
  debug: {
    summary: 'serves the conflict debugger for a function of your project, and runs it again when you save a file',
    synopsis: 'MODULE [CONFLICT|--couchdb URL] [--call CODE] [--model FILE] [--timeout SECONDS] [--port N] [--open]',
    options: {
      MODULE: 'a JavaScript or TypeScript file; it runs in Node with its imports, outside the sandbox',
      CONFLICT: 'a file of check-merge, whose data fills the page, also after you save it',
      '--couchdb URL':
        'lists every conflict of this database, which it only reads; login: COUCHDB_USER, COUCHDB_PASSWORD',
      '--call CODE': 'such as "mergeNotes(local, remote, base)"; default: the default export or the only candidate',
      '--model FILE': 'a data model for every conflict, such as {"fields":{"updatedBy":"writer"}}',
      '--timeout SECONDS': 'time limit for one call of the function, default 10',
      '--port N': 'default: the first free port from 4173; 0: any free port',
      '--open': 'opens it in the browser',
      '--encoding NAME': 'the encoding of a conflict file that is neither UTF-8 nor UTF-16',
    },
    errorExitCode: 2,
    load: () => import('./debug'),
  },
  swarm: {
    summary: 'runs and checks random clusters, workloads and faults, one run per seed',
    synopsis:
      '[--seeds A..B] [--operations N] [--quorums] [--tokens] [--overload] [--scenario NAME] [--statements] [--config JSON|file] [--minutes M] [--jobs J] [--minimise SEED|file] [--plan file]',
    options: {
      '--seeds A..B': 'default 1..200',
      '--operations N': 'requests per seed, default 300',
      '--quorums': 'adds per-request quorums, datacenters and datacenter faults',
      '--tokens': 'gives the ring a small range of chosen tokens',
      '--overload': 'gives the nodes a serviceRate near the demand',
      '--scenario NAME': 'adds lasting faults, such as dead-nodes or slow-links; "all" picks one per seed',
      '--statements': 'instead checks what the story and --check say about short random runs',
      '--config JSON|file': 'fixed settings; the others are random',
      '--minutes M': 'time limit in minutes',
      '--jobs J': 'worker threads, default one per processor',
      '--minimise SEED|file': 'looks for the smallest plan that still fails',
      '--plan file': 'replays a plan written by --minimise',
    },
    load: () => import('./swarm'),
  },
  assign: {
    summary: "verifies an assignment file and prints the students' link",
    synopsis: 'FILE [--url ADDRESS] [--gradescope ZIP]',
    options: {
      '--url ADDRESS': 'where the page is hosted, default http://localhost:4173/',
      '--gradescope ZIP': 'also writes a Gradescope autograder',
    },
    needsProgress: true,
    load: () => import('./assign'),
  },
  class: {
    summary: 'serves the page with a classroom server for polls and a shared cluster, and prints a teacher link',
    synopsis: '[--host ADDRESS] [--port N] [--url ADDRESS] [--redis URL] [--open]',
    options: {
      '--host ADDRESS': 'also listens on this address; 0.0.0.0 opens the class to your network',
      '--port N': 'default: the first free port from 4173; 0: any free port',
      '--url ADDRESS':
        'the address that students use, if it is not detected or the server is behind a proxy; the port must then be free',
      '--redis URL': 'shares rooms with other servers through Redis, such as redis://localhost:6379',
      '--open': 'opens the teacher link in the browser',
    },
    load: () => import('./live-class'),
  },
};

/** Runs a subcommand. On error it prints the message and exits. `as` is the command as the user typed it. */
export async function runSubcommand(name: string, args: readonly string[], as: string): Promise<void> {
  const subcommand = Object.hasOwn(SUBCOMMANDS, name) ? SUBCOMMANDS[name] : undefined;
  if (subcommand === undefined) {
    const names = Object.keys(SUBCOMMANDS);
    console.error(`There is no subcommand '${name}'${didYouMean(name, names)}. There are: ${names.join(', ')}.`);
    process.exitCode = 1;
    return;
  }
  const usage = `Usage: ${as} ${subcommand.synopsis}`;
  if (args.includes('--help') || args.includes('-h')) {
    console.log(`${usage}\n\nIt ${subcommand.summary}.\n\n${formatColumns(subcommand.options)}`);
    return;
  }
  rejectSwallowedOptions(name, optionNames(subcommand), subcommand.errorExitCode ?? 1, args);
  exitOnBrokenPipe();
  try {
    const { run } = await subcommand.load();
    const work = () => run(args, { as, usage });
    await (subcommand.needsProgress ? withProgress(work) : work());
  } catch (thrown) {
    if (isUsageError(thrown)) {
      const isMisspelt = thrown.code === 'ERR_PARSE_ARGS_UNKNOWN_OPTION';
      console.error(`${(isMisspelt && unknownOptionMessage(args, subcommand)) || thrown.message}\n${usage}`);
    } else console.error(thrown instanceof LabError ? thrown.message : thrown);
    process.exit(subcommand.errorExitCode ?? 1); // exit explicitly, because worker threads may still be running
  }
}

export function formatColumns(rows: Readonly<Record<string, string>>): string {
  const width = Math.max(...Object.keys(rows).map((word) => word.length));
  return Object.entries(rows)
    .map(([word, meaning]) => `  ${word.padEnd(width)}  ${meaning}`)
    .join('\n');
}

export const optionNames = ({ options }: Subcommand): string[] =>
  Object.keys(options).flatMap((option) => /^--\S+/.exec(option) ?? []);

/** Returns an error message for the first unknown option, with a spelling suggestion. */
function unknownOptionMessage(args: readonly string[], subcommand: Subcommand): string | undefined {
  const known = optionNames(subcommand);
  const given = args.map((word) => word.replace(/=.*$/s, ''));
  const unknown = given.find((word) => word.startsWith('-') && !known.includes(word));
  return unknown && `There is no option ${unknown}${didYouMean(unknown, known)}.`;
}

const isUsageError = (thrown: unknown): thrown is Error & { readonly code: string } =>
  thrown instanceof Error && 'code' in thrown && String(thrown.code).startsWith('ERR_PARSE_ARGS_');

/** Exits silently with the current exit code when stdout or stderr is closed. */
function exitOnBrokenPipe(): void {
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE') throw error;
      process.exit();
    });
  }
}
