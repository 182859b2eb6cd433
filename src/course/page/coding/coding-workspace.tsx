// A coding exercise: the task and editor on the left; the check result and a run or the examples on the right.

import { type ReactNode, useMemo, useState } from 'react';
import { STAGE_NAMES, STAGES, type Stage } from '#base/view-names.ts';
import { CodeEditor } from '#debugger/page/code-editor.tsx';
import { Announced } from '#laboratory/announcer/announced.tsx';
import { toast } from '#laboratory/browser/toast.ts';
import { Button } from '#laboratory/components/button.tsx';
import { ErrorBoundary } from '#laboratory/components/error-boundary.tsx';
import { Heading } from '#laboratory/components/heading.tsx';
import { SegmentedControl } from '#laboratory/components/segmented-control.tsx';
import { LabProvider } from '#laboratory/context/lab-context.tsx';
import { LabClock } from '#laboratory/player/lab-clock.tsx';
import { PlaybackControls } from '#laboratory/player/playback-controls.tsx';
import { SpeedControl } from '#laboratory/player/speed-control.tsx';
import { EventsTab } from '#laboratory/side-column/events-tab.tsx';
import { shownRun, useRuns } from '#laboratory/state/runs.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { StageView } from '#laboratory/views/stage-view.tsx';
import { codeResultText } from '../../coding/code-result';
import { type CodingExercise, starterCode } from '../../coding/coding-exercise';
import type { CheckedCall, Failure } from '../../coding/trial';
import { chapterOfExercise } from '../../content/lessons/exercise-path';
import { HandInForm } from '../exercises/hand-in-form';
import { SaveFailure } from '../items/save-failure';
import { markExerciseSolved } from '../state/course-progress';
import { codeDocuments, useWork } from '../state/work-store';
import { CheckResult, FunctionCallDetails } from './check-result';
import { type CheckedCode, useCodeCheck } from './use-code-check';

const NAMES = { ...STAGE_NAMES, events: 'Events' };
const STAGE_TEXT = {
  examples: 'Running the examples…',
  runs: 'Running the cluster with your function…',
  shrinking: 'Shrinking a failing run…',
  opening: 'Opening the run…',
};

interface CodingWorkspaceProps {
  readonly exercise: CodingExercise;
  /** Whose code this is. */
  readonly owner: string;
  readonly hints: readonly string[];
  /** If true, the student hands in the assignment's file instead of this exercise's result file. */
  readonly isAssigned: boolean;
  readonly dialogs: ReactNode;
}

function errorMarker(result: CheckedCode | undefined) {
  const error = result?.examples.find((example) => example.error !== undefined)?.error ?? result?.failure?.call.error;
  return error && { line: error.line, message: error.message };
}

