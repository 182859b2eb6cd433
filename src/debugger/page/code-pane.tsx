// The debugger's code: the call, the source and its imported files, and the console output.

import { useMemo } from 'react';
import { isChunkError } from '#laboratory/browser/chunk-retry.ts';
import { Button } from '#laboratory/components/button.tsx';
import { Select } from '#laboratory/components/fields.tsx';
import type { DebugRun } from '../conflicts/calls/debug-run';
import type { ModuleStatus } from '../conflicts/debug-protocol';
import { CRDT_TEMPLATES } from '../conflicts/examples';
import { TIMED_OUT } from '../conflicts/previewer';
import { CallField } from './call-field';
import { CodeEditor, ConsoleOutput } from './code-editor';
import { editForm, editImport, showFile, useConflictForm } from './conflict-form';
import type { DebuggerState } from './use-debugger';

const MAIN_FILE = 'Merge function';
const PANE =
  'relative flex flex-col gap-1.5 border-line px-3 py-2 max-lg:border-y lg:col-start-2 lg:row-span-2 lg:row-start-1 lg:overflow-y-auto lg:border-r';

function consoleLines({ observed, skipped = [], loadLogs = [] }: DebugRun): readonly string[] {
  const { logs = [], nowMs } = observed?.results[0] ?? {};
  return [
    ...loadLogs,
    ...skipped.map(({ error }) => `A top-level statement was skipped: ${error}.`),
    ...(nowMs === undefined ? [] : [`The clock is fixed at ${new Date(nowMs).toJSON()}.`]),
    ...logs,
  ];
}

export function CodePane({ state }: { readonly state: DebuggerState }) {
  const { run, template, mergeFunction, retry } = state;
  const { imports, shownFile } = useConflictForm();
  const paths = Object.keys(imports);
  const file = paths.includes(shownFile) ? shownFile : '';
  const text = imports[file] ?? mergeFunction;

  // An error is not the code's if the guessed call lacks an argument, or if another call works.
  const failure = run.doubt === undefined || run.doubt.kind === 'misfit' ? run.failure : undefined;
  const mark = useMemo(
    () => (failure?.file === file ? { line: failure.line, message: failure.error } : undefined),
    [failure, file],
  );
  const templates: Readonly<Record<string, string>> = { 'From the model': template, ...CRDT_TEMPLATES };

  const changeText = (next: string) => {
    if (next === text.replace(/\r\n?/g, '\n')) return;
    if (file === '') editForm({ code: next === template ? undefined : next });
    else editImport(file, next);
  };
  const applyTemplate = (name: string) => {
    changeText(templates[name] ?? text);
    editForm({ call: undefined });
  };

  return (
    <div className={PANE}>
      <CallField run={run} />
      <div className="flex items-center justify-between gap-2">
        {paths.length === 0 ? (
          <h2 className="font-semibold">{MAIN_FILE}</h2>
        ) : (
          <Select
            aria-label="File"
            value={file}
            options={[['', MAIN_FILE], ...paths]}
            onChange={showFile}
            className="h-7"
          />
        )}
        <div className="w-40 shrink-0 text-right">
          {file === '' ? (
            <Select
              aria-label="Use a template"
              value=""
              options={[['', 'Use a template'], ...Object.keys(templates)]}
              onChange={applyTemplate}
              className="h-7"
            />
          ) : (
            <Button size="tiny" onClick={() => editImport(file, undefined)}>
              Remove this file
            </Button>
          )}
        </div>
      </div>
      <CodeEditor isTall label={file || MAIN_FILE} text={text} mark={mark} onChange={changeText} />
      {run.failure && (run.failure.name === TIMED_OUT || isChunkError(run.failure.error)) && (
        <Button onClick={retry}>Retry preview</Button>
      )}
      <ConsoleOutput lines={consoleLines(run)} />
    </div>
  );
}

/** The code that `ringside-lab debug` runs. Only the command line and the user's own editor can change it. */
export function ModuleSummary({ status, run }: { readonly status: ModuleStatus; readonly run: DebugRun }) {
  const call = status.call ?? run.call;

  return (
    <section aria-label="Merge function" className="space-y-1 border-b border-line pb-2 text-xs">
      <h2 translate="no" className="text-sm font-semibold wrap-anywhere">
        {status.path}
      </h2>
      <code translate="no" className="block min-h-7 rounded-md bg-raised p-1.5 wrap-anywhere">
        {call}
      </code>
      {status.call === undefined && (
        <p className="text-ink-2">
          {call ? 'This call is a guess.' : 'The call is guessed once the function has run on your data.'} To change it,
          give --call.
        </p>
      )}
      <ConsoleOutput lines={consoleLines(run)} />
    </section>
  );
}
