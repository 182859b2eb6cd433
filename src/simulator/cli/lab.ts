// The `lab` subcommand: runs a script, replays a saved run or plays a file of an added format, all in this process. With
// --check it exits non-zero if the run violates a guarantee of its settings.

import { LabError } from '#base/lab-error.ts';
import { tryParseJson } from '#base/text/json-text.ts';
import { linkedComparisonText } from '../analysis/comparison/experiments';
import { EXPORT_FORMATS, EXPORTERS } from '../interop/exporters/exporters';
import type { DetectedFile } from '../interop/files/detect-file';
import type { FileType } from '../interop/files/file-type';
import type { Lab, OperationResult } from '../lab/api/lab-api';
import { checkLab, formatCheckReport } from '../lab/guarantees/check-report';
import { create, replay } from '../lab/node-lab';
import { describeFailedAssertion } from '../lab/runs/failed-assertion';
import { longWorkWarning, workOfRun } from '../lab/runs/replay-work';
import { matchesTraceHash, mismatchText, parseRun, type Run as SavedRun, sessionNumberOf } from '../lab/runs/run-file';
import { decodeRunLink } from '../lab/runs/run-link';
import { looksLikeScript, parseScript, runScript, stepText } from '../lab/scripts/script';
import { workOfScript } from '../lab/scripts/script-work';
import type { LabEvent } from '../trace/events/event';
import { computeLoadResult, type LoadFigures, type LoadResult } from '../trace/projections/load-metrics';
import { RECORD_EVENTS } from '../trace/projections/records';
import type { Beat } from '../trace/story/beat';
import { beatsOf } from '../trace/story/story';
import { momentText, timeSpanText } from '../trace/text/units';
import type { labCommand } from './command-options';
import { printComparison } from './compare';
import {
  type Data,
  type DataOptions,
  importDataIntoLab,
  parseDataFile,
  readDataFile,
  readInputFile,
} from './data-import';
import { EventRecorder } from './event-recorder';
import { printHistoryReport } from './history-report';
import { type LabOutputs, reserveLabOutputs, writeLabOutputs } from './lab-outputs';
import { OutputFiles } from './output-files';
import type { PlayableFormat, PlayResult } from './playable-format';
import type { OptionsOf } from './shared-options';
import { printWarning } from './terminal';
import { explain } from './why';

type Options = OptionsOf<typeof labCommand>;

/** What the other products add to the subcommand. */
interface Additions {
  readonly fileTypes: readonly FileType[];
  /** The same as `labCommand` was given. */
  readonly formats: readonly PlayableFormat[];
}

const COMPARISON_OPTIONS: readonly (keyof Options)[] = ['vary', 'seeds', 'seed', 'json', 'saveCsv', 'encoding'];
const HISTORY_OPTIONS: readonly (keyof Options)[] = ['json', 'check', 'initial', 'budget', 'format', 'encoding'];

export async function run(path: string | undefined, values: Options, added: Additions): Promise<void> {
  const { seed: givenSeed, data: dataPaths = [] } = values;
  if (path === undefined && dataPaths.length === 0) {
    const inputs = ['script', ...added.formats.map(({ name }) => name), 'run', 'link'].join(', ');
    throw new LabError('usage', `Name a ${inputs} or data file. Add --help to see the options.`);
  }

  const linked = path === undefined ? undefined : decodeRunLink(path);
  const file = path === undefined || linked !== undefined ? undefined : await loadInput(path, values, added);
  const isComparison = file?.is === 'comparison' || (values.vary ?? values.seeds) !== undefined;
  const files = new OutputFiles([path, ...dataPaths]);
  if (isComparison) {
    rejectOtherOptions(values, COMPARISON_OPTIONS, 'in a comparison');
    await printComparison(linked ?? file, givenSeed, values, files);
    return;
  }
  if (path !== undefined && file?.is === 'history') {
    rejectOtherOptions(values, HISTORY_OPTIONS, 'with a history');
    await printHistoryReport(path, file, values);
    return;
  }
  const outputs = await reserveLabOutputs(files, values, added.formats);
  const recorder = new EventRecorder(eventsNeededBy(outputs, values));
  const { lab, saved, data, lines, hasFailed } = await playInput(
    { path, linked, file },
    { givenSeed, recorder },
    values,
    added,
  );
  const { seed } = lab;
  const traceHash = await lab.traceHash();
  await writeLabOutputs(lab, recorder, outputs);
  const now = lab.now();
  const loads = collectLoadResults(lab);
  const story = values.story ? storyOf(recorder.events()) : undefined;
  if (values.check) await finishPendingWork(lab);
  const report = values.check ? checkLab(lab) : undefined;
  const checkedUntil = lab.now();
  const bug = await describeFailedAssertion(lab);
  if (bug !== undefined) console.error(bug);
  const why = await explain(lab, values.why, file?.is === 'script').finally(() => lab.close());
  if (hasFailed || bug !== undefined || report?.passed === false) process.exitCode = 1;
  const checks = report?.verdicts;
  const end = [`seed ${seed}, lab time ${(now / 1000).toFixed(3)} ms`, `trace ${traceHash}`];
  if (values.json)
    console.log(
      JSON.stringify(
        {
          seed,
          now,
          traceHash,
          ...data,
          ...(loads.length === 0 ? {} : { loads }),
          story,
          checks,
          why: why?.map(({ json }) => json),
        },
        bytesAsHex,
        2,
      ),
    );
  else if (why === undefined || story !== undefined)
    for (const line of [...(story?.flatMap(storyLines) ?? lines), ...loads.flatMap(loadLines), ...end])
      console.log(line);
  if (saved !== undefined && !matchesTraceHash(saved, traceHash)) {
    console.error(
      `The replay does not match the saved run, whose trace hash was ${saved.trace}. ${mismatchText(saved)}`,
    );
    process.exitCode = 1;
  }
  if (values.json) return;

  if (checkedUntil > now)
    console.log(
      `The run went on until ${(checkedUntil / 1000).toFixed(3)} ms for pending work. The checks include that time.`,
    );
  for (const line of report === undefined ? [] : formatCheckReport(report)) console.log(line);
  for (const [i, { text }] of why?.entries() ?? []) console.log(`${report || story || i > 0 ? '\n' : ''}${text}`);
}

