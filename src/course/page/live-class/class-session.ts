// Connects this tab to its class, executes the students' requests and keeps their phones in sync with the page.

import { currentUrl } from '#laboratory/browser/address.ts';
import { RequestQueue } from '../../classroom/client/request-queue';
import { TeacherClient } from '../../classroom/client/teacher-client';
import { shownLesson } from '../session/commands';
import { useTeaching } from '../state/teaching';
import { type LiveClass, showClassDialog, showErrorOnFailure, useClass } from './class-store';
import { buildLessonActivity } from './lesson-activity';
import { claimRequest, forgetClass, getOrCreateClassSecret } from './saved-class';
import { buildCartActivity, executeOnMainCluster, setRealTimeSpeedOnce } from './shared-cluster';

/** Batches updates, so that a burst of 300 votes causes a few renders instead of 300. */
const REFRESH_MS = 50;
const FOLLOW_MS = 250;

let stop: (() => void) | undefined;

/** Reconnects to the class saved in this browser. If that class is gone, a teacher link's `key` opens a new one. */
export function connectToClass(key?: string): void {
  stop?.();
  let refreshTimer: ReturnType<typeof setTimeout> | undefined;
  let isStopped = false;
  let showsJoinCode = key !== undefined;
  const refresh = (): void => {
    refreshTimer = undefined;
    if (typeof teacher.status === 'object') requests.clear();
    if (teacher.state !== undefined) useTeaching.setState({ hidesStudentText: teacher.state.hidesText });
    if (teacher.room !== undefined && showsJoinCode) showClassDialog('join');
    showsJoinCode &&= teacher.room === undefined;
    useClass.setState({ live: { teacher, requests } });
  };
  const scheduleRefresh = (): void => {
    if (!isStopped) refreshTimer ??= setTimeout(refresh, REFRESH_MS);
  };
  const requests: RequestQueue = new RequestQueue({
    claim: (student, seq) => claimRequest(teacher.room?.code ?? '', student, seq),
    execute: executeOnMainCluster,
    respond: (response) => {
      scheduleRefresh();
      if (typeof teacher.status !== 'object') showErrorOnFailure(teacher.respond(response));
    },
  });
  const teacher: TeacherClient = new TeacherClient(
    currentUrl(),
    { secret: getOrCreateClassSecret(), key },
    { onChange: scheduleRefresh, onParticipant: (student) => requests.enqueueStudentRequest(student) },
  );
  const followTimer = setInterval(() => publishCurrentActivity(teacher), FOLLOW_MS);
  stop = () => {
    isStopped = true;
    teacher.close();
    requests.clear();
    clearInterval(followTimer);
    clearTimeout(refreshTimer);
  };
  useTeaching.setState({ isTeaching: true });
  refresh();
}

/** Publishes the current lesson step, or the shared cart's partition sides, to the students' phones. */
function publishCurrentActivity(teacher: TeacherClient): void {
  const { state, status } = teacher;
  const lesson = shownLesson();
  if (state === undefined || status !== 'connected') return;
  const { kind } = state.activity;
  if (kind === 'cart') setRealTimeSpeedOnce();
  const activity =
    kind === 'cart' ? buildCartActivity() : kind === 'lesson' && lesson && buildLessonActivity(lesson, teacher);
  if (activity) showErrorOnFailure(teacher.publish({ activity }));
}

/** Disconnects this tab. The room stays open. */
export function leaveClass(): void {
  stop?.();
  useTeaching.setState({ isTeaching: false, hidesStudentText: false });
  useClass.setState({ live: undefined, dialog: undefined });
}

export async function endClass({ teacher }: LiveClass): Promise<void> {
  await teacher.end();
  forgetClass();
  leaveClass();
}
