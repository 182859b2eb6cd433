// Dialog for sharing a lesson as a link, an embed or a file.

import { type ReactNode, useState } from 'react';
import { tryParseJson } from '#base/text/json-text.ts';
import { pageUrl } from '#laboratory/browser/address.ts';
import { saveJson } from '#laboratory/browser/download.ts';
import { Button } from '#laboratory/components/button.tsx';
import { DialogFrame } from '#laboratory/components/dialog-frame.tsx';
import { SegmentedControl } from '#laboratory/components/segmented-control.tsx';
import { toFileName } from '#laboratory/format/file-name.ts';
import { type EmbedContent, EmbedForm, SHARE_FORMATS } from '#laboratory/sharing/embed-form.tsx';
import { LinkField } from '#laboratory/sharing/link-field.tsx';
import { localhostWarning } from '#laboratory/sharing/run-names-and-links.ts';
import { type ActiveLesson, isLessonFinished, stepRoute } from '../session/active-lesson';
import { lessonLink } from '../state/lesson-links';

export function downloadLesson(text: string, title: string): void {
  const value = tryParseJson(text);
  const indented = value === undefined ? text : `${JSON.stringify(value, undefined, 2)}\n`;
  saveJson(indented, `${toFileName(title, 'lesson')}.json`);
}

interface LessonShareDialogProps {
  /** The lesson file. */
  readonly text: string;
  readonly title: string;
  /** A built-in lesson has a short address for each step. */
  readonly builtIn?: ActiveLesson | undefined;
  readonly onClose: () => void;
  /** More buttons. */
  readonly children: ReactNode;
}

export function LessonShareDialog({ text, title, builtIn, onClose, children }: LessonShareDialogProps) {
  const [format, setFormat] = useState<'link' | 'embed'>('link');
  const link = builtIn === undefined ? lessonLink(text) : { address: pageUrl(builtIn.hash), note: localhostWarning() };

  const contents: [EmbedContent, ...EmbedContent[]] = [{ ...link, label: 'Lesson', title }];
  if (builtIn !== undefined && builtIn.step > 0 && !isLessonFinished(builtIn))
    contents.push({ ...link, label: `From step ${builtIn.step + 1}`, title, address: pageUrl(stepRoute(builtIn)) });

  return (
    <DialogFrame
      title="Share this lesson"
      description={
        format === 'link'
          ? 'Recipients start at the first step.'
          : 'Paste the code into a course page, a blog post or a slide.'
      }
      onClose={onClose}
      footer={
        <>
          {children}
          <Button onClick={() => downloadLesson(text, title)}>Download file</Button>
        </>
      }
    >
      <div className="space-y-4">
        <SegmentedControl label="Share as" value={format} options={SHARE_FORMATS} onChange={setFormat} />
        {format === 'embed' ? (
          <EmbedForm contents={contents} />
        ) : (
          <div data-focus-first>
            <LinkField {...link} />
          </div>
        )}
        {builtIn === undefined && link.address !== undefined && (
          <p className="text-xs text-ink-2">
            The link and the embed code contain the whole lesson, so share them again after a change. To change it on
            another computer, open the link and choose Share, then Edit.
          </p>
        )}
      </div>
    </DialogFrame>
  );
}