/** Throws LabError `usage` for an option that would be ignored. */
function rejectOtherOptions(values: Options, allowed: readonly string[], where: string): void {
  const other = Object.keys(values).find((name) => !allowed.includes(name));
  if (other === undefined) return;

  const option = `--${other.replace(/[A-Z]/g, '-$&').toLowerCase()}`;
  throw new LabError('usage', `${option} applies to a single run, so it cannot be used ${where}.`);
}

/** Selects the events from which the requested exports and story are made. */
function eventsNeededBy(outputs: LabOutputs, values: Options): (event: LabEvent) => boolean {
  const reads = EXPORT_FORMATS.flatMap((format) => (outputs.exports.has(format) ? EXPORTERS[format].reads : []));
  if (values.story || reads.some((part) => part !== 'requests')) return () => true;
  return ({ kind }) => reads.length > 0 && RECORD_EVENTS.has(kind);
}

const storyLines = ({ at, text, detail }: Pick<Beat, 'at' | 'text' | 'detail'>): readonly string[] =>
  [text, detail ?? []].flat().map((line) => `${momentText(at).padStart(10)}  ${line}`);

/** Waits until the cluster is idle. Traffic that would never end is stopped first. */
async function finishPendingWork(lab: Lab): Promise<void> {
  const loads = mayHaveLoads(lab) ? [...lab.view('loads').all.values()] : [];
  const endless = loads.filter(
    ({ plan, stoppedAt, endedAt }) => plan.untilStopped && stoppedAt === undefined && endedAt === undefined,
  );
  for (const { plan } of endless) await lab.stopLoad(plan.load);
  await lab.whenIdle();
}

/** Returns the run's beats, with the flushes and compactions of one node and without routine gossip. */
const storyOf = (events: readonly LabEvent[]) =>
  beatsOf(events, { view: 'storage' })
    .filter(({ kind }) => kind !== 'log-appended')
    .map(({ at, kind, text, detail, nodes, key, request }) => ({ at, kind, text, detail, nodes, key, request }));

/** Loads a file, or the file or comparison in a link. */
async function loadInput(path: string, options: DataOptions, { fileTypes, formats }: Additions): Promise<DetectedFile> {
  for (const format of formats) {
    const text = await format.decodeLink(path);
    if (text !== undefined) return { is: 'added', type: format.name, text };
  }
  const comparison = linkedComparisonText(path);
  if (comparison !== undefined) return { is: 'comparison', text: comparison };
  if (/^https?:/i.test(path))
    throw new LabError(
      'no-run',
      `${path} contains no run: copy the whole link, in quotes, including the part after #.`,
    );
  return readInputFile(path, fileTypes, options);
}

interface Input {
  readonly path: string | undefined;
  readonly linked: SavedRun | undefined;
  readonly file: DetectedFile | undefined;
}

interface PlayOptions {
  readonly givenSeed: number | undefined;
  readonly recorder: EventRecorder;
}

async function playInput(
  { path, linked, file }: Input,
  options: PlayOptions,
  given: Options,
  { fileTypes, formats }: Additions,
): Promise<PlayResult> {
  const data = await Promise.all((given.data ?? []).map((file) => readDataFile(file, fileTypes, given)));
  if (path === undefined) return playScript(parseScript(EMPTY), options, data);
  if (file?.is === 'data')
    return playScript(parseScript(EMPTY), options, [await parseDataFile(path, file.data, given), ...data]);
  if (file?.is === 'script') return playScript(parseScriptFile(path, file.text), options, data);
  if (data.length > 0) {
    const others = ['run', ...formats.map(({ name }) => name)].join(' or ');
    throw new LabError('usage', `Data can be loaded only before a script: a ${others} includes its own data.`);
  }
  if (linked !== undefined) return playRun(linked, options);
  if (file?.is === 'added') {
    const format = formats.find(({ name }) => name === file.type);
    if (format !== undefined) return format.play(file.text, options.givenSeed, options.recorder);
  }
  return playRun(parseRun(file?.text ?? ''), options);
}

