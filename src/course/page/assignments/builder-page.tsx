// The teacher's page for building an assignment.

import { X } from 'lucide-react';
import { useState } from 'react';
import { tryParseJson } from '#base/text/json-text.ts';
import { Announced } from '#laboratory/announcer/announced.tsx';
import { pageUrl } from '#laboratory/browser/address.ts';
import { scrollIntoViewRef } from '#laboratory/browser/reveal.ts';
import { openTextFile, saveTextFile } from '#laboratory/browser/text-files.ts';
import { Button } from '#laboratory/components/button.tsx';
import { Checkbox, FileButton, Input, Select } from '#laboratory/components/fields.tsx';
import { FrameNotice } from '#laboratory/components/frame-notice.tsx';
import { IconButton } from '#laboratory/components/icon-button.tsx';
import { LinkField } from '#laboratory/sharing/link-field.tsx';
import { localhostWarning } from '#laboratory/sharing/run-names-and-links.ts';
import { randomId } from '#laboratory/state/work-document.ts';
import { allowedTries, problemOfRound, withholdsAnswers } from '../../assignments/assigned-problem';
import {
  type Assignment,
  CATALOGUE,
  currentItemKey,
  emptyAssignment,
  type Item,
  itemKey,
  type LessonItem,
  MAX_TRIES,
  type ProblemItem,
  sumPoints,
} from '../../assignments/assignment';
import { assignmentLink, assignmentText, parseAssignment } from '../../assignments/assignment-file';
import { itemTitle, kindOf } from '../../assignments/item-kinds';
import { hasTasks } from '../../assignments/lesson-grade';
import { getExercise } from '../../content/exercises';
import { canBeClickedThrough } from '../../design/design-task';
import { settingsOf } from '../../grading/task';
import { parseLesson } from '../../lessons/lesson';
import { getProblemVersion, PROBLEM_KINDS } from '../../problems/kinds';
import type { ProblemKind } from '../../problems/problem';
import type { ProblemSource } from '../../problems/problem-address';
import { DesignTaskDialog } from '../design-tasks/design-task-dialog';
import { ProblemDialog } from '../problems/problem-dialog';
import { Worksheet } from '../problems/worksheet';
import { clearTaskSource, useTaskSource } from '../state/design-task-source';
import { GRADING_ROUTE } from '../state/routes';
import { CustomExerciseDialog } from './custom-exercise-dialog';
import { addItem, changeDraft, replaceDraft, storedDraft, useDraft } from './draft';
import { Field, HEADING_CLASS, LINK_CLASS, PANEL_CLASS, PageFrame } from './page-frame';
import { useVerification } from './use-verification';

const HINT_POLICIES = { all: 'All tips', 'all-but-last': 'All but the last tip', none: 'No tips' };

const openAssignmentFile = (files: Iterable<File>): void =>
  void openTextFile(files, (text) => replaceDraft(parseAssignment(text)));

const newLessonItem = (item: LessonItem): LessonItem => (hasTasks(item) ? { ...item, requireTasks: true } : item);

/** Replaces an earlier version of the same lesson. */
function addLessonFile(text: string): void {
  const { name, title } = parseLesson(text).lesson;
  const { items } = useDraft.getState();
  const earlier = items.find((item) => item.kind === 'own-lesson' && item.name === name);
  const lesson = { ...(tryParseJson(text) as object), name, title };
  const item: Item =
    earlier?.kind === 'own-lesson'
      ? { ...earlier, lesson }
      : newLessonItem({ kind: 'own-lesson', name, points: 1, lesson });
  changeDraft({ items: earlier === undefined ? [...items, item] : items.with(items.indexOf(earlier), item) });
}

export const loadBuilderPage = () => storedDraft.load().then(() => BuilderPage);

