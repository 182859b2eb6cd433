// While mounted, gives the displayed lab's story to its playback, and publishes the caption that playback chooses.

import { useEffect } from 'react';
import { shallow } from 'zustand/shallow';
import { labTime } from '../../../../base/ids';
import type { ObservableLab } from '../../../../lab/api/lab-api';
import type { Tempo } from '../../../../lab/playback/lesson-tempo';
import { MESSAGE_SECONDS, messageSecondsOf } from '../../../../lab/playback/replay-pace';
import { endOfRun } from '../../../../lab/runs/run-file';
import type { LabEvent } from '../../../../trace/events/event';
import type { Beat } from '../../../../trace/story/beat';
import { IS_EMBED } from '../../../browser/embedding';
import { useLab } from '../../../context/lab-context';
import { currentNodes } from '../../../context/nodes';
import { neighbour } from '../../../playback/caption';
import { flightTimes, MIN_CAPTION_MS } from '../../../playback/caption-time';
import type { ViewEffect } from '../../../playback/messages';
import { type Choices, type Following, isReplaying, type Playback, type StoryView } from '../../../playback/playback';
import { playbackOf } from '../../../playback/store';
import { storageNode } from '../../../selectors/subject';
import { shownExerciseOf } from '../../../session/session';
import { useSession } from '../../../session/store';
import { useScreen } from '../../../session/use-screen';
import { closePreparedInspector, prepareInspector } from '../../../state/prepared-inspector';
import { playableUntil } from '../../../state/rerun-playback';
import { replayProgressOf, shownRun, useRuns } from '../../../state/runs';
import { type StoryNavigator, useStoryStore } from '../../../state/story-store';
import { type UiState, useUiStore } from '../../../state/ui-store';
import { mainEventBefore } from '../../../state/view-at';
import { useViewChoices } from '../../../state/view-choices';
import { withoutHistoryEntry } from '../../../state/view-history';
import { shownFormKey } from '../../../views/common/use-subject';
import { compactionsOf } from '../../../views/storage/compaction-loader';
import { rulesOf, subjectOfCaption } from '../../../views/view-table';
import { openView } from './open-view';
import { StoryFeed } from './story-feed';
import { storyTempo } from './story-pace';

const STORY_CHOICES = ['showsEveryStep', 'showsDetails'] as const;
const NO_BEATS: readonly Beat[] = [];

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
  const navigator: StoryNavigator = {
    latestBeats: () => readStory(lab, feed).beats,
    neighbour: (direction) => neighbour(playback.state.story?.beats ?? [], playback.state.caption.current, direction),
    goTo: (beat) => goToBeat(lab, beat),
    chooseKey: (key) => playback.dispatch({ kind: 'ChooseKey', key }),
    release: (fields) => playback.dispatch({ kind: 'ReleaseSubject', fields }),
  };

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
    playback.store.subscribe((now, before) => publish(lab, now, before)),
    playback.store.subscribe((now) => inspectAhead(lab, feed, now)),
    () => closePreparedInspector(lab),
    lab.on('events', () => useStoryStore.getState().steppedTo && useStoryStore.setState({ steppedTo: undefined })),
    useUiStore.subscribe((now, before) => {
      const hasOtherStory = STORY_CHOICES.some((choice) => now[choice] !== before[choice]);
      if (hasOtherStory || !shallow(choicesIn(now), choicesIn(before))) tick();
    }),
    useScreen.subscribe((now, before) => (now.guide === undefined) !== (before.guide === undefined) && tick()),
    useViewChoices.subscribe(tick),
    compactionsOf(lab).subscribe(tick),
    useStoryStore.subscribe((now, before) => now.watched !== before.watched && tick()),
  ];
  playback.setStory(
    () => ({ ...readStory(lab, feed), following: follows() ? readFollowing() : undefined }),
    changeView,
  );
  useStoryStore.setState({ navigator });

  return () => {
    playback.setStory(undefined);
    for (const stop of stops) stop();
    useStoryStore.setState({ navigator: undefined, steppedTo: undefined, tempo: undefined });
  };
}

const choicesIn = (ui: UiState): Choices => ({
  ...useViewChoices.getState(),
  key: ui.selectedKey,
  node: ui.selectedNode,
  request: ui.selectedRequest,
  formKey: shownFormKey(ui, useScreen.getState()),
  keptFigure: ui.keptFigure,
  isFigureHeld: ui.heldFigures > 0,
  isSharing: ui.dialog === 'share',
  isExplaining: (ui.question ?? ui.explained ?? useStoryStore.getState().watched) !== undefined,
});