export function CodingWorkspace({ exercise, owner, hints, isAssigned, dialogs }: CodingWorkspaceProps) {
  const { code, edit, update } = useSavedCode(exercise, owner);
  const saveSolution = async (passing: string): Promise<void> => {
    await Promise.all([update({ solution: passing }), markExerciseSolved(exercise.name, { commands: 0 }, owner)]);
  };
  const { result, run, stage, error, check, openRun, openInLab, stop } = useCodeCheck(exercise, owner, saveSolution);
  const current = result?.source === code?.source ? result : undefined;
  const mark = useMemo(() => errorMarker(current), [current]);
  const shown = useRuns(shownRun);
  const lab = shown?.id === run ? shown?.lab : undefined;
  if (code === undefined) return null;

  const { source, solution } = code;
  const chapter = isAssigned ? undefined : chapterOfExercise(exercise.name);
  const replaceCode = (text: string): void => {
    edit(text);
    toast('Your code was replaced.', { action: { label: 'Undo', onClick: () => edit(source) } });
  };

  return (
    <div className="h-full max-lg:overflow-y-auto lg:grid lg:grid-cols-[minmax(26rem,2fr)_minmax(0,3fr)] lg:grid-rows-1">
      <div className="flex flex-col gap-3 p-4 lg:overflow-y-auto lg:border-r lg:border-line">
        <section aria-label="Task" className="min-h-24 space-y-2 text-[0.875rem] lg:overflow-y-auto">
          {chapter !== undefined && <p className="mb-0 font-semibold text-accent">Chapter {chapter.number}</p>}
          <h1 className="text-xl font-semibold tracking-tight">{exercise.title}</h1>
          {exercise.task.map((text) => (
            <p key={text}>
              <CodeText text={text} />
            </p>
          ))}
        </section>
        <section aria-label="Your solution" className="shrink-0 space-y-3 [&_.cm-editor]:max-h-[45vh]!">
          <CodeEditor label="Your JavaScript code" text={source} mark={mark} onChange={edit} />
          <SaveFailure advice={isAssigned ? 'Save a submission' : 'Copy your code'} />
          <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
            <Button
              look="primary"
              aria-disabled={stage !== undefined}
              className="aria-disabled:opacity-45"
              onClick={() => check(source)}
            >
              Check
            </Button>
            {stage !== undefined && <Button onClick={stop}>Stop</Button>}
            {code.hints < hints.length && (
              <Button onClick={() => void update({ hints: code.hints + 1 })}>
                Tip {code.hints + 1} of {hints.length}
              </Button>
            )}
            <Button look="link" className="ml-auto" onClick={() => replaceCode(starterCode(exercise))}>
              Reset code
            </Button>
            {solution !== undefined && solution !== source && (
              <Button look="link" onClick={() => replaceCode(solution)}>
                Restore passing code
              </Button>
            )}
          </div>
          <ol aria-label="Tips" className="list-decimal pl-5 text-ink-2 empty:hidden">
            {hints.slice(0, code.hints).map((text) => (
              <li key={text}>
                <CodeText text={text} />
              </li>
            ))}
          </ol>
          {solution !== undefined && !isAssigned && (
            <HandInForm
              kind="Coding"
              name={exercise.name}
              note="The result file contains the last version of your code that passed."
              textOf={(student) =>
                codeResultText({ student: student.trim(), exercise: exercise.name, source: solution })
              }
            />
          )}
        </section>
      </div>
      <div className="flex flex-col bg-stage lg:overflow-y-auto">
        <section
          aria-label="Result"
          className="shrink-0 space-y-2 border-b border-line bg-panel px-4 py-3 empty:hidden"
        >
          {stage !== undefined && (
            <Announced key={stage} kind="routine" className="text-ink-2">
              {STAGE_TEXT[stage]}
            </Announced>
          )}
          {error !== undefined && (
            <Announced key={error} kind="notice" className="text-bad">
              {error}
            </Announced>
          )}
          {result !== undefined && (
            <CheckResult
              exercise={exercise}
              result={result}
              isChecking={stage !== undefined}
              isOutdated={current === undefined}
              onOpenRun={lab === undefined && stage === undefined ? () => openRun(result) : undefined}
            />
          )}
        </section>
        {lab === undefined || result === undefined ? (
          <ExampleList exercise={exercise} results={result?.examples ?? []} />
        ) : (
          <LabProvider key={run} lab={lab}>
            <CodingRun exercise={exercise} failure={result.failure} onOpenInLab={() => openInLab(result)} />
            {dialogs}
          </LabProvider>
        )}
      </div>
    </div>
  );
}

/** Renders text in which backticks mark code. */
function CodeText({ text }: { readonly text: string }) {
  return [...text.matchAll(/`([^`]+)`|[^`]+/g)].map(({ 0: plain, 1: code, index }) =>
    code === undefined ? (
      plain
    ) : (
      <code translate="no" key={index} className="rounded-sm bg-raised px-1 font-mono text-[0.9em]">
        {code}
      </code>
    ),
  );
}