function BuilderPage() {
  const draft = useDraft();
  const { title, hints, items } = draft;
  const [isWriting, setWriting] = useState(false);
  const [isDesigning, setDesigning] = useState(false);
  const taskSource = useTaskSource();
  const [isPrinting, setPrinting] = useState(false);
  const hasProblems = items.some(({ kind }) => kind === 'problem');

  const closeDesignTask = () => {
    setDesigning(false);
    clearTaskSource();
  };

  if (isPrinting) return <AssignmentWorksheet assignment={draft} onBack={() => setPrinting(false)} />;

  return (
    <PageFrame title="Build an assignment" onDrop={({ files }) => openAssignmentFile(files)}>
      <FrameNotice advice="To take your draft along, save it as a file and open that in the tab." />
      <div className="flex flex-wrap gap-2">
        <Button onClick={() => replaceDraft(emptyAssignment(randomId()))}>Start a new assignment</Button>
        <FileButton label="Open an assignment file" onFiles={openAssignmentFile} />
      </div>
      <section className={PANEL_CLASS}>
        <div className="flex flex-wrap gap-3">
          <Field label="Title, as in your gradebook">
            <Input maxLength={120} value={title} onChange={(typed) => changeDraft({ title: typed })} />
          </Field>
          <Field label="Tip policy">
            <Select
              value={hints}
              options={Object.entries(HINT_POLICIES)}
              onChange={(policy) => changeDraft({ hints: policy as Assignment['hints'] })}
            />
          </Field>
        </div>
        <div>
          <ItemPicker kind="exercise" label="Exercises" />
          <ProblemPicker />
          <ItemPicker kind="code" label="Coding exercises" />
          <ItemPicker kind="lesson" label="Lessons" />
        </div>
        <h2 className={HEADING_CLASS}>Contents · total points: {sumPoints(items)}</h2>
        <ol className="divide-y divide-line border-y border-line empty:hidden">
          {items.map((item) => (
            <ItemRow
              key={itemKey(item)}
              item={item}
              onChange={(next) =>
                changeDraft({ items: items.flatMap((each) => (each === item ? (next ?? []) : each)) })
              }
            />
          ))}
        </ol>
        {hasProblems && (
          <p className="text-ink-2">
            The practice page can solve any problem, also one with your numbers or with withheld answers. Use problems
            for homework, and print them for an exam.
          </p>
        )}
        <div className="flex flex-wrap gap-2">
          <Button onClick={() => setDesigning(true)}>Add a design task…</Button>
          <Button onClick={() => setWriting(true)}>Write your own exercise…</Button>
          <FileButton label="Add a lesson file" onFiles={(files) => void openTextFile(files, addLessonFile)} />
          {hasProblems && <Button onClick={() => setPrinting(true)}>Print the problems…</Button>}
        </div>
      </section>
      <PublishPanel key={JSON.stringify(draft)} draft={draft} />
      {isWriting && <CustomExerciseDialog onClose={() => setWriting(false)} />}
      {(isDesigning || taskSource !== undefined) && (
        <DesignTaskDialog
          source={taskSource}
          onSave={(saved) =>
            addItem({
              kind: 'design',
              name: randomId(),
              points: 1,
              asksReason: canBeClickedThrough(saved.task) || undefined,
              ...saved,
            })
          }
          onClose={closeDesignTask}
        />
      )}
    </PageFrame>
  );
}

/** Checkboxes that add built-in lessons or exercises of one kind to the draft. */
function ItemPicker({ kind, label }: { readonly kind: keyof typeof CATALOGUE; readonly label: string }) {
  const { items } = useDraft();
  const keys = items.map(currentItemKey);
  const add = (name: string) =>
    addItem(kind === 'lesson' ? newLessonItem({ kind, name, points: 1 }) : { kind, name, points: 1 });
  return (
    <details>
      <summary className="cursor-pointer py-1 font-medium">{label}</summary>
      <div className="sm:columns-2">
        {CATALOGUE[kind].map((entry) => (
          <div key={entry.name} className="break-inside-avoid pb-1">
            <Checkbox
              className="gap-2 py-1"
              checked={keys.includes(itemKey({ kind, name: entry.name }))}
              onChange={(isOn) =>
                isOn
                  ? add(entry.name)
                  : changeDraft({ items: items.filter((item) => item.kind !== kind || item.name !== entry.name) })
              }
            >
              {entry.title}
            </Checkbox>
            <p className="pl-5 text-xs text-ink-2">{entry.goal ?? entry.line ?? entry.about}</p>
          </div>
        ))}
      </div>
    </details>
  );
}

