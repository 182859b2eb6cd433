// Turns a run into an exercise: its first commands are the setup, and the rest are the recorded solution.

import { type FormEvent, useState } from 'react';
import { labTime } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { navigate } from '#laboratory/browser/address.ts';
import { openTextFile } from '#laboratory/browser/text-files.ts';
import { showError, toast } from '#laboratory/browser/toast.ts';
import { Button } from '#laboratory/components/button.tsx';
import { DialogFrame } from '#laboratory/components/dialog-frame.tsx';
import { CheckboxGroup, FileButton, Input, Select, TextArea } from '#laboratory/components/fields.tsx';
import { ACTIONS, type Action } from '#laboratory/guidance/parts.ts';
import { capturePageRun } from '#laboratory/playback/capture.ts';
import { CLUSTER_ROUTE } from '#laboratory/state/routes.ts';
import { labOf, useRuns } from '#laboratory/state/runs.ts';
import { randomId } from '#laboratory/state/work-document.ts';
import { withoutReloads } from '#simulator/lab/runs/branch.ts';
import { commandText } from '#simulator/lab/runs/command-text.ts';
import { hasInitialDiskData, parseRun, type Run } from '#simulator/lab/runs/run-file.ts';
import type { Item } from '../../assignments/assignment';
import { exerciseFromRun } from '../../assignments/exercise-from-run';
import { getExercise } from '../../content/exercises';
import { ACTION_LABELS } from '../../exercises/allowed-actions';
import { REUSABLE_GOALS } from '../../grading/custom-exercise';
import { startDesignTask } from '../state/design-task-source';
import { addItem, useDraft } from './draft';
import { Field } from './page-frame';
import { useVerification } from './use-verification';

const MAX_COMMANDS = 500;

export function CustomExerciseDialog({ onClose }: { readonly onClose: () => void }) {
  const [run, setRun] = useState<Run>();
  const lab = useRuns(({ shown }) => labOf(shown));

  const chooseRun = (chosen: Run): void => {
    const { commands, sessions = [] } = chosen;
    if (commands.some(({ command }) => command.kind === 'Load')) {
      toast('This run has traffic, so it becomes the scenario of a design task.');
      onClose();
      startDesignTask({ scenario: withoutReloads(chosen), designs: [] });
      return;
    }

    if (sessions.some((session) => session.commands.length > 0) || hasInitialDiskData(chosen))
      throw new LabError(
        'bad-run',
        'This run depends on data from before a reload. Create a new cluster and record it again.',
      );
    if (commands.length === 0 || commands.length > MAX_COMMANDS)
      throw new LabError(
        'bad-run',
        `An exercise needs a run with 1 to ${MAX_COMMANDS} commands, and this one has ${commands.length}.`,
      );
    setRun(chosen);
  };

  return (
    <DialogFrame title="Write your own exercise" wide onClose={onClose}>
      {run === undefined ? (
        <div className="space-y-3">
          <p>
            Record a run first: in a new cluster, set up the starting state and then solve the exercise yourself. Come
            back here to mark where the student starts and to state the goal. Your draft assignment is kept meanwhile.
          </p>
          <div className="flex flex-wrap gap-2">
            <Button
              look="primary"
              disabled={lab === undefined}
              onClick={() => lab && void capturePageRun(lab).then(chooseRun).catch(showError)}
            >
              Use the current run
            </Button>
            <FileButton
              label="Open a run file"
              onFiles={(files) => void openTextFile(files, (text) => chooseRun(parseRun(text)))}
            />
            <Button onClick={() => navigate(CLUSTER_ROUTE)}>Go to the cluster</Button>
          </div>
        </div>
      ) : (
        <CustomExerciseForm run={run} onAdded={onClose} />
      )}
    </DialogFrame>
  );
}

function itemFromForm(run: Run, form: FormData, actions: readonly Action[]): Item {
  const fieldText = (name: string): string => String(form.get(name) ?? '').trim();
  const builtIn = REUSABLE_GOALS.find((name) => name === fieldText('check'));
  const exercise = exerciseFromRun(run, labTime(Number(fieldText('start'))), {
    title: fieldText('title'),
    goal: fieldText('goal'),
    check: builtIn === undefined ? { formula: fieldText('formula') } : { builtIn },
    hints: fieldText('hints')
      .split(/\s*\n\s*/)
      .filter(Boolean),
    actions: [...actions],
    variantKey: fieldText('key') || undefined,
  });
  return { kind: 'custom', name: randomId(), points: 1, ...exercise };
}

/**
 * Lists the commands at which the solution can start. Commands with the same timestamp cannot be split, so only the
 * first of them is listed.
 */
const solutionStartOptions = ({ commands }: Run) =>
  commands.flatMap(({ at, command }, i) =>
    at === commands[i - 1]?.at ? [] : [[at, `${i + 1}. ${commandText(command)}`] as const],
  );

function variantKeyOptions({ commands }: Run) {
  const keys = new Set(commands.flatMap(({ command }) => (command.kind === 'Request' ? command.request.key : [])));
  return [
    ...[...keys].map((key) => [key, `Vary the nodes and the key ${key}`] as const),
    ['', 'The same for all students'] as const,
  ];
}

const CHECKS = [
  ['', 'A lesson formula'] as const,
  ...REUSABLE_GOALS.map((name) => [name, getExercise(name).line] as const),
];

/** Defines a custom exercise, and adds it to the draft only if the recorded solution passes. */
function CustomExerciseForm({ run, onAdded }: { readonly run: Run; readonly onAdded: () => void }) {
  const [actions, setActions] = useState<readonly Action[]>(['kill', 'cut']);
  const [isFormula, setFormula] = useState(true);
  const { isBusy, error, verify } = useVerification();

  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const item = itemFromForm(run, new FormData(event.currentTarget), actions);
    void verify({ ...useDraft.getState(), title: 'Draft', items: [item] }, () => {
      addItem(item);
      onAdded();
    });
  };

  return (
    <form onSubmit={submit} className="grid gap-x-6 gap-y-3 sm:grid-cols-[minmax(0,1fr)_auto]">
      <div className="space-y-3">
        <Field label="Exercise title">
          <Input name="title" required maxLength={80} />
        </Field>
        <Field label="Goal, as students read it">
          <TextArea name="goal" required maxLength={600} />
        </Field>
        <Field label="First command of your solution (earlier ones are the setup)">
          <Select name="start" options={solutionStartOptions(run)} />
        </Field>
        <Field label="Check the goal with">
          <Select name="check" options={CHECKS} onChange={(check) => setFormula(check === '')} />
        </Field>
        {isFormula && (
          <Field label="Formula">
            <Input name="formula" required maxLength={600} placeholder="HintStored(key = 'cart:alice').count >= 2" />
          </Field>
        )}
        <Field label="Up to three tips, one per line">
          <TextArea name="hints" />
        </Field>
        <Field label="Variants">
          <Select name="key" options={variantKeyOptions(run)} />
        </Field>
      </div>
      <div>
        <CheckboxGroup
          title="Actions allowed besides requests"
          all={ACTIONS}
          labels={ACTION_LABELS}
          chosen={actions}
          onChange={setActions}
        />
      </div>
      <div className="col-span-full space-y-2">
        <p role="alert" className="text-warn">
          {error}
        </p>
        <Button type="submit" look="primary" disabled={isBusy}>
          {isBusy ? 'Replaying your solution…' : 'Add exercise'}
        </Button>
      </div>
    </form>
  );
}
