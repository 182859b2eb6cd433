// Adds problems to the draft assignment, with generated numbers or the teacher's own.
import { useState } from 'react';
import { PROBLEM_KINDS } from '../../../../course/problems/kinds/index';
import type { ProblemKind } from '../../../../course/problems/problem';
import type { ProblemSource } from '../../../../course/problems/problem-address';
import { Button } from '../../../components/button';
import { ProblemDialog } from '../../course/problems/problem-dialog';
import { addItem, useDraft } from './draft';

function addProblem({ name: problem, version }: ProblemKind, fields: Omit<ProblemSource, 'seed'> = {}): void {
  const taken = useDraft.getState().items.flatMap(({ kind, name }) => (kind === 'problem' ? name : []));
  let name = problem;
  for (let number = 2; taken.includes(name); number++) name = `${problem}-${number}`;
  addItem({ kind: 'problem', name, points: 1, problem, version, ...fields });
}

export function ProblemPicker() {
  const [edited, setEdited] = useState<ProblemKind>();
  return (
    <details>
      <summary className="cursor-pointer py-1 font-medium">Problems</summary>
      <ul>
        {PROBLEM_KINDS.map((kind) => (
          <li key={kind.name} className="flex flex-wrap items-center gap-x-3 py-1">
            <span className="w-56">{kind.title}</span>
            <Button size="small" aria-label={`Add ${kind.title}`} onClick={() => addProblem(kind)}>
              Add
            </Button>
            {kind.fields.length > 0 && (
              <Button look="link" aria-label={`Use my own numbers for ${kind.title}`} onClick={() => setEdited(kind)}>
                Use my own numbers
              </Button>
            )}
          </li>
        ))}
      </ul>
      {edited !== undefined && (
        <ProblemDialog
          kind={edited}
          initial={{ seed: 1, numbers: edited.textsOf(1) }}
          action="Add problem"
          onSubmit={({ seed: _, ...fields }) => addProblem(edited, fields)}
          onClose={() => setEdited(undefined)}
        />
      )}
    </details>
  );
}
