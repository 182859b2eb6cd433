// The page of a problem: `#problem=KIND` with a `seed`, a teacher's numbers or an assignment's item, or its worksheet.

import { useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { navigate } from '#laboratory/browser/address.ts';
import { lazyComponent } from '#laboratory/browser/lazy-component.ts';
import { useRemovePlaceholder } from '#laboratory/browser/use-remove-shell.ts';
import { Button } from '#laboratory/components/button.tsx';
import { DialogFrame } from '#laboratory/components/dialog-frame.tsx';
import { NoticePage } from '#laboratory/components/notice-page.tsx';
import { SaveImageButtons } from '#laboratory/image-export/save-image-buttons.tsx';
import { parseAssignmentLink } from '../../assignments/assignment-file';
import { CHAPTERS } from '../../content/lessons/chapters';
import { getProblemKind } from '../../problems/kinds';
import { parseAddressFields } from '../../problems/kinds/parse-address';
import { answerKey } from '../../problems/marking';
import { check, type Figure, type Problem, type ProblemKind } from '../../problems/problem';
import { addressFields, type ProblemSource, problemFrom } from '../../problems/problem-address';
import { findEnrolment } from '../state/enrolments';
import { COURSE_ROUTE, problemRoute } from '../state/routes';
import { markProblemSolved, solvedCount } from '../state/solved-problems';
import { AssignedProblemPage } from './assigned-problem-page';
import { ProblemDialog } from './problem-dialog';
import { StaticFigure } from './problem-figure';
import { ProblemSheet } from './problem-sheet';
import type { OwnedProblem } from './problem-work';
import { useDraftAnswers } from './use-draft-answers';
import { Worksheet } from './worksheet';

const ChapterLinks = lazyComponent(async () => (await import('../items/chapter-links')).ChapterLinks);

interface Practice {
  readonly kind: ProblemKind;
  readonly problem: Problem;
  readonly source: ProblemSource;
  readonly isPrint: boolean;
}

function parseProblemRoute(hash: string): Practice | OwnedProblem | { readonly error: string } {
  const fields = new URLSearchParams(hash.slice(1));
  try {
    const assignmentId = fields.get('part-of');
    if (assignmentId !== null) return findAssigned(assignmentId, fields.get('item'));
    const { kind, source } = parseAddressFields(fields);
    return { kind, source, problem: problemFrom(kind, source), isPrint: fields.has('print') };
  } catch (thrown) {
    return { error: thrownMessage(thrown) };
  }
}

function findAssigned(id: string, name: string | null): OwnedProblem {
  const enrolment = findEnrolment(id);
  check(enrolment !== undefined, 'You have not started this assignment in this browser. Open your teacher’s link');
  const assignment = parseAssignmentLink(enrolment.link);
  const item = assignment.items.find((each) => each.kind === 'problem' && each.name === name);
  check(item?.kind === 'problem', 'The assignment has no such problem');
  return { assignment, item, studentId: enrolment.student.id, owner: enrolment.owner };
}

export function ProblemPage({ hash }: { readonly hash: string }) {
  useRemovePlaceholder();
  const [opened] = useState(() => parseProblemRoute(hash));
  if ('error' in opened)
    return (
      <NoticePage
        title="This problem cannot be opened"
        actions={<Button onClick={() => navigate(COURSE_ROUTE)}>Course</Button>}
      >
        <p role="alert">{opened.error}</p>
      </NoticePage>
    );
  if ('item' in opened) return <AssignedProblemPage assigned={opened} />;
  return opened.isPrint ? <WorksheetPage {...opened} /> : <PracticePage {...opened} hash={hash} />;
}

const openProblem = (kind: ProblemKind, source: ProblemSource): void =>
  navigate(problemRoute(kind.name, addressFields(kind, source)));

function WorksheetPage({ kind, source }: Practice) {
  const varies = source.numbers === undefined;
  const variantOf = (number: number) => {
    const seed = source.seed + number - 1;
    const problem = problemFrom(kind, { ...source, seed });
    return { seed: varies ? seed : undefined, problems: [{ name: kind.name, problem }] };
  };

  return (
    <Worksheet
      title={kind.title}
      varies={varies}
      variantOf={variantOf}
      origin="problem"
      onBack={() => openProblem(kind, source)}
    />
  );
}

const LINK_CLASS = 'rounded-sm text-accent hover:underline';

const linkButton = (text: string, onClick: () => void) => (
  <button type="button" className={LINK_CLASS} onClick={onClick}>
    {text}
  </button>
);

function PracticePage({ kind, problem, source, hash }: Practice & { readonly hash: string }) {
  const [draft, setDraft] = useDraftAnswers(hash);
  const [edited, setEdited] = useState<ProblemSource>();
  const [isSavingFigure, setSavingFigure] = useState(false);
  const { seed, numbers: texts } = source;
  const solved = solvedCount(kind.name);
  const chapter = CHAPTERS.find(({ name }) => name === kind.chapter)?.number;

  // Wording that was written for a teacher's numbers may not fit generated ones.
  const renew = (): void =>
    openProblem(getProblemKind(kind.name), {
      ...source,
      seed: seed + 1,
      numbers: undefined,
      wording: texts === undefined ? source.wording : undefined,
    });

  return (
    <>
      <ProblemSheet
        kind={kind}
        problem={problem}
        origin={{ label: `Chapter ${chapter} practice`, hash: COURSE_ROUTE }}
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
            <Button onClick={renew}>New numbers</Button>
            <ChapterLinks kind="Problem" name={kind.name} />
          </>
        }
      >
        {kind.fields.length > 0 &&
          linkButton('Use my own numbers', () => setEdited({ ...source, numbers: texts ?? kind.textsOf(seed) }))}
        {linkButton('Edit parts and wording', () => setEdited(source))}
        {linkButton('Save the figure', () => setSavingFigure(true))}
        <a href={problemRoute(kind.name, { ...addressFields(kind, source), print: '1' })} className={LINK_CLASS}>
          Print a worksheet
        </a>
        {Object.entries(kind.examples).map(([title, example]) => (
          <a key={title} href={problemRoute(kind.name, example)} className={LINK_CLASS}>
            {title}
          </a>
        ))}
        {texts !== undefined &&
          !draft.isChecked &&
          linkButton('Show the answer', () => setDraft({ typed: answerKey(problem), isChecked: true }))}
      </ProblemSheet>
      {edited !== undefined && (
        <ProblemDialog
          kind={kind}
          initial={edited}
          action="Open problem"
          onSubmit={(changed) => openProblem(kind, changed)}
          onClose={() => setEdited(undefined)}
        />
      )}
      {isSavingFigure && (
        <FigureDialog figure={problem.figure} name={kind.title.toLowerCase()} onClose={() => setSavingFigure(false)} />
      )}
    </>
  );
}

interface FigureDialogProps {
  readonly figure: Figure;
  readonly name: string;
  readonly onClose: () => void;
}

/** Saves a problem's figure as an image, for slides and exams. */
function FigureDialog({ figure, name, onClose }: FigureDialogProps) {
  return (
    <DialogFrame
      wide
      readOnly
      title="Save the figure"
      onClose={onClose}
      footer={<SaveImageButtons diagram="figure" name={name} />}
    >
      <div data-diagram="figure" className={`mx-auto ${figure.kind === 'ring' ? 'max-w-lg' : ''}`}>
        <StaticFigure figure={figure} />
      </div>
    </DialogFrame>
  );
}
