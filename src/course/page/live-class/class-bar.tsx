// The teacher's toolbar in a live class: the join code, the current activity's controls and moderation.

import { sum } from 'd3';
import { Check, EyeOff, QrCode, Snowflake, Users } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { countOf } from '#base/text/count-of.ts';
import { navigate } from '#laboratory/browser/address.ts';
import { Button } from '#laboratory/components/button.tsx';
import { DialogFrame } from '#laboratory/components/dialog-frame.tsx';
import { useActions, useLab, useViewSelector } from '#laboratory/context/lab-context.tsx';
import { currentNodes } from '#laboratory/context/nodes.ts';
import { useCanAct } from '#laboratory/context/page-context.tsx';
import { MAIN_RUN, useRuns } from '#laboratory/state/runs.ts';
import { setKey } from '#laboratory/state/selected-key.ts';
import { showTab, useUiStore } from '#laboratory/state/ui-store.ts';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import { mergeText } from '../../classroom/client/shared-cart';
import { assignedSideAndNode, CART_KEY } from '../../classroom/wire/cart';
import { REJECTIONS, type Rejection } from '../../classroom/wire/rejections';
import { answerLetter } from '../../lessons/answer-letter';
import type { ActiveLesson } from '../session/active-lesson';
import { replayStep } from '../session/commands';
import { shownLessonOf } from '../session/session';
import { useSession } from '../session/store';
import { COURSE_ROUTE } from '../state/routes';
import { connectToClass, endClass, leaveClass } from './class-session';
import { type LiveClass, showClassDialog, showErrorOnFailure, useClass } from './class-store';
import { JoinDialog } from './join-dialog';
import { buildLessonActivity, publishedPoll, revealPoll } from './lesson-activity';
import { freezeAndDrain, openCart } from './shared-cluster';

export function ClassBar() {
  const { live, dialog } = useClass();
  const lesson = useSession(shownLessonOf);
  if (live === undefined) return null;

  const { teacher } = live;
  const { room, state, status, problem, students } = teacher;
  if (typeof status === 'object') return <ClosedClassBar reason={status.closed} />;
  if (room === undefined || state === undefined) {
    return (
      <ClassBarFrame>
        <p role="status" className="flex-1">
          {problem ?? 'Connecting to the classroom server… Check that “npm run class” is still running.'}
        </p>
        <Button onClick={leaveClass}>Cancel</Button>
      </ClassBarFrame>
    );
  }

  const closeDialog = () => showClassDialog(undefined);
  const flagToggleHandler = (flag: 'isFrozen' | 'hidesText') => () =>
    showErrorOnFailure(teacher.publish({ [flag]: !state[flag] }));
  return (
    <ClassBarFrame>
      <Button title="Show the join code and the QR code" onClick={() => showClassDialog('join')}>
        <QrCode aria-hidden size="1rem" />
        Join code{' '}
        <strong translate="no" className="font-mono tracking-wider">
          {room.code}
        </strong>
      </Button>
      <Button onClick={() => showClassDialog('students')}>
        <Users aria-hidden size="1rem" />
        {countOf(students.length, 'student')}
      </Button>
      <div className="flex min-w-0 flex-auto flex-wrap items-center gap-2">
        {status === 'connecting' ? (
          <p role="status" className="font-medium text-warn">
            {problem ?? 'The classroom server is unreachable. Reconnecting…'} Your cluster keeps running.
          </p>
        ) : lesson === undefined ? (
          <CartControls live={live} />
        ) : (
          <LessonControls live={live} lesson={lesson} />
        )}
      </div>
      <Button look={state.isFrozen ? 'primary' : 'plain'} onClick={flagToggleHandler('isFrozen')}>
        <Snowflake aria-hidden size="1rem" />
        {state.isFrozen ? 'Unfreeze input' : 'Freeze input'}
      </Button>
      <Button look={state.hidesText ? 'primary' : 'plain'} onClick={flagToggleHandler('hidesText')}>
        <EyeOff aria-hidden size="1rem" />
        {state.hidesText ? 'Show student text' : 'Hide student text'}
      </Button>
      <Button look="quiet" onClick={() => showClassDialog('end')}>
        End class…
      </Button>
      {lesson !== undefined && <PollResults live={live} lesson={lesson} />}
      {dialog === 'join' && <JoinDialog live={live} onClose={closeDialog} />}
      {dialog === 'students' && <StudentsDialog live={live} onClose={closeDialog} />}
      {dialog === 'end' && <EndClassDialog live={live} onClose={closeDialog} />}
    </ClassBarFrame>
  );
}