function readStory(lab: ObservableLab, feed: StoryFeed): StoryView {
  const { length } = lab.trace;
  const views = { rulesOf, subjectOfCaption };
  const { watched } = useStoryStore.getState();
  if (watched !== undefined)
    return { beats: watched.beats, steps: watched.beats, length, source: watched, subject: '', isWatched: true, views };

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

function publish(lab: ObservableLab, playback: Playback, before: Playback): void {
  const { beats = NO_BEATS, steps = NO_BEATS, outline = steps } = playback.story ?? {};
  const { current } = playback.caption;
  const shown = useStoryStore.getState();
  if (shown.beats !== beats || shown.steps !== steps || shown.outline !== outline || shown.current !== current)
    useStoryStore.setState({ beats, steps, outline, current });

  const { subject, figure, keyCaption, recalled } = playback.focus;
  if (figure !== shown.figure) useStoryStore.setState({ figure });
  if (subject !== before.focus.subject || keyCaption !== before.focus.keyCaption || recalled !== before.focus.recalled)
    useStoryStore.setState({ subject, keyCaption, recalled });

  const awaitsPicture = playback.pictureWait?.isHolding === true;
  if (awaitsPicture !== shown.awaitsPicture) useStoryStore.setState({ awaitsPicture });

  const { position } = playback.page;
  const hasJumped = position !== before.page.position && !(isReplaying(position) && isReplaying(before.page.position));
  if (hasJumped || before.story === undefined)
    useStoryStore.setState({ steppedTo: steppedEvent(lab, playback), tempo: replayTempo(lab, playback) });
  // Another view can have a caption for the same event, or lack one.
  else if (position !== 'live' && !isReplaying(position) && current !== before.caption.current)
    useStoryStore.setState({ steppedTo: steppedEvent(lab, playback) });
}

/** Prepares the next recorded view that inspects nodes. The open view first gets time to take what was prepared for it. */
function inspectAhead(lab: ObservableLab, feed: StoryFeed, { page, caption, pictureWait }: Playback): void {
  const { current, shownAtMs } = caption;
  const isDrawn = pictureWait === undefined && performance.now() > shownAtMs + MIN_CAPTION_MS;
  if (!isReplaying(page.position) || current === undefined || !isDrawn) return;

  const next = feed.recording?.views.find(({ at, stage }) => at > current.at && rulesOf(stage).inspects);
  if (next !== undefined && next.at <= lab.now() && next.stage !== page.stage) prepareInspector(lab, next.at);
}

/** A position with an index was reached by stepping, unless it is that of a beat. */
function steppedEvent(lab: ObservableLab, { page: { position }, caption }: Playback): LabEvent | undefined {
  if (position === 'live' || position.index === undefined || position.index === caption.current?.index)
    return undefined;
  return mainEventBefore(lab, position.index);
}

function replayTempo(lab: ObservableLab, { page: { position }, story }: Playback): Tempo | undefined {
  if (position === 'live' || !isReplaying(position)) return undefined;

  const isGrowing = position.stretch === undefined && replayProgressOf(lab) !== undefined;
  let timed = { beats: story?.beats ?? [], until: position.stretch?.to ?? playableUntil(lab) };
  let tempo = storyTempo(timed.beats, position.at, timed.until);

  const after: Tempo['after'] = (us, seconds) => {
    const latest = isGrowing ? { beats: useStoryStore.getState().beats, until: playableUntil(lab) } : timed;
    if (!shallow(latest, timed)) tempo = storyTempo(latest.beats, position.at, latest.until);
    timed = latest;
    return Math.max(us, tempo.after(us, (seconds * MESSAGE_SECONDS) / messageSecondsOf(lab.status().speed)));
  };
  return { after };
}

function goToBeat(lab: ObservableLab, beat: Beat): void {
  const playback = playbackOf(lab);
  const next = playback.state.story?.steps.find(({ at }) => at > beat.at)?.at ?? lab.now();
  const flights = flightTimes(beat, lab.trace).filter((us) => us > 0);
  const halfway = flights.length === 0 ? 0 : Math.floor(Math.min(...flights, next - beat.at) / 2);

  const position = { at: labTime(beat.at + halfway), index: beat.index };
  playback.dispatch({ kind: 'Pin', position, beat });
  useUiStore.getState().goTo(position);
}
