// While mounted, gives the displayed lab's story to its playback.

import { useEffect } from 'react';
import { shallow } from 'zustand/shallow';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { Tempo } from '#simulator/lab/playback/lesson-tempo.ts';
import { MESSAGE_SECONDS, messageSecondsOf } from '#simulator/lab/playback/replay-pace.ts';
import { endOfRun } from '#simulator/lab/runs/run-file.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import { followPlayingKey } from '../actions/key-moves';
import { IS_EMBED } from '../browser/embedding';
import { useLab } from '../context/lab-context';
import { currentNodes } from '../context/nodes';
import { currentChoices } from '../context/use-narration';
import { useGuidance } from '../guidance/guidance';
import { MIN_CAPTION_MS } from '../playback/caption-time';
import { type Following, isReplaying, type Playback, type StoryView } from '../playback/playback';
import { playableUntil } from '../playback/rerun-playback';
import { playbackOf, shownView } from '../playback/store';
import { useScreen } from '../screen/use-screen';
import { storageNode } from '../selectors/subject';
import { useIsImporting } from '../state/importing';
import { closePreparedInspector, prepareInspector } from '../state/prepared-inspector';
import { replayProgressOf, shownRun, useRuns } from '../state/runs';
import { onChoice, useUiStore, type ViewPosition } from '../state/ui-store';
import { withoutHistoryEntry } from '../state/view-history';
import { compactionsOf } from '../views/storage/compaction-loader';
import { rulesOf, subjectOfCaption } from '../views/view-table';
import { Narrator } from './narrator';
import { openView } from './open-view';
import { type Recording, recordedKey } from './recorded-views';
import { storyTempo } from './story-pace';

/** The parts of the UI store from which the story is read. */
const STORY_CHOICES = [
  ...(['selectedKey', 'narratedKey', 'selectedNode', 'stage', 'gossip', 'merkle'] as const),
  ...(['showsEveryStep', 'showsDetails', 'watched'] as const),
];

export function Narration() {
  const lab = useLab();
  useEffect(() => connect(lab), [lab]);
  return null;
}

function connect(lab: ObservableLab): () => void {
  const playback = playbackOf(lab);
  const tick = () => playback.dispatch({ kind: 'Tick' });

  const { activity, fork, source } = shownRun(useRuns.getState()) ?? {};
  const shared = (activity ?? fork) === undefined ? source?.shown : undefined;
  const until = source && shared && endOfRun(source);
  const views = shared?.views;
  const recorded = views && until !== undefined ? { views, until, reached: () => lab.now() } : undefined;
  const recording = () => (playback.state.choice.view === 'own' ? undefined : recorded);
  const narrator = new Narrator(lab.trace, {
    compactions: compactionsOf(lab),
    announcesHints: true,
    followsRequests: shared?.fromStart === true,
    drawnUntil: IS_EMBED ? until : undefined,
  });

  // Opening a run goes on to restore its selection in the same task. That is no choice of the user.
  let hasStarted = false;
  const follows = () => hasStarted && useScreen.getState().guide === undefined;
  const start = setTimeout(() => {
    hasStarted = true;
    tick();
  });
  const readFollowing = (): Following => ({
    choices: currentChoices(),
    shared,
    recordedView: (caption) => narrator.recordedView(recorded, caption),
    recordedKey: (caption) => source && shared && recordedKey(source, caption, lab.trace),
  });

  const stops = [
    () => clearTimeout(start),
    playback.store.subscribe((now) => inspectAhead(lab, recording(), now)),
    () => closePreparedInspector(lab),
    followPlayingKey(lab),
    onChoice((changes) => {
      // The user chooses in the view that they see, which may be a recorded one.
      const shown = shownView();
      const { stage, keptFigure } = useUiStore.getState();
      if (!shallow(shown, { stage, keptFigure })) withoutHistoryEntry(() => useUiStore.setState(shown));
      playback.dispatch({ kind: 'Choose', changes });
    }),
    useUiStore.subscribe((now, before) => STORY_CHOICES.some((choice) => now[choice] !== before[choice]) && tick()),
    useScreen.subscribe((now, before) => (now.guide === undefined) !== (before.guide === undefined) && tick()),
    useIsImporting.subscribe(tick),
    compactionsOf(lab).subscribe(tick),
  ];
  let lastStory: StoryView | undefined;
  playback.setStory(() => {
    const story = (useIsImporting.getState() ? lastStory : undefined) ?? readStory(lab, narrator, recording());
    lastStory = story;
    const following = follows() ? readFollowing() : undefined;
    return { ...story, following, timeReplay: (position) => timeReplay(lab, story.beats, position) };
  });

  return () => {
    playback.setStory(undefined);
    for (const stop of stops) stop();
  };
}

function readStory(lab: ObservableLab, narrator: Narrator, recording: Recording | undefined): StoryView {
  const { narratedKey: key, selectedNode: node, showsEveryStep, showsDetails, watched, gossip } = useUiStore.getState();
  if (watched !== undefined) {
    const { beats } = watched;
    const lists = { beats, steps: beats, outline: beats, length: lab.trace.length };
    return { ...lists, source: watched, framing: watched, isWatched: true, views: { rulesOf, subjectOfCaption } };
  }

  const isGuided = useScreen.getState().guide !== undefined; // the picture must follow the lesson's own captions
  let open = openView(lab);
  if (isGuided && rulesOf(open.stage).pictureOf === 'node') {
    const cluster = { view: lab.trace.latest(), nodes: currentNodes(lab), settings: lab.config };
    open = { ...open, node: storageNode(cluster, { node, key }, isGuided) };
  }

  const omits = useGuidance.getState().task?.omits;
  return narrator.narrate({ key, open, recording, isGuided, showsEveryStep, showsDetails, omits, gossip });
}

/** Prepares the next recorded view that inspects nodes. The open view first gets time to take what was prepared for it. */
function inspectAhead(
  lab: ObservableLab,
  recording: Recording | undefined,
  { page, caption, pictureWait }: Playback,
): void {
  const { current, shownAtMs } = caption;
  const isDrawn = pictureWait === undefined && performance.now() > shownAtMs + MIN_CAPTION_MS;
  if (!isReplaying(page.position) || current === undefined || !isDrawn) return;

  const next = recording?.views.find(({ at, stage }) => at > current.at && rulesOf(stage).inspects);
  if (next !== undefined && next.at <= lab.now() && next.stage !== page.stage) prepareInspector(lab, next.at);
}

function timeReplay(lab: ObservableLab, beats: readonly Beat[], position: Exclude<ViewPosition, 'live'>): Tempo {
  const isGrowing = position.stretch === undefined && replayProgressOf(lab) !== undefined;
  let timed = { beats, until: position.stretch?.to ?? playableUntil(lab) };
  let tempo = storyTempo(timed.beats, position.at, timed.until);

  const after: Tempo['after'] = (us, seconds) => {
    const latest = isGrowing ? { beats: playbackOf(lab).state.story?.beats ?? [], until: playableUntil(lab) } : timed;
    if (!shallow(latest, timed)) tempo = storyTempo(latest.beats, position.at, latest.until);
    timed = latest;
    return Math.max(us, tempo.after(us, (seconds * MESSAGE_SECONDS) / messageSecondsOf(lab.status().speed)));
  };
  return { after };
}
