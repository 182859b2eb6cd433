// The teacher's page for grading a Canvas or Moodle download.

import { useState } from 'react';
import { thrownMessage } from '../../../../base/lab-error';
import { gradebookToShow } from '../../../../interop/gradebook/anonymity';
import {
  decimalMarkOf,
  type FilledSheet,
  fillSheet,
  findGradeColumn,
  parseMaximum,
  statesMaximum,
  WHICH_SHEET,
} from '../../../../interop/gradebook/fill-sheet';
import type { Gradebook } from '../../../../interop/gradebook/gradebook';
import type { Sheet } from '../../../../interop/gradebook/sheet';
import { saveTextFile } from '../../../browser/text-files';
import { showError } from '../../../browser/toast';
import { Alert } from '../../../components/alert';
import { Button } from '../../../components/button';
import { Checkbox, FileButton, Input, Select } from '../../../components/fields';
import { getDroppedItems } from '../../laboratory/file-import/dropped-items';
import { Field, HEADING_CLASS, PANEL_CLASS, PageFrame } from '../assignments/page-frame';
import { ClassResults } from './class-results';
import {
  changeGradingInputs,
  chooseAssignment,
  chooseGradeSheet,
  loadDroppedGradingFiles,
  useGrading,
} from './grading-state';

const MAXIMUM_NOTE =
  'This sheet does not state the assignment’s maximum grade. Enter the number from your course site; Moodle’s default is 100.';

export function GradingPage() {
  const { assignment, uploads, sheet, allSeeds, progress, gradebook, error } = useGrading();

  return (
    <PageFrame
      title="Grade submissions"
      onDrop={(data) => void loadDroppedGradingFiles(getDroppedItems(data)).catch(showError)}
    >
      <section className={PANEL_CLASS}>
        <p>Drop the files on this page or choose them. Grading runs in this browser, and nothing is uploaded.</p>
        <div className="grid items-center gap-x-3 gap-y-2 text-ink-2 sm:grid-cols-[auto_minmax(0,1fr)]">
          <FileButton label="Choose assignment file" onFiles={chooseAssignment} />
          <p>{assignment?.title ?? 'The file that you saved when you built the assignment'}</p>
          <FileButton
            label="Choose submissions"
            multiple
            onFiles={(files) => changeGradingInputs({ uploads: files.map((file) => [file.name, file]) })}
          />
          <p>
            {uploads.length > 1
              ? `${uploads.length} files`
              : (uploads[0]?.[0] ?? 'The zip from Canvas or Moodle, or the students’ files')}
          </p>
          <FileButton label="Choose grade sheet" onFiles={chooseGradeSheet} />
          <p>{sheet?.name ?? `Optional. ${WHICH_SHEET.Moodle} ${WHICH_SHEET.Canvas}`}</p>
        </div>
        <Checkbox checked={allSeeds} onChange={(isOn) => changeGradingInputs({ allSeeds: isOn })}>
          Replay every seed of each solution instead of a sample (slower)
        </Checkbox>
      </section>
      {progress !== undefined && (
        <p className="flex items-center gap-3">
          {progress.total === 0 ? 'Reading submissions' : `Replayed ${progress.done} of ${progress.total} results`}
          <progress
            aria-label="Grading"
            max={progress.total || 1}
            value={progress.done}
            className="h-1.5 min-w-0 flex-1"
          />
          <Button onClick={() => changeGradingInputs({ uploads: [] })}>Cancel</Button>
        </p>
      )}
      <Alert text={error} className="whitespace-pre-line text-warn" />
      {gradebook !== undefined && sheet !== undefined && (
        <GradeSheetPanel key={sheet.content.text} {...sheet} gradebook={gradebook} />
      )}
      {gradebook !== undefined && (
        <ClassResults
          gradebook={gradebookToShow(gradebook, sheet?.content)}
          defaultDecimalMark={likelyDecimalMark(sheet?.content)}
        />
      )}
    </PageFrame>
  );
}

/** The teacher's spreadsheet probably expects decimal commas if their sheet or their browser uses them. */
function likelyDecimalMark(sheet: Sheet | undefined): string {
  const isCommaLocale = (0.5).toLocaleString().includes(',');
  return isCommaLocale || (sheet !== undefined && decimalMarkOf(sheet) === ',') ? ',' : '.';
}

interface SheetPanelProps {
  readonly name: string;
  readonly content: Sheet;
  readonly gradebook: Gradebook;
}

function tryFillSheet(
  sheet: Sheet,
  gradebook: Gradebook,
  chosen: string | undefined,
  maximum: number | undefined,
): FilledSheet & { readonly heading: string; readonly asksMaximum?: boolean } {
  try {
    const column = findGradeColumn(sheet, gradebook.assignment.title, chosen);
    const result = fillSheet(sheet, column, gradebook, maximum);
    const asksMaximum = result.filled > 0 && !statesMaximum(sheet, column);
    return { ...result, heading: sheet.headings[column] ?? '', asksMaximum };
  } catch (thrown) {
    return { text: '', filled: 0, notes: [thrownMessage(thrown)], heading: chosen ?? '' };
  }
}

/** Fills in the teacher's grade sheet and explains why any rows were left out. */
function GradeSheetPanel({ name, content, gradebook }: SheetPanelProps) {
  const [chosen, setChosen] = useState<string>();
  const [typedMaximum, setTypedMaximum] = useState('');
  const maximum = parseMaximum(typedMaximum);
  const { text, filled, notes, heading, asksMaximum } = tryFillSheet(content, gradebook, chosen, maximum);
  const lacksMaximum = asksMaximum === true && maximum === undefined;

  return (
    <section aria-label="Grade sheet" className={PANEL_CLASS}>
      <h2 className={HEADING_CLASS}>
        Grade sheet:{' '}
        {lacksMaximum ? 'enter the maximum grade' : `${filled} of ${content.students.length} rows filled in`}
      </h2>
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
      <ul className="max-h-48 overflow-auto text-warn empty:hidden">
        {(lacksMaximum ? [MAXIMUM_NOTE] : notes).map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
    </section>
  );
}
