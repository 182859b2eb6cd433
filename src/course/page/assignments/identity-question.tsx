// Asks whether the student who signs in is the same person as one who already has work in this browser.
import { Fragment, useId } from 'react';
import { ArrivalHeading } from '#laboratory/components/arrival-heading.tsx';
import { Button } from '#laboratory/components/button.tsx';
import { isSameId, studentText } from '../../assignments/student-id';
import type { Student } from '../../assignments/submission';
import type { Question } from './identity';
import { HEADING_CLASS, PANEL_CLASS } from './page-frame';

interface IdentityQuestionProps {
  readonly question: Question;
  readonly next: Student;
  readonly onAnswer: (isSamePerson: boolean) => void;
  readonly onCancel: () => void;
}

interface Wording {
  readonly heading: string;
  readonly choices: readonly { readonly label: string; readonly effect: string; readonly isSamePerson: boolean }[];
}

const WORDINGS: Readonly<Record<Question['about'], (other: Student, next: Student) => Wording>> = {
  id: (other, next) => ({
    heading: `The work here belongs to ${studentText(other)}. Is ${studentText(next)} another person?`,
    choices: [
      {
        label: 'Switch to another person',
        effect: `You get only your own work. The work of ${other.name} is kept, and returns with the id ${other.id}.`,
        isSamePerson: false,
      },
      {
        label: 'Correct my id',
        effect: `Your work and used tries carry over to ${next.id}, and your teacher sees the former id. Exercises on a cluster depend on the id, so you must solve those again.`,
        isSamePerson: true,
      },
    ],
  }),
  name: (other, next) => ({
    heading: `The id ${next.id} has ${isSameId(other.name, next.name) ? 'other work' : 'work'} under the name ${other.name}. Are you the same person?`,
    choices: [
      {
        label: 'Yes, open that work',
        effect: `You continue that work under the name ${next.name}.`,
        isSamePerson: true,
      },
      {
        label: 'No, keep it apart',
        effect: `You get none of it, and it stays intact for ${other.name}. Check your id, because two students cannot share one.`,
        isSamePerson: false,
      },
    ],
  }),
};

export function IdentityQuestion({ question, next, onAnswer, onCancel }: IdentityQuestionProps) {
  const id = useId();
  const { heading, choices } = WORDINGS[question.about](question.other.student, next);

  return (
    <section aria-label="Change of student" className={PANEL_CLASS}>
      <ArrivalHeading as="h2" label="Question" className={HEADING_CLASS}>
        {heading}
      </ArrivalHeading>
      <div className="grid items-center gap-x-3 gap-y-2 sm:grid-cols-[auto_minmax(0,1fr)]">
        {choices.map(({ label, effect, isSamePerson }, i) => (
          <Fragment key={label}>
            <Button
              look={question.about === 'id' && !isSamePerson ? 'primary' : 'plain'}
              aria-describedby={`${id}-${i}`}
              // The second click of a double click would answer the question that takes this one's place.
              onClick={({ detail }) => detail <= 1 && onAnswer(isSamePerson)}
            >
              {label}
            </Button>
            <p id={`${id}-${i}`} className="text-ink-2">
              {effect}
            </p>
          </Fragment>
        ))}
      </div>
      <Button look="link" onClick={onCancel}>
        Cancel
      </Button>
    </section>
  );
}