interface ItemRowProps {
  readonly item: Item;
  /** Called with undefined to remove the item. */
  readonly onChange: (item: Item | undefined) => void;
}

const numberField = (label: string, value: number, onChange: (value: number) => void) => (
  <label key={label} className="flex items-center gap-1.5">
    {label}
    <Input
      type="number"
      min={0}
      step="any"
      value={value}
      onChange={(typed) => onChange(Number(typed))}
      className="h-8 max-w-16"
    />
  </label>
);

/** One item of the draft: its points and, for a built-in exercise, its quorum settings. */
function ItemRow({ item, onChange }: ItemRowProps) {
  const title = itemTitle(item);
  const [isEditing, setEditing] = useState(false);
  return (
    <li aria-label={title} className="flex flex-wrap items-center gap-x-3 gap-y-1.5 py-2">
      <p className="min-w-60 flex-1 font-medium">
        {title} <span className="block text-xs font-normal text-ink-2">{kindOf(item).note(item)}</span>
      </p>
      {item.kind === 'exercise' &&
        getExercise(item.name).choices === undefined &&
        (['n', 'r', 'w'] as const).map((name) =>
          numberField(
            name.toUpperCase(),
            Number(item.settings?.[name] ?? settingsOf(getExercise(item.name), 0)[name]),
            (value) => onChange({ ...item, settings: { ...item.settings, [name]: value } }),
          ),
        )}
      {(item.kind === 'lesson' || item.kind === 'own-lesson') && hasTasks(item) && (
        <Checkbox
          checked={item.requireTasks === true}
          onChange={(isOn) => onChange({ ...item, requireTasks: isOn || undefined })}
        >
          No points if a task is skipped
        </Checkbox>
      )}
      {item.kind === 'design' && (
        <>
          <Checkbox
            checked={item.asksReason === true}
            onChange={(isOn) => onChange({ ...item, asksReason: isOn || undefined })}
          >
            Ask for a written reason
          </Checkbox>
          <Button onClick={() => setEditing(true)}>Check or edit…</Button>
          {isEditing && (
            <DesignTaskDialog
              task={item.task}
              onSave={(saved) => onChange({ ...item, ...saved })}
              onClose={() => setEditing(false)}
            />
          )}
        </>
      )}
      {numberField('Points', item.points, (points) => onChange({ ...item, points }))}
      <IconButton icon={X} label="Remove" onClick={() => onChange(undefined)} />
      {item.kind === 'problem' && <ProblemSettings item={item} onChange={onChange} />}
    </li>
  );
}

/** Verifies the draft, then offers the students' link and the teacher's file. */
function PublishPanel({ draft }: { readonly draft: Assignment }) {
  const { isBusy, error, verify } = useVerification();
  const [link, setLink] = useState<string>();
  const isIncomplete = draft.title.trim() === '' || draft.items.length === 0;
  if (link === undefined)
    return (
      <section className="space-y-2">
        <Button
          look="primary"
          disabled={isBusy || isIncomplete}
          onClick={() => void verify(draft, (assignment) => setLink(assignmentLink(assignment)))}
        >
          {isBusy ? 'Replaying solutions…' : 'Create link and file'}
        </Button>
        {isIncomplete && <p className="text-ink-2">Enter a title and add at least one lesson, exercise or task.</p>}
        <p role="alert" className="text-warn">
          {error !== '' && <span ref={scrollIntoViewRef}>{error}</span>}
        </p>
      </section>
    );
  return (
    <section ref={scrollIntoViewRef} className={PANEL_CLASS}>
      <Announced kind="routine">
        Give students the link. Keep the file private: it has your recorded solutions, and you need it to{' '}
        <a href={GRADING_ROUTE} className={LINK_CLASS}>
          grade submissions
        </a>
        .
      </Announced>
      <LinkField address={pageUrl(`#${link}`)} title={draft.title} note={localhostWarning()} />
      <Button onClick={() => saveTextFile(assignmentText(draft), `${draft.title} assignment`, 'json')}>
        Save assignment file
      </Button>
    </section>
  );
}

interface AssignmentWorksheetProps {
  readonly assignment: Assignment;
  readonly onBack: () => void;
}

