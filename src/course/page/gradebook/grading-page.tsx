// The teacher's page for grading a Canvas or Moodle download.

import { getDroppedItems } from '#laboratory/browser/dropped-items.ts';
import { showError } from '#laboratory/browser/toast.ts';
import { Alert } from '#laboratory/components/alert.tsx';
import { Button } from '#laboratory/components/button.tsx';
import { EncodingField } from '#laboratory/components/encoding-field.tsx';
import { Checkbox, FileButton } from '#laboratory/components/fields.tsx';
import { anonymousGradebook, gradebookToShow, mayBeAnonymousGroups } from '../../gradebook/anonymity';
import { decimalMarkOf, WHICH_SHEET } from '../../gradebook/fill-sheet';
import type { Sheet } from '../../gradebook/sheet';
import { PANEL_CLASS, PageFrame } from '../assignments/page-frame';
import { ClassResults } from './class-results';
import { GradeSheetPanel } from './grade-sheet-panel';
import {
  changeGradingInputs,
  chooseAssignment,
  chooseGradeSheet,
  loadDroppedGradingFiles,
  loadGradeSheet,
  useGrading,
} from './grading-state';

export function GradingPage() {
  const { assignment, uploads, sheet, encodedSheet, allSeeds, progress, gradebook, error, showsNames } = useGrading();
  const hidesNames = gradebook !== undefined && sheet === undefined && !showsNames && mayBeAnonymousGroups(gradebook);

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
          <p>{sheet?.name ?? encodedSheet?.file.name ?? `Optional. ${WHICH_SHEET.Moodle} ${WHICH_SHEET.Canvas}`}</p>
        </div>
        {encodedSheet?.error !== undefined && (
          <p role="alert" className="text-bad">
            {encodedSheet.error} You can also choose its encoding here.
          </p>
        )}
        {encodedSheet !== undefined && (
          <EncodingField
            value={encodedSheet.encoding ?? ''}
            onChange={(encoding) => void loadGradeSheet(encodedSheet.file, encoding).catch(showError)}
            className="block"
          />
        )}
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
      {hidesNames && (
        <section aria-label="Hidden names" className={PANEL_CLASS}>
          <p>
            The names are hidden, because this may be a download of groups that you mark anonymously. Only Moodle’s
            grading worksheet shows that, so choose it as the grade sheet.
          </p>
          <Button onClick={() => useGrading.setState({ showsNames: true })}>Show names</Button>
        </section>
      )}
      {gradebook !== undefined && (
        <ClassResults
          gradebook={hidesNames ? anonymousGradebook(gradebook) : gradebookToShow(gradebook, sheet?.content)}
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
