// `lab --vary`: runs a script or a run under several designs, and prints their figures.

import { LabError } from '#base/lab-error.ts';
import { SETTING_NAMES } from '#store/protocol/settings.ts';
import { runComparison, varyScenario } from '../analysis/comparison/compare';
import { type Comparison, hasOwnQuorums, parseComparison, seedsOf } from '../analysis/comparison/comparison';
import { basisText, figureText, type Metric, NOT_MEASURED, rangeText } from '../analysis/comparison/metrics';
import { type DesignSummary, reportOf, type Summary, summarise } from '../analysis/comparison/report';
import { comparisonCsv } from '../interop/exporters/comparison-csv';
import type { DetectedFile } from '../interop/files/detect-file';
import { withoutReloads } from '../lab/runs/branch';
import { parseRun, type Run } from '../lab/runs/run-file';
import { parseScript } from '../lab/scripts/script';
import { datacenterText, sidesText } from '../trace/story/statements/traffic-text';
import type { labCommand } from './command-options';
import { type OutputFiles, tablesLike } from './output-files';
import type { OptionsOf } from './shared-options';

type Input = Run | DetectedFile | undefined;

/** Sets the exit code to 1 if no design could run. */
export async function printComparison(
  input: Input,
  seed: number | undefined,
  options: OptionsOf<typeof labCommand>,
  files: OutputFiles,
): Promise<void> {
  const given = readInput(input);
  const scenario = seed === undefined ? given.scenario : { ...given.scenario, seed };
  const vary = parseVary(options.vary ?? []);
  const varied = varyScenario(scenario, { vary, seeds: Number(options.seeds ?? given.seeds ?? 1) });
  const comparison = { ...given, ...varied, designs: options.vary === undefined ? given.designs : varied.designs };
  if (('r' in vary || 'w' in vary) && !('quorum' in vary) && hasOwnQuorums(scenario))
    console.error(
      'Some requests have an R or W of their own, which they keep. To override it, add --vary quorum=cluster.',
    );

  const results = await runComparison(comparison);
  const summary = summarise(comparison, results);
  if (results.every(({ error }) => error !== undefined)) process.exitCode = 1;
  console.log(
    options.json ? JSON.stringify(reportOf(comparison, results), undefined, 2) : comparisonText(comparison, summary),
  );
  if (options.saveCsv === undefined) return;

  // The header row names the figures that were measured, so the file cannot be reserved earlier.
  const table = comparisonCsv(summary, seedsOf(comparison));
  const output = await files.reserve(options.saveCsv, tablesLike('a table of a comparison', table));
  await output.write(table);
}

function comparisonText(comparison: Comparison, summary: Summary): string {
  const seeds = seedsOf(comparison);
  const paragraphs = [
    comparison.title,
    ...summary.designs.map((design) => designText(design, summary.metrics)),
    seeds.length === 1 ? `Seed ${seeds[0]}.` : `Medians and ranges of seeds ${seeds[0]} to ${seeds.at(-1)}.`,
    summary.tradeOff,
    summary.noise,
    summary.note,
  ];
  return paragraphs.filter(Boolean).join('\n\n');
}

function readInput(input: Input): Comparison {
  if (input !== undefined && 'commands' in input) return { scenario: withoutReloads(input), designs: [{}] };
  if (input?.is === 'run') return readInput(parseRun(input.text));
  if (input?.is === 'script') return { scenario: parseScript(input.text).script, designs: [{}] };
  if (input?.is === 'comparison') return parseComparison(input.text);
  throw new LabError('usage', '--vary and --seeds need a script, a saved run or a comparison.');
}

/** Reads `w=2,3`, in any letter case. PowerShell passes such a list with spaces instead of commas. */
function parseVary(options: readonly string[]): Readonly<Record<string, readonly unknown[]>> {
  const vary = new Map<string, readonly unknown[]>();
  for (const option of options) {
    const [, typed = '', list = ''] = /^\s*([^=\s]+)\s*=(.*)$/.exec(option) ?? [];
    const values = list
      .toLowerCase()
      .match(/[^\s,;]+/g)
      ?.map(parseValue);
    if (values === undefined)
      throw new LabError('usage', `--vary takes a setting and its values, such as w=2,3; got '${option}'.`);

    const name = SETTING_NAMES.find((each) => each.toLowerCase() === typed.toLowerCase()) ?? typed;
    vary.set(name, [...new Set([...(vary.get(name) ?? []), ...values])]);
  }
  return Object.fromEntries(vary);
}

function parseValue(word: string): unknown {
  if (word === 'true' || word === 'on') return true;
  if (word === 'false' || word === 'off') return false;
  if (word === 'null' || word === 'unlimited') return null;
  return Number.isNaN(Number(word)) ? word : Number(word);
}

function designText(
  { name, differences, figures, samples, skipped, partitions = [], datacenters = {}, error }: DesignSummary,
  metrics: readonly Metric[],
): string {
  const settings = differences.join(', ');
  const heading = name.toLowerCase().startsWith(settings.toLowerCase()) ? name : `${name}: ${settings}`;
  if (figures === undefined) return `${heading}\n  ${error}`;

  const lines = metrics.map((metric) => {
    const value = figureText(metric, figures);
    const range = rangeText(metric, samples);
    const text = value === undefined ? NOT_MEASURED : `${value.padStart(7)}  ${basisText(metric, figures)}`;
    return `${metric.label.padEnd(27)}${text}${range === undefined ? '' : ` (${range})`}`;
  });
  const seed = samples.length > 1 ? ', on the first seed' : '';
  const sides = partitions.map(({ fromMs, sides }) => `Partition at ${fromMs / 1000} s${seed}: ${sidesText(sides)}`);
  const places = Object.entries(datacenters).map(([dc, totals]) => `Whole run${seed}: ${datacenterText(dc, totals)}`);
  return [heading, ...lines, ...places, ...sides, ...skipped.map((command) => `Skipped ${command}`)].join('\n  ');
}
