// Fills in the teacher's grade sheet, and shows what they should check before they upload it.

import { useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { saveTextFile } from '#laboratory/browser/text-files.ts';
import { Button } from '#laboratory/components/button.tsx';
import { Input, Select } from '#laboratory/components/fields.tsx';
import { gradebookToShow } from '../../gradebook/anonymity';
import {
  DIFFERENCE_CAUSES,
  type FilledSheet,
  type FillOptions,
  fillSheet,
  findGradeColumn,
  type GradeDifference,
  parseMaximum,
  statesMaximum,
} from '../../gradebook/fill-sheet';
import { type Gradebook, studentLabel } from '../../gradebook/gradebook';
import type { Sheet } from '../../gradebook/sheet';
import { Field, HEADING_CLASS, PANEL_CLASS } from '../assignments/page-frame';
import { useGrading } from './grading-state';

const MAXIMUM_NOTE =
  'This sheet does not state the assignment’s maximum grade. Enter the number from your course site; Moodle’s default is 100.';

interface SheetPanelProps {
  readonly name: string;
  readonly content: Sheet;
  readonly gradebook: Gradebook;
}

function tryFillSheet(
  sheet: Sheet,
  gradebook: Gradebook,
  chosen: string | undefined,
  options: FillOptions,
): FilledSheet & { readonly heading: string; readonly asksMaximum?: boolean } {
  try {
    const column = findGradeColumn(sheet, gradebook.assignment.title, chosen);
    const result = fillSheet(sheet, column, gradebook, options);
    const asksMaximum = result.filled + result.unchanged > 0 && !statesMaximum(sheet, column);
    return { ...result, heading: sheet.headings[column] ?? '', asksMaximum };
  } catch (thrown) {
    return {
      text: '',
      filled: 0,
      unchanged: 0,
      differences: [],
      notes: [thrownMessage(thrown)],
      heading: chosen ?? '',
    };
  }
}

export function GradeSheetPanel({ name, content, gradebook }: SheetPanelProps) {
  const [chosen, setChosen] = useState<string>();
  const [typedMaximum, setTypedMaximum] = useState('');
  const maximum = parseMaximum(typedMaximum);
  const choices = useGrading((state) => state.choices);
  const options: FillOptions = { maximum, keepsGrade: (row, cause) => choices.get(row) ?? cause !== 'outdated' };
  const { text, filled, unchanged, differences, notes, heading, asksMaximum } = tryFillSheet(
    content,
    gradebook,
    chosen,
    options,
  );
  const flagged = gradebookToShow(gradebook, content).students.filter(({ flags }) => flags.length > 0);

  const lacksMaximum = asksMaximum === true && maximum === undefined;
  let status = `${filled} of ${content.students.length} rows filled in`;
  if (unchanged > 0) status = filled === 0 ? 'nothing to change' : `${status}, ${unchanged} unchanged`;
  if (filled === 0 && differences.some(({ cause }) => cause !== 'adjusted')) status = 'choose the grades to replace';
  if (lacksMaximum) status = 'enter the maximum grade';

  return (
    <section aria-label="Grade sheet" className={PANEL_CLASS}>
      <h2 className={HEADING_CLASS}>Grade sheet: {status}</h2>
      <div className="flex flex-wrap items-end gap-3">
        <Field label="Grade column">
          <Select value={heading} options={[...new Set(content.headings)].filter(Boolean)} onChange={setChosen}>
            <option value="" disabled />
          </Select>
        </Field>
        {asksMaximum && (
          <Field label="Maximum grade">
            <Input inputMode="decimal" value={typedMaximum} onChange={setTypedMaximum} />
          </Field>
        )}
        <Button
          look="primary"
          disabled={filled === 0 || lacksMaximum}
          onClick={() => saveTextFile(text, `${name.replace(/\.csv$/i, '')}-graded`, 'csv')}
        >
          Save filled-in sheet
        </Button>
      </div>
      {flagged.length > 0 && (
        <div>
          <h3 className="font-medium">Check these flags before you upload. They do not change the points.</h3>
          <ul aria-label="Flags" className="space-y-1 text-warn">
            {flagged.map((student) => (
              <li key={student.file}>
                <bdi className="font-medium">{studentLabel(student)}</bdi>: {student.flags.join(' ')}
              </li>
            ))}
          </ul>
        </div>
      )}
      {!lacksMaximum && differences.length > 0 && <GradeChoices differences={differences} />}
      <ul className="max-h-48 overflow-auto text-warn empty:hidden">
        {(lacksMaximum ? [MAXIMUM_NOTE] : notes).map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
    </section>
  );
}

/** Lists each of the sheet's grades beside the computed one. At first, only Ringside's own are replaced. */
function GradeChoices({ differences }: { readonly differences: readonly GradeDifference[] }) {
  const replaceWhere = (replaces: (difference: GradeDifference) => boolean): void =>
    useGrading.setState({ choices: new Map(differences.map((each) => [each.row, !replaces(each)])) });

  const option = (difference: GradeDifference, isKept: boolean, label: string) => (
    <label className="flex min-h-8 min-w-36 items-center gap-1.5 tabular-nums">
      <input
        type="radio"
        className="accent-accent"
        name={`grade-${difference.row.cells[0]?.start}`}
        checked={difference.isKept === isKept}
        onChange={() => replaceWhere((each) => (each === difference ? !isKept : !each.isKept))}
      />
      {label}
    </label>
  );

  return (
    <div>
      <div className="flex flex-wrap items-center gap-x-4 pb-1">
        <h3 className="mr-auto font-medium">Choose between the sheet’s grade and the computed one</h3>
        {differences.length > 1 && (
          <>
            <Button look="link" onClick={() => replaceWhere(() => false)}>
              Keep all
            </Button>
            <Button look="link" onClick={() => replaceWhere(() => true)}>
              Replace all
            </Button>
          </>
        )}
      </div>
      {differences.map((difference) => (
        <fieldset
          key={difference.row.cells[0]?.start}
          aria-label={difference.row.label}
          className="flex min-w-0 flex-wrap items-center gap-x-3 border-t border-line py-1.5 last:border-b"
        >
          <p className="min-w-56 flex-1">
            <bdi>{difference.row.label}</bdi>
            <span className="block text-xs text-ink-2">{DIFFERENCE_CAUSES[difference.cause]}</span>
          </p>
          {option(difference, true, `Keep ${difference.inSheet}`)}
          {option(difference, false, `Replace with ${difference.computed}`)}
        </fieldset>
      ))}
    </div>
  );
}
