// Writes a design task: the teacher picks a scenario, the settings that students may change, and the limits.

import { useMemo, useState } from 'react';
import { LabError } from '#base/lab-error.ts';
import { scrollIntoViewRef } from '#laboratory/browser/reveal.ts';
import { openTextFile } from '#laboratory/browser/text-files.ts';
import { showError } from '#laboratory/browser/toast.ts';
import { comparisonOfFile, comparisonOfRun } from '#laboratory/compare/comparison-source.ts';
import { Button } from '#laboratory/components/button.tsx';
import { DialogFrame } from '#laboratory/components/dialog-frame.tsx';
import { FileButton, Input, Labelled, Select, TextArea } from '#laboratory/components/fields.tsx';
import { useDesignRuns } from '#laboratory/context/use-design-runs.ts';
import { useRuns } from '#laboratory/state/runs.ts';
import {
  type Comparison,
  type Scenario,
  scenarioToJson,
  validateScenario,
} from '#simulator/analysis/comparison/comparison.ts';
import { jobsFor } from '#simulator/analysis/design-pool/design-pool.ts';
import type { DesignItem } from '../../assignments/assignment';
import {
  countDesigns,
  DEFAULT_TASK_SEEDS,
  type DesignTask,
  designsToTry,
  designTaskSchema,
  impossibleOptions,
  MAX_BRIEF_CHARACTERS,
  MAX_TASK_SEEDS,
  MAX_TRIED_DESIGNS,
  regionsOf,
} from '../../design/design-task';
import { surveyDesigns, taskWarnings } from '../../design/survey';
import { readyTasks, withDrainedEnd } from '../../design/task-scenarios';
import { draftBrief, fixedSettingsText } from '../../design/task-text';
import { DesignTable } from '../designs/design-table';
import { LimitFields } from './limit-fields';
import { initialSettings } from './offered-settings';
import { SettingFields } from './setting-fields';

type Saved = Pick<DesignItem, 'task' | 'solution'>;

interface DesignTaskDialogProps {
  /** The task to edit, or the comparison that a new one starts from. Without either, the teacher picks a scenario. */
  readonly task?: DesignTask | undefined;
  readonly source?: Comparison | undefined;
  readonly onSave: (saved: Saved) => void;
  readonly onClose: () => void;
}

export function DesignTaskDialog({ task, source, onSave, onClose }: DesignTaskDialogProps) {
  const [initial, setInitial] = useState(() => task ?? (source && newTask(source)));
  const save = (saved: Saved) => {
    onSave(saved);
    onClose();
  };

  if (initial !== undefined) return <TaskForm initial={initial} isNew={!task} onSave={save} onClose={onClose} />;
  return <ScenarioPicker onPick={setInitial} onClose={onClose} />;
}

function newTask(source: Comparison): DesignTask {
  const { title = 'Design a store for this traffic', about, scenario } = source;
  return {
    title: title.slice(0, 80),
    brief: about ?? draftBrief(scenario),
    settings: initialSettings(source),
    limits: [
      { figure: 'p99Ms', max: 200 },
      { figure: 'lostWrites', max: 0 },
      { figure: 'failed', max: 5, percent: true },
    ],
    seeds: DEFAULT_TASK_SEEDS,
    scenario: Object(scenarioToJson(withDrainedEnd(scenario))),
  };
}

interface ScenarioPickerProps extends Pick<DesignTaskDialogProps, 'onClose'> {
  readonly onPick: (task: DesignTask) => void;
}

function ScenarioPicker({ onPick, onClose }: ScenarioPickerProps) {
  const [ready] = useState(readyTasks);
  const pick = (scenario: Scenario, about?: string) => onPick(newTask({ scenario, designs: [], about }));

  const pickCurrentRun = async () => {
    const comparison = await comparisonOfRun(useRuns.getState().shown);
    if (comparison === undefined)
      throw new LabError('bad-run', 'Your cluster has had no request. Start traffic there, add faults, and come back.');
    pick(comparison.scenario);
  };
  const pickFile = (text: string) => {
    const comparison = comparisonOfFile(text);
    if (comparison.title === undefined) pick(comparison.scenario, comparison.about);
    else onPick(newTask(comparison));
  };

  return (
    <DialogFrame
      wide
      title="Choose a task"
      description="These three are complete. To write your own, start from your run, a file, or “Set as homework…” in Compare."
      onClose={onClose}
      footer={
        <>
          <Button onClick={() => void pickCurrentRun().catch(showError)}>Use the current run</Button>
          <FileButton
            label="Open a run, script or comparison"
            onFiles={(files) => void openTextFile(files, pickFile)}
          />
        </>
      }
    >
      <ul className="space-y-1.5">
        {ready.map(({ task, teaches }) => (
          <li key={task.title}>
            <button
              type="button"
              className="w-full rounded-lg border border-line px-3 py-2 text-left hover:bg-raised"
              onClick={() => onPick(task)}
            >
              <span className="block font-medium">{task.title}</span> <span className="text-ink-2">{teaches}</span>
            </button>
          </li>
        ))}
      </ul>
    </DialogFrame>
  );
}

interface TaskFormProps extends Pick<DesignTaskDialogProps, 'onSave' | 'onClose'> {
  readonly initial: DesignTask;
  readonly isNew: boolean;
}

const SEED_COUNTS = Array.from({ length: MAX_TASK_SEEDS }, (_, i) => String(i + 1));

