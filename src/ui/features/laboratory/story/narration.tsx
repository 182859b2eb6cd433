// While mounted, gives the displayed lab's story to its playback.

import { useEffect } from 'react';
import { shallow } from 'zustand/shallow';
import type { ObservableLab } from '../../../../lab/api/lab-api';
import type { Tempo } from '../../../../lab/playback/lesson-tempo';
import { MESSAGE_SECONDS, messageSecondsOf } from '../../../../lab/playback/replay-pace';
import { endOfRun } from '../../../../lab/runs/run-file';
import type { Beat } from '../../../../trace/story/beat';
import { IS_EMBED } from '../../../browser/embedding';
import { useLab } from '../../../context/lab-context';
import { currentNodes } from '../../../context/nodes';
import { MIN_CAPTION_MS } from '../../../playback/caption-time';
import type { ViewEffect } from '../../../playback/messages';
import { narrated } from '../../../playback/narrated';
import { type Choices, type Following, isReplaying, type Playback, type StoryView } from '../../../playback/playback';
import { playableUntil } from '../../../playback/rerun-playback';
import { playbackOf } from '../../../playback/store';
import { storageNode } from '../../../selectors/subject';
import { shownExerciseOf } from '../../../session/session';
import { useSession } from '../../../session/store';
import { useScreen } from '../../../session/use-screen';
import { closePreparedInspector, prepareInspector } from '../../../state/prepared-inspector';
import { replayProgressOf, shownRun, useRuns } from '../../../state/runs';
import { type UiState, useUiStore, type ViewPosition } from '../../../state/ui-store';
import { useViewChoices } from '../../../state/view-choices';
import { withoutHistoryEntry } from '../../../state/view-history';
import { shownFormKey } from '../../../views/common/use-subject';
import { compactionsOf } from '../../../views/storage/compaction-loader';
import { rulesOf, subjectOfCaption } from '../../../views/view-table';
import { openView } from './open-view';
import { StoryFeed } from './story-feed';
import { storyTempo } from './story-pace';

const STORY_CHOICES = ['showsEveryStep', 'showsDetails', 'watched'] as const;

/** The shared runs in which the recipient has chosen a view of their own. */
const overridden = new WeakSet<ObservableLab>();

export function Narration() {
  const lab = useLab();
  useEffect(() => connect(lab), [lab]);
  return null;
}

function connect(lab: ObservableLab): () => void {
  const playback = playbackOf(lab);
  const feed = new StoryFeed(lab.trace, compactionsOf(lab));
  const tick = () => playback.dispatch({ kind: 'Tick' });

  const { activity, fork, source } = shownRun(useRuns.getState()) ?? {};
  const shared = (activity ?? fork) === undefined ? source?.shown : undefined;
  if (source !== undefined && shared?.views !== undefined && !overridden.has(lab))
    feed.recording = { views: shared.views, until: endOfRun(source), reached: () => lab.now() };
  feed.followsRequests = shared?.fromStart === true;
  feed.announcesHints = true;
  if (IS_EMBED && source !== undefined && shared !== undefined) feed.drawnUntil = endOfRun(source);

  // Opening a run goes on to restore its selection in the same task. That is no choice of the user.
  let hasStarted = false;
  const follows = () => hasStarted && useScreen.getState().guide === undefined;
  const start = setTimeout(() => {
    hasStarted = true;
    tick();
  });
  const readFollowing = (): Following => ({
    choices: choicesIn(useUiStore.getState()),
    followsKeys: activity === undefined,
    isBranch: fork !== undefined,
    shared,
    recordedView: (caption) => feed.recordedView(caption),
  });
  const changeView = (effect: ViewEffect): void => {
    if (effect.kind === 'OpenView')
      withoutHistoryEntry(() => useUiStore.setState({ stage: effect.stage, keptFigure: effect.keptFigure }));
    else {
      overridden.add(lab);
      feed.recording = undefined;
    }
  };

  const stops = [
    () => clearTimeout(start),
    playback.store.subscribe((now) => inspectAhead(lab, feed, now)),
    () => closePreparedInspector(lab),
    useUiStore.subscribe((now, before) => {
      const hasOtherStory = STORY_CHOICES.some((choice) => now[choice] !== before[choice]);
      if (hasOtherStory || !shallow(choicesIn(now), choicesIn(before))) tick();
    }),
    useScreen.subscribe((now, before) => (now.guide === undefined) !== (before.guide === undefined) && tick()),
    useViewChoices.subscribe(tick),
    compactionsOf(lab).subscribe(tick),
  ];
  playback.setStory(() => {
    const story = readStory(lab, feed);
    const following = follows() ? readFollowing() : undefined;
    return { ...story, following, timeReplay: (position) => timeReplay(lab, story.beats, position) };
  }, changeView);

  return () => {
    playback.setStory(undefined);
    for (const stop of stops) stop();
  };
}

