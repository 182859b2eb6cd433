// The builder's controls for one problem: its tries, whether students see the answers, and its parts and wording.
import { useState } from 'react';
import { allowedTries, withholdsAnswers } from '../../../../course/assignments/assigned-problem';
import { MAX_TRIES, type ProblemItem } from '../../../../course/assignments/assignment';
import { getProblemVersion } from '../../../../course/problems/kinds/index';
import { Button } from '../../../components/button';
import { Select } from '../../../components/fields';
import { ProblemDialog } from '../../course/problems/problem-dialog';

const UNLIMITED = 'Unlimited';
const TRY_COUNTS = Array.from({ length: MAX_TRIES }, (_, i) => String(i + 1));

interface ProblemSettingsProps {
  readonly item: ProblemItem;
  readonly onChange: (item: ProblemItem) => void;
}

export function ProblemSettings({ item, onChange }: ProblemSettingsProps) {
  const [isEditing, setEditing] = useState(false);
  const tries = allowedTries(item);
  const isGenerated = item.numbers === undefined;

  return (
    <div className="flex basis-full flex-wrap items-center gap-x-3 gap-y-1.5">
      <span className="flex items-center gap-1.5">
        Tries
        <Select
          aria-label="Tries"
          value={Number.isFinite(tries) ? tries : UNLIMITED}
          options={isGenerated ? [UNLIMITED, ...TRY_COUNTS] : TRY_COUNTS}
          onChange={(chosen) => onChange({ ...item, tries: chosen === UNLIMITED ? undefined : Number(chosen) })}
        />
      </span>
      <span className="flex items-center gap-1.5">
        Answers
        <Select
          aria-label="Answers"
          value={withholdsAnswers(item) ? 'withheld' : 'shown'}
          options={[
            ['shown', isGenerated || tries === 1 ? 'Shown at once' : 'Shown after the last try'],
            ['withheld', 'Withheld'],
          ]}
          onChange={(chosen) => onChange({ ...item, answers: chosen === 'shown' ? 'shown' : 'withheld' })}
        />
      </span>
      <Button onClick={() => setEditing(true)}>Edit {isGenerated ? '' : 'numbers, '}parts and wording…</Button>
      {isEditing && (
        <ProblemDialog
          kind={getProblemVersion(item.problem, item.version)}
          initial={{ ...item, seed: 1 }}
          action="Save problem"
          onSubmit={({ numbers, parts, wording, anyOrder }) => onChange({ ...item, numbers, parts, wording, anyOrder })}
          onClose={() => setEditing(false)}
        />
      )}
    </div>
  );
}
