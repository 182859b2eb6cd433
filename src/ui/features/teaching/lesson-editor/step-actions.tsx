// Lists what a draft step does, and lets the teacher split it between two actions.

import { useState } from 'react';
import { isPassive, splitStep, waitMsOf } from '../../../../course/lessons/editing/step-edits';
import { usesFormulas } from '../../../../course/lessons/editing/text-edits';
import type { StepFile } from '../../../../course/lessons/lesson-schema';
import { Button } from '../../../components/button';
import { editButton } from './draft-store';

const FOLDED_COUNT = 6;
const UNFOLDED_COUNT = 200;

interface StepActionsProps {
  readonly steps: readonly StepFile[];
  readonly step: StepFile;
  readonly index: number;
}

export function StepActions({ steps, step, index }: StepActionsProps) {
  const [limit, setLimit] = useState(FOLDED_COUNT);
  const actions = [...(step.do ?? []).entries()].filter(([, action]) => !isPassive(action));
  const task = step.task ?? step.act;

  return (
    <div className="min-w-0 flex-1 pt-1.5 text-xs text-ink-2 max-sm:order-last max-sm:basis-full">
      {step.scene !== undefined && <p>Starts a new cluster.</p>}
      {task !== undefined && <p className="line-clamp-2">Task, kept as it is: {task.prompt}</p>}
      {step.problem !== undefined && <p>Problem, kept as it is: {step.problem.kind}</p>}
      {actions.length === 0 && (task ?? step.problem) === undefined && (
        <p>{waitMsOf(step) === 0 ? 'Text only' : 'Time passes'}</p>
      )}
      {actions.slice(0, limit).map(([at, action]) => {
        const split = splitStep(steps, index, at);
        return (
          <p key={at} className="flex gap-2">
            <span className="truncate font-mono text-ink">{actionText(action, usesFormulas(step))}</span>
            {split !== undefined && (
              <Button look="link" className="shrink-0" {...editButton(split, `Split step ${index + 1}.`)}>
                Split before this
              </Button>
            )}
          </p>
        );
      })}
      {actions.length > limit && (
        <Button look="link" onClick={() => setLimit(limit + UNFOLDED_COUNT)}>
          and {actions.length - limit} more
        </Button>
      )}
    </div>
  );
}

/** Summarises an action, e.g. `put cart pen · client phone`. Only formulas need a request's name. */
function actionText(action: unknown, showsName: boolean): string {
  const fields = Object(action);

  return Object.entries(fields.begin ?? fields)
    .filter(([name]) => showsName || name !== 'as')
    .map(([name, given]) => (given === true ? name : `${name} ${[given].flat().map(argumentText).join(' ')}`))
    .join(' · ');
}

const argumentText = (part: unknown): string => (typeof part === 'string' ? part : JSON.stringify(part));