const choicesIn = (ui: UiState): Choices => ({
  ...useViewChoices.getState(),
  key: ui.selectedKey,
  keyChoices: ui.keyChoices,
  node: ui.selectedNode,
  request: ui.selectedRequest,
  formKey: shownFormKey(ui, useScreen.getState()),
  keptFigure: ui.keptFigure,
  isFigureHeld: ui.heldFigures > 0,
  isSharing: ui.dialog === 'share',
  isExplaining: (ui.question ?? ui.explained ?? ui.watched) !== undefined,
});

function readStory(lab: ObservableLab, feed: StoryFeed): StoryView {
  const { length } = lab.trace;
  const views = { rulesOf, subjectOfCaption };
  const { watched } = useUiStore.getState();
  if (watched !== undefined)
    return {
      beats: watched.beats,
      steps: watched.beats,
      outline: watched.beats,
      length,
      source: watched,
      subject: '',
      isWatched: true,
      views,
    };

  const { selectedKey, selectedNode, stage, showsEveryStep, showsDetails } = useUiStore.getState();
  const isLesson = useScreen.getState().guide !== undefined; // the picture must follow the lesson's own captions
  const cluster = () => ({ view: lab.trace.latest(), nodes: currentNodes(lab), settings: lab.config });
  const selected = { node: selectedNode, key: selectedKey };
  const focus = {
    view: stage,
    node: rulesOf(stage).pictureOf === 'node' ? storageNode(cluster(), selected, isLesson) : undefined,
  };

  feed.omits = shownExerciseOf(useSession.getState())?.task.exercise.show?.omits ?? [];
  feed.followsUser = !isLesson;
  feed.hasDetails = showsDetails;
  feed.catchUp(selectedKey, openView(lab));
  const steps = isLesson ? feed.beats(focus) : feed.captions(focus, 'every-step');
  const beats = isLesson || showsEveryStep ? steps : feed.captions(focus);
  const subject = [stage, focus.node, showsEveryStep, showsDetails].join();
  return { beats, steps, outline: feed.outline(), length, source: feed.story, subject, isWatched: false, views };
}

/** Prepares the next recorded view that inspects nodes. The open view first gets time to take what was prepared for it. */
function inspectAhead(lab: ObservableLab, feed: StoryFeed, { page, caption, pictureWait }: Playback): void {
  const { current, shownAtMs } = caption;
  const isDrawn = pictureWait === undefined && performance.now() > shownAtMs + MIN_CAPTION_MS;
  if (!isReplaying(page.position) || current === undefined || !isDrawn) return;

  const next = feed.recording?.views.find(({ at, stage }) => at > current.at && rulesOf(stage).inspects);
  if (next !== undefined && next.at <= lab.now() && next.stage !== page.stage) prepareInspector(lab, next.at);
}

function timeReplay(lab: ObservableLab, beats: readonly Beat[], position: Exclude<ViewPosition, 'live'>): Tempo {
  const isGrowing = position.stretch === undefined && replayProgressOf(lab) !== undefined;
  let timed = { beats, until: position.stretch?.to ?? playableUntil(lab) };
  let tempo = storyTempo(timed.beats, position.at, timed.until);

  const after: Tempo['after'] = (us, seconds) => {
    const latest = isGrowing ? { beats: narrated(playbackOf(lab).state).beats, until: playableUntil(lab) } : timed;
    if (!shallow(latest, timed)) tempo = storyTempo(latest.beats, position.at, latest.until);
    timed = latest;
    return Math.max(us, tempo.after(us, (seconds * MESSAGE_SECONDS) / messageSecondsOf(lab.status().speed)));
  };
  return { after };
}
