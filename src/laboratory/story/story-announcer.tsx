// Announces the story's captions to screen readers, whether or not the layout shows them.

import { useEffect, useRef, useState } from 'react';
import type { LabTime } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { type CaptionedBeat, captionText } from '#simulator/trace/story/captioned-beat.ts';
import { isOutcome } from '#simulator/trace/story/step-kinds.ts';
import { describeEvent } from '#simulator/trace/text/describe-event.ts';
import { announce, clearAnnouncements, useAnnouncement } from '../announcer/announcer';
import { useLab } from '../context/lab-context';
import { useNarration } from '../context/use-narration';
import { clockText } from '../format/numbers';
import { isResult } from '../playback/caption';
import { playbackOf } from '../playback/store';
import { useScreen, useShows } from '../screen/use-screen';
import { useUiStore } from '../state/ui-store';

/** `since` is the lab time when the page appeared. This component loads later, and catches up from that time. */
export function StoryAnnouncer({ since }: { readonly since?: LabTime }) {
  const isGuided = useScreen(({ guide }) => guide !== undefined); // it has captions of its own
  const isWatching = useUiStore(({ watched }) => watched !== undefined);
  const showsUserText = useShows('user-text');
  const hasHistoryLabel = useShows('history-label') && !isWatching;

  useEffect(() => (showsUserText ? clearAnnouncements : undefined), [showsUserText]);
  useHistoryAnnouncement(hasHistoryLabel);
  useLiveCaptions(since, showsUserText);

  const isPast = useUiStore(({ viewPosition }) => viewPosition !== 'live');
  const current = useNarration((story) => story.current);

  // A finished lesson stays at its last caption until it hands over its cluster.
  const [isGuidedTime, setGuidedTime] = useState(isGuided);
  if (isGuided && !isGuidedTime) setGuidedTime(true);
  if (!isGuided && isGuidedTime && !isPast) setGuidedTime(false);
  const isMuted = !showsUserText || (isGuidedTime && !isWatching);

  const selected = useNarration(({ steppedTo, isRecalled, caption }) => {
    if (steppedTo !== undefined) return describeEvent(steppedTo);
    return isRecalled && caption !== undefined ? captionText(caption) : undefined;
  });
  useAnnouncement(isMuted ? undefined : selected, 'routine');

  // Only a replay keeps each result. A user who steps through the past wants the place where they stop.
  const replayed = isPast && !isMuted && selected === undefined && current ? captionText(current) : '';
  const isKept = current !== undefined && isResult(current);
  useEffect(() => {
    const { viewPosition } = useUiStore.getState();
    announce(replayed, isKept && viewPosition !== 'live' && viewPosition.playing ? 'result' : 'routine');
  }, [replayed, isKept]);

  return null;
}

/** Follows the position itself, and not its changes, which may begin before this component has loaded. */
function useHistoryAnnouncement(isEnabled: boolean): void {
  const isPast = useUiStore(({ viewPosition }) => viewPosition !== 'live') && isEnabled;
  const wasPast = useRef(false);

  useEffect(() => {
    const { viewPosition } = useUiStore.getState();
    if (viewPosition === 'live' && wasPast.current) announce('Back to now.', 'notice');
    if (viewPosition !== 'live' && isPast)
      announce(`Viewing the past at ${clockText(viewPosition.at)}. Press Escape to return to now.`, 'notice');
    wasPast.current = isPast;
  }, [isPast]);
}

/** A fast clock skips captions. Their results are announced all the same. */
function useLiveCaptions(since: LabTime | undefined, showsUserText: boolean): void {
  const lab = useLab();
  const isLive = useUiStore(({ viewPosition }) => viewPosition === 'live');
  const isGuided = useScreen(({ guide }) => guide !== undefined);
  const current = useNarration((story) => story.current);
  /** The time of the latest caption, and the texts that have been announced for that time. */
  const heard = useRef(since === undefined ? undefined : { at: since, texts: new Set<string>() });

  useEffect(() => {
    if (!isLive || isGuided) {
      heard.current = undefined;
      return;
    }

    heard.current ??= { at: lab.now(), texts: new Set() };
    const beats = playbackOf(lab).state.story?.beats ?? [];
    for (const beat of beats.slice(0, beats.findIndex(({ id }) => id === current?.id) + 1)) {
      if (beat.at < heard.current.at || (beat.id !== current?.id && !isResult(beat))) continue;
      if (beat.at > heard.current.at) heard.current = { at: beat.at, texts: new Set() };

      const identity = `${beat.index} ${beat.text}`;
      if (heard.current.texts.has(identity)) continue;
      heard.current.texts.add(identity);
      announce(showsUserText ? captionText(beat) : anonymousText(beat, lab), isResult(beat) ? 'result' : 'routine');
    }
  }, [lab, isLive, isGuided, current, showsUserText]);
}

/** A fault or an outcome, without the names, keys and values that students typed. */
function anonymousText(beat: CaptionedBeat, lab: ObservableLab): string {
  if (beat.topic === 'fault' && beat.key === undefined) return beat.text;

  const request = beat.request && lab.trace.latest().requests.recent.get(beat.request);
  return request && isOutcome(beat) ? `The outcome of a ${request.op}: ${request.outcome}.` : '';
}
