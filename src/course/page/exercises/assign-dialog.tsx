// Lets a teacher build an assignment link with custom settings, allowed actions and hidden hints.

import { useState } from 'react';
import { errorMessageOf } from '#base/lab-error.ts';
import { pageUrl } from '#laboratory/browser/address.ts';
import { DialogFrame } from '#laboratory/components/dialog-frame.tsx';
import { CheckboxGroup, Select } from '#laboratory/components/fields.tsx';
import { SegmentedControl } from '#laboratory/components/segmented-control.tsx';
import { ACTIONS, type Action } from '#laboratory/guidance/parts.ts';
import { LinkField } from '#laboratory/sharing/link-field.tsx';
import { localhostWarning } from '#laboratory/sharing/run-names-and-links.ts';
import { EXERCISES } from '../../content/exercises';
import { ACTION_LABELS } from '../../exercises/allowed-actions';
import { HIDEABLE, type Hidden, parseTaskLink, requireTask, settingsOf, type Task, taskLink } from '../../grading/task';
import { BUILDER_ROUTE } from '../state/routes';

const QUORUM = ['n', 'r', 'w'] as const;
const COUNTS = ['1', '2', '3', '4', '5'].map((count) => ({ value: count, label: count }));
const HIDDEN_LABELS: Readonly<Record<Hidden, string>> = {
  hints: 'the tips',
  'last-hint': 'the last tip',
  par: 'the target command count',
  settings: 'the cluster settings',
};

export function AssignDialog({ onClose }: { readonly onClose: () => void }) {
  const [name, setName] = useState(EXERCISES[0]?.name);
  return (
    <DialogFrame
      title="Assign an exercise"
      description="Your choices are encoded in the link. Nothing is uploaded."
      onClose={onClose}
    >
      <Select
        aria-label="Exercise"
        value={name}
        options={EXERCISES.map(({ name, title }) => [name, title])}
        onChange={setName}
        className="h-8 font-sans"
      />
      <TaskOptions key={name} task={requireTask(`exercise=${name}`)} />
    </DialogFrame>
  );
}

function TaskOptions({ task }: { readonly task: Task }) {
  const { exercise } = task;
  const [actions, setActions] = useState<readonly Action[]>(exercise.actions);
  const [hides, setHides] = useState<readonly Hidden[]>(task.hides);
  const { n, r, w } = settingsOf(exercise, 0);
  const [quorum, setQuorum] = useState({ n, r, w });

  const link = taskLink(task, { actions, hides, settings: exercise.choices === undefined ? quorum : {} });
  const error = errorMessageOf(() => parseTaskLink(link));
  const address = pageUrl(`#${link}`);

  return (
    <>
      <p className="mt-2 text-ink-2">{exercise.goal}</p>
      <CheckboxGroup
        title="Actions allowed besides requests"
        all={ACTIONS}
        labels={ACTION_LABELS}
        chosen={actions}
        onChange={setActions}
      />
      <CheckboxGroup
        title="Hidden from students"
        all={HIDEABLE}
        labels={HIDDEN_LABELS}
        chosen={hides}
        onChange={setHides}
      />
      {exercise.choices === undefined && (
        <div className="mt-4 flex flex-wrap gap-x-4 gap-y-2">
          {QUORUM.map((name) => (
            <span key={name} className="flex items-center gap-2">
              {name.toUpperCase()}
              <SegmentedControl
                label={name.toUpperCase()}
                small
                value={String(quorum[name])}
                options={COUNTS}
                onChange={(count) => setQuorum({ ...quorum, [name]: Number(count) })}
              />
            </span>
          ))}
        </div>
      )}
      <p className="mt-4 text-ink-2">
        For points, variants and a check that your settings are solvable,{' '}
        <a href={BUILDER_ROUTE} className="underline underline-offset-2">
          set homework
        </a>
        .
      </p>
      <div className="mt-4 min-h-20">
        {error === undefined && <LinkField address={address} note={localhostWarning()} />}
        <p role="status" className="text-warn">
          {error}
        </p>
      </div>
    </>
  );
}