function TaskForm({ initial, isNew, onSave, onClose }: TaskFormProps) {
  const [task, setTask] = useState(initial);
  const [source] = useState((): Comparison => ({ scenario: validateScenario(initial.scenario), designs: [] }));
  const [isStarted, setStarted] = useState(false);
  const change = (fields: Partial<DesignTask>) => setTask({ ...task, ...fields });

  const parsed = designTaskSchema.safeParse(task);
  const survey = useSurvey(task, source.scenario, isStarted && parsed.success);
  const { solution, warnings } = survey;
  const isRunning = survey.status === 'running';
  const isWarning = !isRunning && (solution === undefined || warnings.length > 0);

  // One button that changes its action, so that it keeps the focus.
  let action = { label: 'Try the designs', run: isStarted ? survey.resume : () => setStarted(true) };
  if (isRunning) action = { label: 'Stop', run: survey.cancel };
  else if (solution !== undefined && parsed.success)
    action = { label: isNew ? 'Add the task' : 'Save the task', run: () => onSave({ task: parsed.data, solution }) };

  return (
    <DialogFrame
      wide
      title="Design task"
      description="Students choose the settings. They pass if the scenario then stays within every limit."
      onClose={onClose}
      footer={
        <>
          <p role="status" className={`min-w-48 flex-1 ${isWarning ? 'text-warn' : ''}`}>
            {parsed.success ? isStarted && survey.text : mistakeText(task)}
          </p>
          {isRunning && <progress aria-label="Tried designs" value={survey.done} className="h-1.5 w-24" />}
          <Button look="primary" disabled={!parsed.success} onClick={action.run}>
            {action.label}
          </Button>
        </>
      }
    >
      <div className="space-y-4">
        <Labelled label="Task title">
          <Input className="h-8 font-sans" maxLength={80} value={task.title} onChange={(title) => change({ title })} />
        </Labelled>
        <Labelled label="The scenario, as students read it">
          <TextArea
            className="field-sizing-content block py-1.5 font-sans"
            maxLength={MAX_BRIEF_CHARACTERS}
            value={task.brief}
            onChange={(brief) => change({ brief })}
          />
        </Labelled>
        <p className="text-xs text-ink-2">{fixedSettingsText(task, source.scenario)}</p>
        <SettingFields source={source} settings={task.settings} onChange={(settings) => change({ settings })} />
        <LimitFields
          limits={task.limits}
          regions={regionsOf(source.scenario)}
          onChange={(limits) => change({ limits })}
        />
        <Labelled label="Seeds on which a design must pass. Each seed gives different random requests and delays.">
          <Select
            className="h-8 max-w-20"
            value={task.seeds}
            options={SEED_COUNTS}
            onChange={(seeds) => change({ seeds: Number(seeds) })}
          />
        </Labelled>
        {isStarted && (
          <div ref={scrollIntoViewRef} className="min-h-72 space-y-2">
            <ul
              aria-label="Warnings"
              className="list-disc rounded-lg border border-warn bg-warn-soft py-2 pr-3 pl-7 empty:hidden"
            >
              {[...new Set(warnings)].map((warning) => (
                <li key={warning}>{warning}</li>
              ))}
            </ul>
            <DesignTable title="Tried designs" task={task} rows={survey.rows} />
          </div>
        )}
      </div>
    </DialogFrame>
  );
}

function mistakeText({ title, settings, limits }: DesignTask): string {
  if (title.trim() === '') return 'Enter a title.';
  if (settings.length === 0) return 'Add a setting that students may change.';
  return limits.length === 0 ? 'Add a limit.' : 'Correct the marked setting or limit.';
}

/**
 * Tries a task's designs. The figures are kept, so that changing a limit runs few designs again. REQUIRES: the task is
 * valid while `isOn`.
 */
function useSurvey(task: DesignTask, scenario: Scenario, isOn: boolean) {
  const { settings } = task;
  const jobs = useMemo(() => jobsFor(scenario), [scenario]);
  const designs = useMemo(() => (isOn ? designsToTry({ settings }, scenario) : []), [isOn, settings, scenario]);
  const [finished, runs] = useDesignRuns((stateOf) =>
    surveyDesigns(task, scenario, designs, (design, seed) => stateOf(jobs.counted(design, seed)).result),
  );

  const tried = finished.filter(({ error }) => error === undefined);
  const passing = tried.filter(({ isPassed }) => isPassed);
  const isComplete = finished.length === designs.length;
  const leftOut = useMemo(() => (isOn ? impossibleOptions({ settings }, scenario) : []), [isOn, settings, scenario]);
  const warnings = runs.status === 'running' ? [] : [...leftOut, ...taskWarnings(task, tried, isComplete)];

  const isSample = !isComplete || countDesigns(task) > MAX_TRIED_DESIGNS;
  const all = `${isSample ? 'a sample of' : 'the'} ${tried.length} possible designs`;
  let text = `${passing.length} of ${all} ${passing.length === 1 ? 'passes' : 'pass'}. Warnings: ${warnings.length || 'none'}.`;
  if (passing.length === 0) text = `None of ${all} passes. Relax a limit, or allow other settings.`;
  if (runs.status === 'running') text = `Trying design ${finished.length + 1} of ${designs.length}…`;

  return {
    ...runs,
    done: finished.length / Math.max(1, designs.length),
    text: runs.error ?? text,
    warnings,
    rows: [...passing, ...tried.filter(({ isPassed }) => !isPassed)],
    solution: (passing.find(({ passesAgain }) => passesAgain) ?? passing[0])?.choices,
  };
}
