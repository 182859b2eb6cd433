// Hands in a solved exercise or coding exercise: asks for the student's name, downloads the result file, and leads
// back to the course.

import type { FormEvent } from 'react';
import { create } from 'zustand';
import { pathAfterExercise } from '../../../../course/content/lessons/exercise-path';
import type { StudentWork } from '../../../../course/grading/attempt';
import type { Grade } from '../../../../course/grading/grading';
import { resultFileText } from '../../../../course/grading/result-file';
import { saveJson } from '../../../browser/download';
import { Button } from '../../../components/button';
import { Input } from '../../../components/fields';
import { toFileName } from '../../../format/file-name';
import { useShows } from '../../../session/use-screen';
import { assignmentRoute, chapterRoute } from '../../../state/routes';
import { exerciseLinks } from '../lessons/exercise-links';

/** Untrusted text, kept until the page closes. */
const useStudentName = create<string>()(() => '');

interface HandInFormProps {
  /** The exercise's name. */
  readonly name: string;
  readonly textOf: (student: string) => string;
  readonly note?: string;
}

export function HandInForm({ name, textOf, note }: HandInFormProps) {
  const hasLinks = useShows('course-links');
  const student = useStudentName();
  const save = (event: FormEvent): void => {
    event.preventDefault();
    saveJson(textOf(student), `${toFileName(`${name} ${student}`, name)}.json`);
  };
  return (
    <form aria-label="Hand in" onSubmit={save} className="flex flex-wrap items-center gap-2">
      {note !== undefined && <p className="basis-full text-ink-2">{note}</p>}
      <Input
        aria-label="Your name"
        placeholder="Your name"
        required
        pattern=".*\S.*"
        title="Identifies your result to your teacher"
        value={student}
        maxLength={200}
        onChange={(typed) => useStudentName.setState(typed)}
        className="h-8 min-w-32 flex-1"
      />
      <Button type="submit">Save result</Button>
      {hasLinks && <PathLinks name={name} />}
    </form>
  );
}

const LINK_CLASS = 'rounded-sm py-1 underline underline-offset-2';

/** A teacher's own exercise belongs to no chapter, and has no links. */
function PathLinks({ name }: { readonly name: string }) {
  const path = pathAfterExercise(name);
  if (path === undefined) return null;
  const [exercise] = exerciseLinks(path.exercises);
  return (
    <p className="flex basis-full flex-col items-start">
      <a href={chapterRoute(path.chapter.number)} className={`${LINK_CLASS} font-semibold text-accent`}>
        Continue with chapter {path.chapter.number}
      </a>
      {exercise !== undefined && (
        <a href={exercise.href} className={`${LINK_CLASS} text-ink-2 hover:text-ink`}>
          Next exercise of this chapter: {exercise.title}
        </a>
      )}
    </p>
  );
}

export function HandInOrReturnLink({ work, grade }: { readonly work: StudentWork; readonly grade: Grade }) {
  const { name } = work.task.exercise;
  if (work.task.assignment !== undefined)
    return (
      <a
        href={assignmentRoute(work.task.assignment)}
        className="inline-block rounded-sm py-1 font-medium underline underline-offset-2"
      >
        Back to the assignment
      </a>
    );
  return <HandInForm name={name} textOf={(student) => resultFileText(student, work, grade)} />;
}
