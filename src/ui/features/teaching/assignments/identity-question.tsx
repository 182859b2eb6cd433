// Asks whether a new student id corrects the present one, or is another person's.
import type { Student } from '../../../../course/assignments/submission';
import { ArrivalHeading } from '../../../components/arrival-heading';
import { Button } from '../../../components/button';
import { HEADING_CLASS, PANEL_CLASS } from './page-frame';

interface IdentityQuestionProps {
  readonly former: Student;
  readonly next: Student;
  readonly onAnswer: (isCorrection: boolean) => void;
  readonly onCancel: () => void;
}

export function IdentityQuestion({ former, next, onAnswer, onCancel }: IdentityQuestionProps) {
  return (
    <section aria-label="Change of student" className={PANEL_CLASS}>
      <ArrivalHeading as="h2" label="Question" className={HEADING_CLASS}>
        The work here belongs to {former.name} ({former.id}). Is {next.name} ({next.id}) another person?
      </ArrivalHeading>
      <div className="grid items-center gap-x-3 gap-y-2 sm:grid-cols-[auto_minmax(0,1fr)]">
        <Button look="primary" aria-describedby="another-person" onClick={() => onAnswer(false)}>
          Switch to another person
        </Button>
        <p id="another-person" className="text-ink-2">
          You get only your own work. The work of {former.name} is kept, and returns with the id {former.id}.
        </p>
        <Button aria-describedby="corrected-id" onClick={() => onAnswer(true)}>
          Correct my id
        </Button>
        <p id="corrected-id" className="text-ink-2">
          Your work and used tries carry over to {next.id}, and your teacher sees the former id. Exercises on a cluster
          depend on the id, so you must solve those again.
        </p>
      </div>
      <Button look="link" onClick={onCancel}>
        Cancel
      </Button>
    </section>
  );
}
