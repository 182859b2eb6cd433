// Moves an assignment from a frame to its own tab. Browsers keep a cross-site frame's storage apart from a tab's, so the
// new tab requests the work from the frame that opened it.

import { useEffect, useState } from 'react';
import { z } from 'zod';
import { pageUrl } from '#laboratory/browser/address.ts';
import { showError } from '#laboratory/browser/toast.ts';
import { Button } from '#laboratory/components/button.tsx';
import { frameStorageText } from '#laboratory/components/frame-notice.tsx';
import type { Assignment } from '../../assignments/assignment';
import { assignmentLink } from '../../assignments/assignment-file';
import { submissionText } from '../../assignments/submission';
import { findEnrolment } from '../state/enrolments';
import { PANEL_CLASS } from './page-frame';
import { collectWork, ownedBy } from './student-work';

const WORK_REQUEST = 'ringside-work-request';
const workMessageSchema = z.object({ submission: z.string(), savedHashes: z.array(z.string()) });
type WorkMessage = z.output<typeof workMessageSchema>;

/** Listens to messages from one window of this origin. Returns a function that stops listening. */
function listenTo(source: Window, onMessage: (data: unknown) => void): () => void {
  const listener = (event: MessageEvent): void => {
    if (event.source === source && event.origin === window.origin) onMessage(event.data);
  };
  window.addEventListener('message', listener);
  return () => window.removeEventListener('message', listener);
}

/** Requests the work of the frame that opened this tab, if any. Returns a function that cancels the request. */
export function requestWorkFromOpener(onWork: (work: WorkMessage) => void): (() => void) | undefined {
  const opener: Window | null = window.opener;
  if (opener === null) return undefined;
  opener.postMessage(WORK_REQUEST, '*'); // the opener may be a course page; the request contains no data
  return listenTo(opener, (data) => {
    const work = workMessageSchema.safeParse(data).data;
    if (work !== undefined) onWork(work);
  });
}

async function sendWork(assignment: Assignment, tab: Window): Promise<void> {
  const enrolment = findEnrolment(assignment.id);
  if (enrolment === undefined) return;
  const { student, savedHashes } = enrolment;
  const submission = submissionText(assignment, student, await collectWork(assignment, ownedBy(enrolment)), Date.now());
  tab.postMessage({ submission, savedHashes } satisfies WorkMessage, window.origin);
}

export function OwnTabOffer({ assignment }: { readonly assignment: Assignment }) {
  /** The opened tab, until it has the work. Null if the browser blocked it or hides it from this frame. */
  const [tab, setTab] = useState<Window | null>();
  const [hasMoved, setMoved] = useState(false);
  useEffect(() => {
    if (!tab) return undefined;
    return listenTo(tab, (data) => {
      if (data !== WORK_REQUEST) return;
      setTab(undefined);
      sendWork(assignment, tab).then(() => setMoved(true), showError);
    });
  }, [assignment, tab]);
  const url = pageUrl(`#${assignmentLink(assignment)}`);
  return (
    <section aria-label="Frame" className={PANEL_CLASS}>
      <p>
        {hasMoved
          ? 'Continue in the new tab. Work that you do there does not appear in this frame.'
          : frameStorageText('assignment')}
      </p>
      <Button onClick={() => setTab(window.open(url))}>Open in its own tab</Button>
      {tab !== undefined && (
        <p className="text-ink-2">
          If no tab with your work opens, save a submission here, open{' '}
          <a href={url} target="_blank" rel="noreferrer" className="underline underline-offset-2">
            this link
          </a>{' '}
          in a new tab and restore the submission there.
        </p>
      )}
    </section>
  );
}
