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
import type { ClientForm } from '../../../state/client-form';
import { formOf, KEY_INPUT_ID } from '../../../state/clients';
import { useIsImporting } from '../../../state/importing';
import { closePreparedInspector, prepareInspector } from '../../../state/prepared-inspector';
import { replayProgressOf, shownRun, useRuns } from '../../../state/runs';
import { type UiState, useUiStore, type ViewPosition } from '../../../state/ui-store';
import { useViewChoices } from '../../../state/view-choices';
import { withoutHistoryEntry } from '../../../state/view-history';
import { shownFormKey } from '../../../views/common/use-subject';
import { compactionsOf } from '../../../views/storage/compaction-loader';
import { rulesOf, subjectOfCaption } from '../../../views/view-table';
import { Narrator } from './narrator';
import { openView } from './open-view';
import type { Recording } from './recorded-views';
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
  const tick = () => playback.dispatch({ kind: 'Tick' });

  const { activity, fork, source } = shownRun(useRuns.getState()) ?? {};
  const shared = (activity ?? fork) === undefined ? source?.shown : undefined;
  const until = source && shared && endOfRun(source);
  const views = overridden.has(lab) ? undefined : shared?.views;
  let recording = views && until !== undefined ? { views, until, reached: () => lab.now() } : undefined;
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
    choices: choicesIn(useUiStore.getState()),
    followsKeys: activity === undefined,
    isBranch: fork !== undefined,
    shared,
    recordedView: (caption) => narrator.recordedView(recording, caption),
  });
  const changeView = (effect: ViewEffect): void => {
    if (effect.kind === 'OpenView')
      withoutHistoryEntry(() => useUiStore.setState({ stage: effect.stage, keptFigure: effect.keptFigure }));
    else {
      overridden.add(lab);
      recording = undefined;
    }
  };

  // React can move the focus while it renders, so playback hears of it afterwards.
  const onFocus = () => queueMicrotask(tick);
  document.addEventListener('focusin', onFocus);

  const stops = [
    () => document.removeEventListener('focusin', onFocus),
    () => clearTimeout(start),
    playback.store.subscribe((now) => inspectAhead(lab, recording, now)),
    () => closePreparedInspector(lab),
    useUiStore.subscribe((now, before) => {
      const hasOtherStory = STORY_CHOICES.some((choice) => now[choice] !== before[choice]);
      if (hasOtherStory || !shallow(choicesIn(now), choicesIn(before))) tick();
    }),
    useScreen.subscribe((now, before) => (now.guide === undefined) !== (before.guide === undefined) && tick()),
    useViewChoices.subscribe(tick),
    useIsImporting.subscribe(tick),
    compactionsOf(lab).subscribe(tick),
  ];
  let lastStory: StoryView | undefined;
  playback.setStory(() => {
    const story = (useIsImporting.getState() ? lastStory : undefined) ?? readStory(lab, narrator, recording);
    lastStory = story;
    const following = follows() ? readFollowing() : undefined;
    return { ...story, following, timeReplay: (position) => timeReplay(lab, story.beats, position) };
  }, changeView);

  return () => {
    playback.setStory(undefined);
    for (const stop of stops) stop();
  };
}

function isFormFocused(): boolean {
  const field = document.activeElement;
  const isField = field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement;
  return isField && field.form?.elements.namedItem(KEY_INPUT_ID) instanceof HTMLInputElement;
}

const hasUnsentText = ({ key, drafts }: ClientForm): boolean => drafts.get(key)?.typed === true;

const choicesIn = (ui: UiState): Choices => ({
  ...useViewChoices.getState(),
  key: ui.selectedKey,
  keyChoices: ui.keyChoices,
  node: ui.selectedNode,
  request: ui.selectedRequest,
  formKey: shownFormKey(ui, useScreen.getState()),
  isFormFocused: isFormFocused(),
  hasUnsentText: hasUnsentText(formOf(ui, ui.client)),
  keptFigure: ui.keptFigure,
  isFigureHeld: ui.heldFigures > 0,
  isSharing: ui.dialog === 'share',
  isExplaining: (ui.question ?? ui.explained ?? ui.watched) !== undefined,
});

function readStory(lab: ObservableLab, narrator: Narrator, recording: Recording | undefined): StoryView {
  const { selectedKey: key, selectedNode: node, showsEveryStep, showsDetails, watched } = useUiStore.getState();
  if (watched !== undefined) {
    const { beats } = watched;
    const lists = { beats, steps: beats, outline: beats, length: lab.trace.length };
    return { ...lists, source: watched, framing: watched, isWatched: true, views: { rulesOf, subjectOfCaption } };
  }

  const isLesson = useScreen.getState().guide !== undefined; // the picture must follow the lesson's own captions
  let open = openView(lab);
  if (isLesson && rulesOf(open.stage).pictureOf === 'node') {
    const cluster = { view: lab.trace.latest(), nodes: currentNodes(lab), settings: lab.config };
    open = { ...open, node: storageNode(cluster, { node, key }, isLesson) };
  }

  const omits = shownExerciseOf(useSession.getState())?.task.exercise.show?.omits;
  return narrator.narrate({ key, open, recording, isLesson, showsEveryStep, showsDetails, omits });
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
    const latest = isGrowing ? { beats: narrated(playbackOf(lab).state).beats, until: playableUntil(lab) } : timed;
    if (!shallow(latest, timed)) tempo = storyTempo(latest.beats, position.at, latest.until);
    timed = latest;
    return Math.max(us, tempo.after(us, (seconds * MESSAGE_SECONDS) / messageSecondsOf(lab.status().speed)));
  };
  return { after };
}
