// Hands in a solved exercise or coding exercise: asks for the student's name, downloads the result file, and leads
// back to the course.

import type { FormEvent } from 'react';
import { create } from 'zustand';
import { saveJson } from '#laboratory/browser/download.ts';
import { lazyComponent } from '#laboratory/browser/lazy-component.ts';
import { Button } from '#laboratory/components/button.tsx';
import { Input } from '#laboratory/components/fields.tsx';
import { toFileName } from '#laboratory/format/file-name.ts';
import { useShows } from '#laboratory/screen/use-screen.ts';
import type { StudentWork } from '../../grading/attempt';
import type { Grade } from '../../grading/grading';
import { resultFileText } from '../../grading/result-file';
import { SaveFailure } from '../items/save-failure';
import { assignmentRoute } from '../state/routes';

const ChapterLinks = lazyComponent(async () => (await import('../items/chapter-links')).ChapterLinks);

/** Untrusted text, kept until the page closes. */
const useStudentName = create<string>()(() => '');

interface HandInFormProps {
  readonly kind: 'Exercise' | 'Coding';
  /** The exercise's name. */
  readonly name: string;
  readonly textOf: (student: string) => string;
  readonly note?: string;
}

export function HandInForm({ kind, name, textOf, note }: HandInFormProps) {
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
      {hasLinks && <ChapterLinks kind={kind} name={name} />}
    </form>
  );
}

export function HandInOrReturnLink({ work, grade }: { readonly work: StudentWork; readonly grade: Grade }) {
  const { name } = work.task.exercise;
  if (work.task.assignment !== undefined)
    return (
      <>
        <SaveFailure />
        <a
          href={assignmentRoute(work.task.assignment)}
          className="inline-block rounded-sm py-1 font-medium underline underline-offset-2"
        >
          Back to the assignment
        </a>
      </>
    );
  return (
    <>
      <SaveFailure advice="Save your result" />
      <HandInForm kind="Exercise" name={name} textOf={(student) => resultFileText(student, work, grade)} />
    </>
  );
}