interface ExampleListProps extends Pick<CodingWorkspaceProps, 'exercise'> {
  readonly results: readonly CheckedCall[];
}

function ExampleList({ exercise, results }: ExampleListProps) {
  return (
    <section aria-label="Examples" className="p-4">
      <Heading>Examples</Heading>
      <ol className="mt-2">
        {exercise.examples.map((example, i) => (
          <li key={example.title} className="border-t border-line py-2">
            <p className="mb-1 flex justify-between font-medium">
              {example.title}
              {results[i]?.isCorrect === true && <span className="text-ok">Passed</span>}
              {results[i]?.isCorrect === false && <span className="text-bad">Failed</span>}
            </p>
            <FunctionCallDetails parameters={exercise.parameters} call={results[i] ?? example} />
          </li>
        ))}
      </ol>
    </section>
  );
}

/** Loads the student's work on a coding exercise and saves every change. `code` is undefined while loading. */
function useSavedCode(exercise: CodingExercise, owner: string) {
  const documents = codeDocuments(owner, exercise.name);
  const source = useWork(documents.source, 'code');
  const result = useWork(documents.result);
  const isLoaded = source !== undefined && result !== undefined;

  return {
    code: isLoaded ? { ...result, source: source ?? starterCode(exercise) } : undefined,
    edit: (text: string): void => documents.source.set(text),
    async update(change: { readonly solution: string } | { readonly hints: number }): Promise<void> {
      documents.result.set({ ...documents.result.value, ...change });
      await documents.result.refresh();
    },
  };
}

type View = keyof typeof NAMES;
const OPTIONS = ([...STAGES, 'events'] as const).map((value) => ({ value, label: NAMES[value] }));

const STAGE_OF: Partial<Record<CodingExercise['functionName'], Stage>> = {
  merkleDiff: 'merkle',
  preferenceList: 'ring',
};

interface CodingRunProps {
  readonly exercise: CodingExercise;
  /** Undefined if the code is correct. */
  readonly failure: Failure | undefined;
  readonly onOpenInLab: () => void;
}

/** The run in which the nodes call the student's function, shown beside the editor. */
function CodingRun({ exercise: { functionName }, failure, onOpenInLab }: CodingRunProps) {
  const [view, setView] = useState<View>(STAGE_OF[functionName] ?? 'versions');
  const goTo = useUiStore((ui) => ui.goTo);

  return (
    <section aria-label="Run with your function" className="flex min-h-[28rem] flex-1 flex-col bg-stage lg:min-h-80">
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1.5 px-3.5 pt-2">
        <div className="max-w-full overflow-x-auto">
          <SegmentedControl label="View" value={view} options={OPTIONS} onChange={setView} small />
        </div>
        <div className="ml-auto flex items-center gap-2">
          <LabClock compact />
          <PlaybackControls compact />
          <SpeedControl compact />
        </div>
        <p className="flex basis-full flex-wrap gap-x-3">
          {failure === undefined ? (
            <span>Every node in this run uses your {functionName}. The Events tab lists its calls.</span>
          ) : (
            <>
              <Button look="link" onClick={() => goTo({ at: failure.at, index: failure.run.shown?.index ?? 0 })}>
                Show the decision
              </Button>
              <Button look="link" onClick={() => goTo({ at: failure.consequence.at ?? failure.run.until })}>
                Show the consequence
              </Button>
            </>
          )}
          <Button look="link" className="ml-auto" onClick={onOpenInLab}>
            Open in the lab
          </Button>
        </p>
      </div>
      <section
        aria-label={NAMES[view]}
        data-stage={view}
        className="flex min-h-0 flex-1 flex-col [container-type:size]"
      >
        {view === 'events' ? (
          <ErrorBoundary name="The event log">
            <EventsTab />
          </ErrorBoundary>
        ) : (
          <StageView stage={view} />
        )}
      </section>
    </section>
  );
}
