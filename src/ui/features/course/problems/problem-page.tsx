// The page of a problem: `#problem=KIND` with a `seed`, a teacher's numbers or an assignment's item, or its worksheet.
import { useState } from 'react';
import { thrownMessage } from '../../../../base/lab-error';
import type { AssignedProblem } from '../../../../course/assignments/assigned-problem';
import { parseAssignmentLink } from '../../../../course/assignments/assignment';
import { answerKey } from '../../../../course/problems/marking';
import { check, type FormTexts, type Problem, type ProblemKind } from '../../../../course/problems/problem';
import { parseAddressFields, problemFrom } from '../../../../course/problems/problem-address';
import { navigate } from '../../../browser/address';
import { useRemovePlaceholder } from '../../../browser/use-remove-shell';
import { Button } from '../../../components/button';
import { NoticePage } from '../../../components/notice-page';
import { findEnrolment } from '../../../state/enrolments';
import { COURSE_ROUTE, problemRoute } from '../../../state/routes';
import { AssignedProblemPage } from './assigned-problem-page';
import { NumbersDialog } from './numbers-dialog';
import { ProblemSheet } from './problem-sheet';
import { markProblemSolved, solvedCount } from './solved-problems';
import { useDraftAnswers } from './use-draft-answers';
import { WorksheetPage } from './worksheet-page';

interface Practice {
  readonly kind: ProblemKind;
  readonly problem: Problem;
  readonly seed: number;
  /** Undefined if the numbers are generated. */
  readonly texts: FormTexts | undefined;
  readonly isPrint: boolean;
}

function parseProblemRoute(hash: string): Practice | AssignedProblem | { readonly error: string } {
  const fields = new URLSearchParams(hash.slice(1));
  try {
    const assignmentId = fields.get('part-of');
    if (assignmentId !== null) return findAssigned(assignmentId, fields.get('item'));
    const { kind, source } = parseAddressFields(fields);
    const { seed, numbers: texts } = source;
    return {
      kind,
      seed,
      texts,
      problem: problemFrom(kind, source),
      isPrint: fields.has('print'),
    };
  } catch (thrown) {
    return { error: thrownMessage(thrown) };
  }
}

function findAssigned(id: string, name: string | null): AssignedProblem {
  const enrolment = findEnrolment(id);
  check(enrolment !== undefined, 'This assignment was not started in this browser. Open your teacher’s link');
  const assignment = parseAssignmentLink(enrolment.link);
  const item = assignment.items.find((each) => each.kind === 'problem' && each.name === name);
  check(item?.kind === 'problem', 'The assignment has no such problem');
  return { assignment, item, studentId: enrolment.student.id };
}

export function ProblemPage({ hash }: { readonly hash: string }) {
  useRemovePlaceholder();
  const [opened] = useState(() => parseProblemRoute(hash));
  if ('error' in opened)
    return (
      <NoticePage
        title="This problem cannot be opened"
        actions={<Button onClick={() => navigate(COURSE_ROUTE)}>All lessons</Button>}
      >
        <p role="alert">{opened.error}</p>
      </NoticePage>
    );
  if ('item' in opened) return <AssignedProblemPage assigned={opened} />;
  return opened.isPrint ? <WorksheetPage {...opened} /> : <PracticePage {...opened} hash={hash} />;
}

const LINK_CLASS = 'rounded-sm text-accent hover:underline';

function PracticePage({ kind, problem, seed, texts, hash }: Practice & { readonly hash: string }) {
  const [draft, setDraft] = useDraftAnswers(hash);
  const [isEditing, setEditing] = useState(false);
  const solved = solvedCount(kind.name);
  return (
    <>
      <ProblemSheet
        kind={kind}
        problem={problem}
        origin={{ label: 'Practice', hash: COURSE_ROUTE }}
        status={solved === 0 ? '' : `${solved} solved`}
        {...draft}
        onType={(typed) => setDraft({ typed, isChecked: false })}
        onCheck={(score) => {
          if (score === 1 && texts === undefined) markProblemSolved(kind.name, seed);
          setDraft({ ...draft, isChecked: true });
        }}
        next={
          <>
            {texts !== undefined && (
              <Button onClick={() => setDraft({ typed: [], isChecked: false })}>Try again</Button>
            )}
            <Button onClick={() => navigate(problemRoute(kind.name, { seed: String(seed + 1) }))}>New numbers</Button>
          </>
        }
      >
        {kind.fields.length > 0 && (
          <button type="button" className={LINK_CLASS} onClick={() => setEditing(true)}>
            Use my own numbers
          </button>
        )}
        <a href={problemRoute(kind.name, { ...(texts ?? { seed: String(seed) }), print: '1' })} className={LINK_CLASS}>
          Print a worksheet
        </a>
        {Object.entries(kind.examples).map(([title, example]) => (
          <a key={title} href={problemRoute(kind.name, example)} className={LINK_CLASS}>
            {title}
          </a>
        ))}
        {texts !== undefined && !draft.isChecked && (
          <button
            type="button"
            className={LINK_CLASS}
            onClick={() => setDraft({ typed: answerKey(problem), isChecked: true })}
          >
            Show the answer
          </button>
        )}
      </ProblemSheet>
      {isEditing && (
        <NumbersDialog
          kind={kind}
          initial={texts ?? kind.textsOf(seed)}
          action="Open problem"
          onSubmit={(typed) => navigate(problemRoute(kind.name, typed))}
          onClose={() => setEditing(false)}
        />
      )}
    </>
  );
}
