// The coding exercise page, at `#code=<name>`. The `hide` parameter (`hints` or `last-hint`) removes hints. If
// `back=<fragment>` names an assignment, that assignment's hint policy overrides `hide`.

import type { ReactNode } from 'react';
import { PageHeader } from '#laboratory/components/page-header.tsx';
import { findCodingExercise } from '../../content/coding';
import { hiddenHintsFor } from '../assignments/hint-policy';
import { StudentName } from '../items/student-name';
import { findEnrolment, useEnrolment, useOwner } from '../state/enrolments';
import { assignmentRoute, COURSE_ROUTE } from '../state/routes';
import { CodingWorkspace } from './coding-workspace';

interface CodingPageProps {
  readonly hash: string;
  /** The lab's dialogs. They are rendered only while a run is open beside the editor, because they act on that run. */
  readonly dialogs: ReactNode;
}

export function CodingPage({ hash, dialogs }: CodingPageProps) {
  const fields = new URLSearchParams(hash.slice(1));
  const name = fields.get('code') ?? '';
  const back = fields.get('back');
  const hide = back === null ? fields.get('hide') : hiddenHintsFor(back);
  const exercise = findCodingExercise(name);
  const enrolment = useEnrolment(() => findEnrolment(`#${back}`.replace(assignmentRoute(''), '')));
  const signedIn = useOwner();
  const owner = enrolment?.owner ?? signedIn;

  return (
    <div className="flex h-full flex-col bg-panel">
      <PageHeader title={`Coding exercise: ${exercise?.title ?? name}`} className="min-h-11 flex-wrap gap-x-3">
        <a href={back === null ? COURSE_ROUTE : `#${back}`} className="font-medium text-ink-2 hover:text-ink">
          Back to the {back === null ? 'course' : 'assignment'}
        </a>
        <StudentName key={hash} enrolment={enrolment} className="ml-auto" />
      </PageHeader>
      <main className="min-h-0 flex-1">
        {exercise === undefined ? (
          <p role="alert" className="p-5">
            There is no coding exercise “{name}”. Choose one from the course.
          </p>
        ) : (
          <CodingWorkspace
            key={`${name} ${owner}`}
            owner={owner}
            exercise={exercise}
            hints={hide === 'hints' ? [] : exercise.hints.slice(0, hide === 'last-hint' ? -1 : undefined)}
            isAssigned={back !== null}
            dialogs={dialogs}
          />
        )}
      </main>
    </div>
  );
}
