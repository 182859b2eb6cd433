// The state of What if: the other ending of the displayed run, and which of the two is on the screen. The other ending is
// no open run. Programs, Undo, sharing and saving therefore never see it. what-if/flip.ts has the transitions.

import { create } from 'zustand';
import type { LabTime } from '#base/ids.ts';
import type { Mechanism } from '#base/view-names.ts';
import type { Difference } from '#simulator/analysis/what-if/differences.ts';
import type { Changes, Plan } from '#simulator/analysis/what-if/plan.ts';
import type { Original, Skipped } from '#simulator/analysis/what-if/replay.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { ViewChange } from '#simulator/lab/runs/run-file.ts';
import { labOf, useRuns } from './runs';
import { useUiStore } from './ui-store';

export const WHAT_IF_BUTTON_ID = 'what-if-button';

/** The state of the user's lab that was replayed. A lab's command log only grows, and an Undo replaces the lab. */
interface Basis {
  readonly own: ObservableLab;
  readonly commands: number;
  readonly at: LabTime;
  /** Whether nothing but time was passing in it, and its trace showed the whole run. */
  readonly isSettled: boolean;
  /** Its replay, which the next change can use again. */
  readonly original: Original | undefined;
}

export interface OtherEnding {
  readonly lab: ObservableLab;
  readonly basis: Basis;
  readonly plan: Plan;
  /** Such as `strict quorum, R = 1`. */
  readonly name: string;
  readonly skipped: readonly Skipped[];
  readonly differences: readonly Difference[];
}

/** What was on display at the flip to the other ending, whose own last caption must not change it. */
export interface KeptPicture {
  readonly figure: Mechanism;
  readonly subject: Pick<ViewChange, 'node' | 'peer' | 'range' | 'pair'>;
}

export type WhatIfMode =
  | { readonly is: 'off' }
  /** The user may have acted since `ending` was replayed. */
  | { readonly is: 'mine'; readonly ending: OtherEnding }
  | { readonly is: 'other'; readonly ending: OtherEnding; readonly kept: KeptPicture };

interface WhatIf {
  readonly mode: WhatIfMode;
  /** The replay that is under way. The screen keeps its mode until that ends. `done` is set once it is slow. */
  readonly replay: { readonly changes: Changes; readonly done: number | undefined } | undefined;
  /** Why the last replay failed. */
  readonly error: string | undefined;
  readonly isPanelOpen: boolean;
  /** The latest changes that were tried, oldest first. */
  readonly tried: readonly Changes[];
}

export const useWhatIf = create<WhatIf>()(() => ({
  mode: { is: 'off' },
  replay: undefined,
  error: undefined,
  isPanelOpen: false,
  tried: [],
}));

export const endingIn = ({ mode }: WhatIf): OtherEnding | undefined => (mode.is === 'off' ? undefined : mode.ending);

const shownOtherLab = ({ mode }: WhatIf) => (mode.is === 'other' ? mode.ending.lab : undefined);

/** Returns the lab on the screen: that of the displayed run, or of its other ending. */
export const displayedLab = (): ObservableLab | undefined =>
  shownOtherLab(useWhatIf.getState()) ?? labOf(useRuns.getState().shown);

export function useDisplayedLab(): ObservableLab | undefined {
  const own = useRuns(({ shown }) => labOf(shown));
  return useWhatIf(shownOtherLab) ?? own;
}

/** Returns the other ending if this is its lab. */
export function endingOfLab(lab: ObservableLab): OtherEnding | undefined {
  const ending = endingIn(useWhatIf.getState());
  return ending?.lab === lab ? ending : undefined;
}

/** Whether the user has neither acted nor undone anything since the replay. */
export const hasSameCommands = ({ basis }: Pick<OtherEnding, 'basis'>, own: ObservableLab): boolean =>
  basis.own === own && basis.commands === own.commandLog().length;

/** Returns the lab that the user's actions go to while `lab` is displayed. */
export const ownLabOf = (lab: ObservableLab): ObservableLab => endingOfLab(lab)?.basis.own ?? lab;

/** The panel takes the place of the side column's form, so that it covers no part of the picture. */
export function openWhatIfPanel(): void {
  useUiStore.setState({ dialog: undefined, promptDismissed: true, isSideFolded: false });
  useWhatIf.setState({ isPanelOpen: true });
}