const EMPTY = '{"steps":[]}';

/** Parses a script. Any other JSON object may be a data file, so the error then suggests --data. */
function parseScriptFile(path: string, text: string): ReturnType<typeof parseScript> {
  try {
    return parseScript(text);
  } catch (thrown) {
    const json = tryParseJson(text);
    const isScript = json === undefined ? text.includes('"steps"') : looksLikeScript(json);
    if (!(thrown instanceof LabError) || isScript) throw thrown;
    throw new LabError(thrown.code, `${thrown.message} For keys and values: --data ${path}`, { cause: thrown });
  }
}

async function playScript(
  { script, where }: ReturnType<typeof parseScript>,
  { givenSeed, recorder }: PlayOptions,
  data: readonly Data[],
): Promise<PlayResult> {
  printWarning(longWorkWarning('script', workOfScript(script)));
  const lab = await create(script.config, { seed: givenSeed ?? script.seed ?? 1 });
  recorder.follow(lab.trace);
  const imported = await importDataIntoLab(lab, data);
  const steps = await runScript(lab, script, where);
  const lines = steps.map(
    ({ step, result }) =>
      stepText(step) + (result === undefined ? '' : ` → ${operationText(result)} (${result.request})`),
  );
  return { lab, data: { ...(data.length === 0 ? {} : { imported }), steps }, lines: [...imported, ...lines] };
}

/** Replays a saved run. The result omits `saved` if the seed is overridden, because the trace hash will differ. */
async function playRun(run: SavedRun, { givenSeed, recorder }: PlayOptions): Promise<PlayResult> {
  printWarning(longWorkWarning('run', workOfRun(run)));
  const seed = givenSeed ?? run.seed;
  const lab = await replay({ ...run, seed }, { withHistory: true, onOpen: ({ trace }) => recorder.follow(trace) });
  return { lab, saved: seed === run.seed ? run : undefined, data: { steps: [] }, lines: [] };
}

function operationText({ outcome, reason, note, siblings, coordinator, replicas, at }: OperationResult): string {
  const found = siblings === undefined ? '' : ` ${JSON.stringify(siblings, bytesAsHex)}`;
  const copies = replicas.map(
    ({ node, standsInFor, state }) => `${node}${standsInFor === undefined ? '' : ` for ${standsInFor}`} ${state}`,
  );
  return `${outcome}${found} by ${coordinator} at ${(at / 1000).toFixed(3)} ms [${copies.join(', ')}]${[reason, note].map((text) => (text === undefined ? '' : `: ${text}`)).join('')}`;
}

const bytesAsHex = (_field: string, value: unknown): unknown =>
  value instanceof Uint8Array ? `0x${value.toHex()}` : value;

/** Avoids the views, because computing them adds over a third to the time of a run. */
const mayHaveLoads = (lab: Lab): boolean =>
  sessionNumberOf(lab) > 1 || lab.commandLog().some(({ command }) => command.kind === 'Load');

/** Returns the results of the load generators, in the order in which they started. */
function collectLoadResults(lab: Lab): readonly LoadResult[] {
  if (!mayHaveLoads(lab)) return [];

  const loads = lab.view('loads');
  return [...loads.all.keys()].flatMap(
    (load) => computeLoadResult({ loads, traffic: lab.view('traffic') }, load, lab.now()) ?? [],
  );
}

const loadLines = ({ load, ms, nodes, lostWrites, note, ...all }: LoadResult): readonly string[] => [
  `${load}: ${all.offered} requests in ${timeSpanText(ms * 1000)}, ${loadFiguresText(all)}${lostWrites ? `, ${lostWrites} lost writes` : ''}`,
  ...Object.entries(nodes).map(
    ([node, figures]) => `  clients of ${node}: ${figures.offered} requests, ${loadFiguresText(figures)}`,
  ),
  ...(note === undefined ? [] : [`  ${note}`]),
];

const FAILURES = [
  ['refused', 'refused or timed out'],
  ['unknown', 'unknown'],
  ['lost', 'cut short by a crash'],
  ['unanswered', 'unanswered'],
] as const;

function loadFiguresText(figures: LoadFigures): string {
  const { requests, attempts, ok, perSecond, p50Ms, p95Ms, p99Ms, siblings, staleReads, backwardReads } = figures;
  const failures = FAILURES.flatMap(([kind, text]) => (figures[kind] === 0 ? [] : `${figures[kind]} ${text}`));
  const latencies = p50Ms === undefined ? '' : `; p50 ${p50Ms} ms, p95 ${p95Ms} ms, p99 ${p99Ms} ms`;

  return [
    `${ok} ok (${perSecond} per second${latencies})`,
    ...failures,
    ...(attempts > requests ? [`${attempts} attempts`] : []),
    `siblings in ${siblings} responses`,
    staleReads === undefined ? 'stale reads not counted' : `${staleReads} stale reads`,
    ...(backwardReads ? [`${backwardReads} reads went backwards`] : []),
  ].join(', ');
}
