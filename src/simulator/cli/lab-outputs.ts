// The files that the `lab` subcommand writes after a run: the run itself, a draft lesson and the exports.
import { LabError } from '#base/lab-error.ts';
import { lessonFromRun } from '#course/lessons/lesson-from-run.ts';
import { exportAllDisks } from '../interop/data/key-export';
import { keysAsCsv, keysAsJson } from '../interop/data/ringside-format';
import { storedKeysOnDisks } from '../interop/data/stored-keys';
import { exportCsv } from '../interop/exporters/csv';
import { untracedLoadsText } from '../interop/exporters/export-gaps';
import { EXPORT_FORMATS, type ExportFormat, exportTrace } from '../interop/exporters/exporters';
import type { ObservableLab } from '../lab/api/lab-api';
import { captureRun, serialiseRun } from '../lab/runs/run-file';
import type { LabEvent } from '../trace/events/event';
import type { labCommand, OptionsOf } from './command-options';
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

const REQUEST_TABLES = tablesLike('a table of requests', exportCsv([]));

/** A history that Jepsen recorded has other fields, so no export replaces it. */
const histories = (name: string, operation: string): FileKind =>
  filesMatching(name, new RegExp(String.raw`^\{:index 0 :type :invoke :process \d+ :f :(${operation}) `));

const FILE_KINDS = {
  save: RUN_FILES,
  lesson: { ...ringsideFiles('a lesson', 'lesson'), ifDifferent: 'refuse' },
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

type OutputOption = keyof typeof FILE_KINDS;
export type LabOutputs = ReadonlyMap<OutputOption, OutputFile>;

/** Rejects with LabError `not-written`. */
export async function reserveLabOutputs(
  files: OutputFiles,
  options: OptionsOf<typeof labCommand>,
): Promise<LabOutputs> {
  const paths = { ...options, csv: options.saveCsv, 'decimal-comma-csv': options.decimalCommaCsv };
  const outputs = new Map<OutputOption, OutputFile>();
  for (const option of Object.keys(FILE_KINDS) as OutputOption[]) {
    const path = paths[option];
    if (path !== undefined) outputs.set(option, await files.reserve(path, FILE_KINDS[option]));
  }
  return outputs;
}

/** Rejects with LabError `not-written`, before it writes any file, if an export is incomplete or the lesson differs. */
export async function writeLabOutputs(lab: ObservableLab, recorder: EventRecorder, outputs: LabOutputs): Promise<void> {
  const formats = EXPORT_FORMATS.filter((format) => outputs.has(format));
  const events = formats.length === 0 ? [] : eventsToExport(recorder);
  const storedKeys = async () => storedKeysOnDisks(await exportAllDisks(lab), lab.config);
  const lesson = async () => lessonFromRun(await captureRun(lab), lab.view('requests').recent);

  await outputs.get('lesson')?.write(`${JSON.stringify(await lesson(), undefined, 2)}\n`);
  await outputs.get('save')?.write(serialiseRun(await captureRun(lab)));
  for (const format of formats) await outputs.get(format)?.write(await exportTrace(format, events, Date.now()));
  await outputs.get('keysCsv')?.write(keysAsCsv(await storedKeys()));
  await outputs.get('keysJson')?.write(keysAsJson(await storedKeys()));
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
