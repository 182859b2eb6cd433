// Asks for the student's name and downloads the result file of an exercise or a coding exercise.
import type { FormEvent, ReactNode } from 'react';
import { saveJson } from '../../browser/download';
import { Button } from '../../components/button';
import { Input } from '../../components/fields';
import { toFileName } from '../../format/file-name';
import { useExercise } from '../../state/exercise-state';

interface HandInFormProps {
  /** The exercise's name. */
  readonly name: string;
  readonly textOf: (student: string) => string;
  readonly note?: string;
  readonly children?: ReactNode;
}

export function HandInForm({ name, textOf, note, children }: HandInFormProps) {
  const student = useExercise((state) => state.student);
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
        onChange={(typed) => useExercise.setState({ student: typed })}
        className="h-8 min-w-32 flex-1"
      />
      <Button type="submit">Save result</Button>
      {children}
    </form>
  );
}