const ClassBarFrame = ({ children }: { readonly children: ReactNode }) => (
  <section
    aria-label="Live class"
    className="flex shrink-0 flex-wrap items-center gap-2 border-b border-line bg-raised px-4 py-1.5"
  >
    {children}
  </section>
);

function ClosedClassBar({ reason }: { readonly reason: Rejection }) {
  return (
    <ClassBarFrame>
      <p role="alert" className="flex-1">
        {REJECTIONS[reason === 'malformed' ? 'bad-key' : reason]}
        {reason === 'ended' && ' To start another, open the teacher link that the server printed.'}
      </p>
      {reason === 'replaced' && <Button onClick={() => connectToClass()}>Continue here</Button>}
      <Button onClick={leaveClass}>Dismiss</Button>
    </ClassBarFrame>
  );
}

function EndClassDialog({ live, onClose }: { readonly live: LiveClass; readonly onClose: () => void }) {
  const isConnected = live.teacher.status === 'connected';
  return (
    <DialogFrame
      title="End the class?"
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" onClick={isConnected ? () => showErrorOnFailure(endClass(live)) : leaveClass}>
            {isConnected ? 'End class' : 'Stop reconnecting'}
          </Button>
        </>
      }
    >
      <p>
        {isConnected
          ? 'The students are disconnected, and the server deletes their names and votes.'
          : 'The server is unreachable, so the class will remain there until it expires.'}{' '}
        Your cluster keeps their requests: use Share to save it as a run.
        {live.teacher.state?.hidesText && ' Student text will be visible again.'}
      </p>
    </DialogFrame>
  );
}

/** The class bar's controls when no lesson is open. They run the shared shopping cart activity. */
function CartControls({ live }: { readonly live: LiveClass }) {
  const isMainRun = useRuns(({ shown }) => shown === MAIN_RUN);
  if (isMainRun && live.teacher.state?.activity.kind === 'cart') return <ActiveCartControls live={live} />;
  return (
    <>
      <Button onClick={() => navigate(COURSE_ROUTE)}>Choose a lesson</Button>
      <Button onClick={() => showErrorOnFailure(openCart(live))}>Open the shared cart</Button>
    </>
  );
}

function ActiveCartControls({ live }: { readonly live: LiveClass }) {
  const { state, students } = live.teacher;
  const lab = useLab();
  const { partition, healAll } = useActions();
  const canAct = useCanAct();
  const merge = useClass((now) => now.lastMerge);
  const [isHealing, setHealing] = useState(false);
  const isCut = useViewSelector(({ view }) => view.links.cut.size > 0);
  const siblings = useViewSelector(({ view }) => keyStateOf(view, CART_KEY).siblings.length);
  const isPaused = useViewSelector((_, { transport }) => transport === 'paused');

  const sides = state?.activity.kind === 'cart' ? state.activity.sides : [];
  const nodes = currentNodes(lab);
  const heal = async () => {
    setHealing(true);
    useClass.setState({ lastMerge: undefined });
    await freezeAndDrain(live)
      .then(healAll)
      .finally(() => setHealing(false));
  };
  const showSiblings = () => {
    setKey(CART_KEY);
    useUiStore.getState().select({ selectedRequest: undefined });
    showTab('versions');
  };

  const studentsOnSide = (name: string) =>
    students.filter(({ number }) => assignedSideAndNode(number, sides).side.name === name).length;
  const facts = [
    ...(sides.length > 1 ? sides.map(({ name }) => `${name}: ${countOf(studentsOnSide(name), 'student')}`) : []),
    ...(live.requests.size > 0 ? [`${live.requests.size} waiting${isPaused ? ' until you press Play' : ''}`] : []),
  ];

  return (
    <>
      {isCut ? (
        <Button look="primary" disabled={!canAct || isHealing} onClick={() => showErrorOnFailure(heal())}>
          {isHealing ? 'Finishing requests…' : 'Freeze and heal'}
        </Button>
      ) : (
        <Button
          disabled={!canAct || nodes.length < 2}
          onClick={() => void partition([nodes.slice(0, Math.floor(nodes.length / 2))])}
        >
          Split the room
        </Button>
      )}
      {!isCut && siblings > 1 && (
        <Button look="primary" disabled={!canAct || state?.hidesText} onClick={showSiblings}>
          Show {siblings} siblings
        </Button>
      )}
      <p className="text-ink-2 tabular-nums">{facts.join(' · ') || 'The shared cart is open.'}</p>
      <p role="status" className="font-medium wrap-anywhere empty:hidden">
        {merge !== undefined && !isCut && mergeText(merge, state?.hidesText === true)}
      </p>
    </>
  );
}

