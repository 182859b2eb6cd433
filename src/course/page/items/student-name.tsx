// Names the student who earns the points of the page.
import { useEffect } from 'react';
import { studentText } from '../../assignments/student-id';
import type { Enrolment } from '../state/enrolments';
import { claimEntry } from '../state/history-student';

interface StudentNameProps {
  readonly enrolment: Enrolment | undefined;
  readonly className?: string;
}

/** REQUIRES: a new `key` for each item, because its history entry is claimed when this mounts. */
export function StudentName({ enrolment, className = '' }: StudentNameProps) {
  // biome-ignore lint/correctness/useExhaustiveDependencies: other changes of the enrolment do not matter
  useEffect(() => enrolment && claimEntry(enrolment), [enrolment?.owner]);
  if (enrolment === undefined) return null;

  const text = studentText(enrolment.student);
  return (
    <p data-student="" title={text} className={`min-w-0 truncate text-ink-2 ${className}`}>
      <span className="max-sm:sr-only">Signed in as </span>
      <bdi translate="no">{text}</bdi>
    </p>
  );
}
