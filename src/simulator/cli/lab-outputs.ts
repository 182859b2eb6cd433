// The files that the `lab` subcommand writes after a run: the run itself, its drafts and the exports.
import { LabError } from '#base/lab-error.ts';
import { exportAllDisks } from '../interop/data/key-export';
import { keysAsCsv, keysAsJson } from '../interop/data/ringside-format';
import { storedKeysOnDisks } from '../interop/data/stored-keys';
import { exportCsv } from '../interop/exporters/csv';
import { untracedLoadsText } from '../interop/exporters/export-gaps';
import { EXPORT_FORMATS, type ExportFormat, exportTrace } from '../interop/exporters/exporters';
import type { ObservableLab } from '../lab/api/lab-api';
import { captureRun, serialiseRun } from '../lab/runs/run-file';
import type { LabEvent } from '../trace/events/event';
import type { labCommand } from './command-options';
import type { EventRecorder } from './event-recorder';
import {
  type FileKind,
  filesMatching,
  type OutputFile,
  type OutputFiles,
  RUN_FILES,
  ringsideFiles,
  tablesLike,
} from './output-files';
import type { PlayableFormat } from './playable-format';
import type { OptionsOf } from './shared-options';

const REQUEST_TABLES = tablesLike('a table of requests', exportCsv([]));

/** A history that Jepsen recorded has other fields, so no export replaces it. */
const histories = (name: string, operation: string): FileKind =>
  filesMatching(name, new RegExp(String.raw`^\{:index 0 :type :invoke :process \d+ :f :(${operation}) `));

const FILE_KINDS = {
  keysCsv: tablesLike('a table of keys', keysAsCsv([])),
  keysJson: ringsideFiles('a JSON export of keys', 'data'),
  csv: REQUEST_TABLES,
  'decimal-comma-csv': REQUEST_TABLES,
  perfetto: filesMatching('a Perfetto trace', /^\{"displayTimeUnit":"ms","traceEvents":/),
  shiviz: filesMatching(
    'a ShiViz log from Ringside',
    /^\(\?<event>\.\*\)\\n\(\?<host>\\S\*\) \(\?<clock>\{\.\*\}\)\n\n/,
  ),
  jepsen: histories('a Jepsen history from Ringside', 'read|write'),
  // The name of a zip's first file begins at byte 30. An empty zip has 22 bytes.
  knossos: filesMatching('a zip of histories for Knossos', /^PK(.{28}1-[\w-]*\.edn|.{20}$)/s),
  elle: histories('a history for Elle from Ringside', 'txn'),
  otlp: filesMatching('an OTLP export', /^\{"resourceSpans":/),
} satisfies Record<ExportFormat, FileKind> & Record<string, FileKind>;

type ExportOption = keyof typeof FILE_KINDS;

export interface LabOutputs {
  readonly run: OutputFile | undefined;
  readonly drafts: ReadonlyMap<PlayableFormat, OutputFile>;
  readonly exports: ReadonlyMap<ExportOption, OutputFile>;
}

/** Rejects with LabError `not-written`. */
export async function reserveLabOutputs(
  files: OutputFiles,
  options: OptionsOf<typeof labCommand>,
  formats: readonly PlayableFormat[],
): Promise<LabOutputs> {
  const run = await files.reserveIfGiven(options.save, RUN_FILES);

  const given = new Map<string, unknown>(Object.entries(options));
  const drafts = new Map<PlayableFormat, OutputFile>();
  for (const format of formats) {
    const path = given.get(format.name);
    const kind: FileKind = { ...ringsideFiles(`a ${format.name}`, format.name), ifDifferent: 'refuse' };
    if (typeof path === 'string') drafts.set(format, await files.reserve(path, kind));
  }

  const paths = { ...options, csv: options.saveCsv, 'decimal-comma-csv': options.decimalCommaCsv };
  const exports = new Map<ExportOption, OutputFile>();
  for (const option of Object.keys(FILE_KINDS) as ExportOption[]) {
    const path = paths[option];
    if (path !== undefined) exports.set(option, await files.reserve(path, FILE_KINDS[option]));
  }
  return { run, drafts, exports };
}

/** Rejects with LabError `not-written`, before it writes any file, if an export is incomplete or a draft differs. */
export async function writeLabOutputs(
  lab: ObservableLab,
  recorder: EventRecorder,
  { run, drafts, exports }: LabOutputs,
): Promise<void> {
  const formats = EXPORT_FORMATS.filter((format) => exports.has(format));
  const events = formats.length === 0 ? [] : eventsToExport(recorder);
  const storedKeys = async () => storedKeysOnDisks(await exportAllDisks(lab), lab.config);

  for (const [format, file] of drafts) await file.write(`${JSON.stringify(await format.draft(lab), undefined, 2)}\n`);
  await run?.write(serialiseRun(await captureRun(lab)));
  for (const format of formats) await exports.get(format)?.write(await exportTrace(format, events, Date.now()));
  await exports.get('keysCsv')?.write(keysAsCsv(await storedKeys()));
  await exports.get('keysJson')?.write(keysAsJson(await storedKeys()));
}

function eventsToExport(recorder: EventRecorder): readonly LabEvent[] {
  const events = recorder.events();
  const untraced = untracedLoadsText(events.filter((event) => event.kind === 'LoadStarted'));
  if (untraced === undefined) return events;

  throw new LabError(
    'not-written',
    `Nothing was written, because the export would be incomplete. ${untraced} Give every load "trace": "all".`,
  );
}
