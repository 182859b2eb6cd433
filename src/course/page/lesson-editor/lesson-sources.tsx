// The ways to start another draft: from the displayed run, a file, a link or a built-in lesson.

import { useState } from 'react';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { openTextFile } from '#laboratory/browser/text-files.ts';
import { withErrorToast } from '#laboratory/browser/toast.ts';
import { Button } from '#laboratory/components/button.tsx';
import { FileButton, Input, PlainSelect } from '#laboratory/components/fields.tsx';
import { decodeLessonLink } from '#simulator/lab/runs/run-link.ts';
import { draftFromFile, draftFromRun } from '../../lessons/editing/draft';
import type { Recording } from '../../lessons/lesson-from-run';
import { loadLessonSource, useLessons } from '../lessons/lesson-catalogue';
import { lessonRoute, parseLessonRoute } from '../state/routes';
import { replaceDraft } from './draft-store';

const openText = (text: string): void => replaceDraft(draftFromFile(text));

/** Accepts a link or embed code. Rejects with a LabError. */
async function openLink(pasted: string): Promise<void> {
  const builtIn = parseLessonRoute(/#[\w=/-]+/.exec(pasted)?.[0] ?? '');
  const text = builtIn === undefined ? decodeLessonLink(pasted) : await loadLessonSource(builtIn.name);
  if (text === undefined)
    throw new LabError(
      'bad-link',
      'This is not a link to a lesson. Copy the link that the lesson’s Share button gives.',
    );

  openText(text);
}

export function LessonSources({ recording }: { readonly recording: Recording | undefined }) {
  const lessons = useLessons() ?? [];
  const [link, setLink] = useState<string>();
  const [error, setError] = useState<string>();

  const submitLink = (event: { preventDefault(): void }) => {
    event.preventDefault();
    setError(undefined);
    openLink(link ?? '').then(
      () => setLink(undefined),
      (thrown: unknown) => setError(thrownMessage(thrown)),
    );
  };

  return (
    <div className="flex flex-wrap items-center gap-2 text-xs">
      <Button
        size="small"
        aria-expanded={link !== undefined}
        onClick={() => setLink(link === undefined ? '' : undefined)}
      >
        Open a link…
      </Button>
      <FileButton
        size="small"
        label="Open a lesson file"
        accept=".json"
        onFiles={(files) => void openTextFile(files, openText)}
      />
      <PlainSelect
        aria-label="Copy a built-in lesson"
        value=""
        options={[['', 'Copy a built-in lesson…'], ...lessons.map(({ name, title }) => [name, title] as const)]}
        onChange={(name) => void withErrorToast(() => openLink(lessonRoute(name)))}
        className="h-7 w-44 rounded-md border border-line bg-panel px-1"
      />
      {recording !== undefined && (
        <Button
          size="small"
          className="sm:ml-auto"
          onClick={() => void withErrorToast(async () => replaceDraft(draftFromRun(recording)))}
        >
          Start over from this run
        </Button>
      )}
      {link !== undefined && (
        <form onSubmit={submitLink} className="basis-full">
          <div className="flex gap-2">
            <Input
              autoFocus
              aria-label="Link or embed code"
              placeholder="Paste a lesson’s link or embed code"
              value={link}
              onChange={setLink}
            />
            <Button type="submit">Open</Button>
          </div>
          <p role="alert" className="mt-0.5 text-bad">
            {error}
          </p>
        </form>
      )}
    </div>
  );
}