/** An assignment's problems on paper. Variant 3 has the numbers of the first try of the student id “variant 3”. */
function AssignmentWorksheet({ assignment, onBack }: AssignmentWorksheetProps) {
  const items = assignment.items.filter((item) => item.kind === 'problem');
  const variantOf = (number: number) => ({
    problems: items.map((item) => ({
      name: item.name,
      points: item.points,
      problem: problemOfRound({ assignment, item, studentId: `variant ${number}` }, 0),
    })),
  });

  return (
    <Worksheet
      title={assignment.title.trim() || 'Problems'}
      varies={items.some(({ numbers }) => numbers === undefined)}
      variantOf={variantOf}
      origin="assignment"
      onBack={onBack}
    />
  );
}

function addProblem({ name: problem, version }: ProblemKind, fields: Omit<ProblemSource, 'seed'> = {}): void {
  const taken = useDraft.getState().items.flatMap(({ kind, name }) => (kind === 'problem' ? name : []));
  let name = problem;
  for (let number = 2; taken.includes(name); number++) name = `${problem}-${number}`;
  addItem({ kind: 'problem', name, points: 1, problem, version, ...fields });
}

function ProblemPicker() {
  const [edited, setEdited] = useState<ProblemKind>();
  return (
    <details>
      <summary className="cursor-pointer py-1 font-medium">Problems</summary>
      <ul>
        {PROBLEM_KINDS.map((kind) => (
          <li key={kind.name} className="flex flex-wrap items-center gap-x-3 py-1">
            <span className="w-56">{kind.title}</span>
            <Button size="small" aria-label={`Add ${kind.title}`} onClick={() => addProblem(kind)}>
              Add
            </Button>
            {kind.fields.length > 0 && (
              <Button look="link" aria-label={`Use my own numbers for ${kind.title}`} onClick={() => setEdited(kind)}>
                Use my own numbers
              </Button>
            )}
          </li>
        ))}
      </ul>
      {edited !== undefined && (
        <ProblemDialog
          kind={edited}
          initial={{ seed: 1, numbers: edited.textsOf(1) }}
          action="Add problem"
          onSubmit={({ seed: _, ...fields }) => addProblem(edited, fields)}
          onClose={() => setEdited(undefined)}
        />
      )}
    </details>
  );
}

const UNLIMITED = 'Unlimited';
const TRY_COUNTS = Array.from({ length: MAX_TRIES }, (_, i) => String(i + 1));

interface ProblemSettingsProps {
  readonly item: ProblemItem;
  readonly onChange: (item: ProblemItem) => void;
}

function ProblemSettings({ item, onChange }: ProblemSettingsProps) {
  const [isEditing, setEditing] = useState(false);
  const tries = allowedTries(item);
  const isGenerated = item.numbers === undefined;

  return (
    <div className="flex basis-full flex-wrap items-center gap-x-3 gap-y-1.5">
      <span className="flex items-center gap-1.5">
        Tries
        <Select
          aria-label="Tries"
          value={Number.isFinite(tries) ? tries : UNLIMITED}
          options={isGenerated ? [UNLIMITED, ...TRY_COUNTS] : TRY_COUNTS}
          onChange={(chosen) => onChange({ ...item, tries: chosen === UNLIMITED ? undefined : Number(chosen) })}
        />
      </span>
      <span className="flex items-center gap-1.5">
        Answers
        <Select
          aria-label="Answers"
          value={withholdsAnswers(item) ? 'withheld' : 'shown'}
          options={[
            ['shown', isGenerated || tries === 1 ? 'Shown at once' : 'Shown after the last try'],
            ['withheld', 'Withheld'],
          ]}
          onChange={(chosen) => onChange({ ...item, answers: chosen === 'shown' ? 'shown' : 'withheld' })}
        />
      </span>
      <Button onClick={() => setEditing(true)}>Edit {isGenerated ? '' : 'numbers, '}parts and wording…</Button>
      {isEditing && (
        <ProblemDialog
          kind={getProblemVersion(item.problem, item.version)}
          initial={{ ...item, seed: 1 }}
          action="Save problem"
          onSubmit={({ numbers, parts, wording, anyOrder }) => onChange({ ...item, numbers, parts, wording, anyOrder })}
          onClose={() => setEditing(false)}
        />
      )}
    </div>
  );
}