interface LessonProps {
  readonly live: LiveClass;
  readonly lesson: ActiveLesson;
}

/** The class bar's controls during a lesson: send the step to students' phones, reveal the votes and play the step. */
function LessonControls({ live, lesson }: LessonProps) {
  const { teacher } = live;
  const poll = publishedPoll(lesson, teacher);
  if (poll === undefined || lesson.phase !== 'asking') {
    return (
      <>
        {teacher.state?.activity.kind === 'lesson' ? (
          <p className="text-ink-2">Phones follow this lesson.</p>
        ) : (
          <Button
            look="primary"
            onClick={() =>
              showErrorOnFailure(teacher.publish({ activity: buildLessonActivity(lesson, teacher), isFrozen: false }))
            }
          >
            Bring everyone to this step
          </Button>
        )}
        <Button onClick={() => showErrorOnFailure(openCart(live))}>Open the shared cart</Button>
      </>
    );
  }
  return (
    <>
      <p role="status" className="text-base font-semibold tabular-nums">
        {sum(teacher.countVotes(poll))} of {teacher.students.length} voted
      </p>
      {poll.counts === undefined ? (
        <Button look="primary" onClick={() => showErrorOnFailure(revealPoll(teacher))}>
          Reveal the votes
        </Button>
      ) : (
        <Button look="primary" onClick={replayStep}>
          Run the cluster
        </Button>
      )}
    </>
  );
}

function PollResults({ live, lesson }: LessonProps) {
  const { answers, counts, correct } = publishedPoll(lesson, live.teacher) ?? {};
  if (answers === undefined || counts === undefined) return null;
  const total = Math.max(1, sum(counts));
  return (
    <ol aria-label="Votes" className="flex w-full flex-wrap gap-2 text-base">
      {answers.map((answer, i) => (
        <li
          key={answer}
          className="flex min-w-0 flex-1 basis-48 flex-col justify-between rounded-md border border-line bg-panel px-3 py-1.5"
        >
          <p className={`flex justify-between gap-3 leading-tight ${i === correct ? 'font-semibold text-ok' : ''}`}>
            <span>
              {answerLetter(i)}. {answer}
              {i === correct && <Check aria-label="correct" size="1em" className="ml-1 inline" />}
            </span>
            <strong className="shrink-0 font-semibold tabular-nums">{counts[i]}</strong>
          </p>
          <progress
            aria-label={`Share of ${answerLetter(i)}`}
            value={counts[i]}
            max={total}
            className="mt-1 h-3 w-full"
          />
        </li>
      ))}
    </ol>
  );
}

function StudentsDialog({ live, onClose }: { readonly live: LiveClass; readonly onClose: () => void }) {
  const { teacher } = live;
  const { isLocked = false, hidesText = false } = teacher.state ?? {};
  const { students } = teacher;
  return (
    <DialogFrame
      title="Students"
      description="A removed student can join again under another name, unless you close the class to new students."
      onClose={onClose}
      readOnly
      footer={
        <Button onClick={() => showErrorOnFailure(teacher.publish({ isLocked: !isLocked }))}>
          {isLocked ? 'Open to new students' : 'Close to new students'}
        </Button>
      }
    >
      {students.length === 0 && <p className="text-ink-2">Nobody has joined yet.</p>}
      <ul className="space-y-1">
        {students.map(({ number, name, request }) => (
          <li key={number} className="flex items-center gap-3">
            <span className="w-8 text-right text-ink-2 tabular-nums">{number}</span>
            <bdi className="min-w-0 truncate font-medium">{hidesText ? `Student ${number}` : name}</bdi>
            <span className="min-w-0 flex-1 truncate text-ink-2">
              {request !== undefined &&
                request.op !== 'read' &&
                !hidesText &&
                `last edit: ${request.op} ${request.item}`}
            </span>
            <Button size="small" onClick={() => showErrorOnFailure(teacher.removeStudent(number))}>
              Remove
            </Button>
          </li>
        ))}
      </ul>
    </DialogFrame>
  );
}
