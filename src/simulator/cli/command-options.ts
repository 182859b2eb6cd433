// The arguments and options of the simulator's subcommands, from which Commander parses the command line and writes the help.
import { Command, Option } from '@commander-js/extra-typings';
import { DEFAULT_PORT } from './page.mjs';
import type { PlayableFormat } from './playable-format';
import { ENCODING, jobsOption, numberParser, port, wholeNumber } from './shared-options';

const MAX_SWARM_JOBS = 256;

const seed = numberParser('a whole number', (text) => /^-?\d+$/.test(text));
const minutes = numberParser('a number of minutes, such as 0.5', (text) => text !== '' && Number(text) >= 0);

/** Collects the values of an option that may be repeated. */
const repeated = (value: string, earlier: readonly string[] = []): readonly string[] => [...earlier, value];

export const pageCommand = () =>
  new Command('page')
    .description('serves the page and prints its address; this is the default')
    .option('--port <n>', `the first port to try; 0: any free port (default: only ${DEFAULT_PORT})`, port)
    .option('--open', 'opens it in the browser');

/** Each of `formats` is named in the help, and gets an option that saves a draft. */
export function labCommand(formats: readonly PlayableFormat[] = []) {
  const plays = formats.map(({ name }) => `plays a ${name}, `).join('');
  const inputs = ['script', ...formats.map(({ name }) => name), 'run', 'link', 'history'].join(', ');
  const command = new Command('lab')
    .description(
      `runs a script on an in-process cluster, ${plays}loads data, or checks a history (exit code 1: invalid, 3: no verdict)`,
    )
    .argument('[input]', `one ${inputs} or data file`)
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
    .option('--save <file>', 'saves the run for exact replay');

  for (const { name } of formats) command.option(`--${name} <file>`, `saves the run as a draft ${name}`);

  return command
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
}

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
