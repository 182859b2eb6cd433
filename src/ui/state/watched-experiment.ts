// The run that Watch opened last from an answer to "why?", and the way back to that answer.
import { create } from 'zustand';
import { showRun } from './runs';
import { askWhy, type Question, useUiStore } from './ui-store';

interface WatchedExperiment {
  readonly run?: string;
  readonly question?: Question | undefined;
}

export const useWatchedExperiment = create<WatchedExperiment>()(() => ({}));

/** `parent` is the run that the question is about. */
export function backToAnswer(parent: string): void {
  const { question } = useWatchedExperiment.getState();
  useUiStore.setState({ viewPosition: 'live' });
  showRun(parent);
  if (question !== undefined) askWhy(question);
}
