// A key's clockwise walk as a row of steps, and the form of that row which fits a width. It is not to scale.
import type { NodeId } from '../../../base/ids';
import { truncateMiddle } from '../../../base/text/truncate';
import type { Ring } from '../../../lab/settings/ring-queries';
import { ordinal, passedTokens, walkPreferenceList } from '../ring/geometry/key-walk';
import { estimateWidth } from '../ring/geometry/text-fit';

export interface WalkStep {
  /** `more` stands for the replicas and fallbacks that have no room. */
  readonly kind: 'replica' | 'fallback' | 'skipped' | 'more';
  /** The words above and below the token. */
  readonly name: string;
  readonly role: string;
  /** Undefined if the step stands for several tokens. */
  readonly node?: NodeId;
  /** The position in the preference list, from 1. */
  readonly rank?: number;
  /** Its angle on the ring, from the key. */
  readonly angle: number;
}

export interface Walk {
  /** The key's angle on the ring. */
  readonly start: number;
  readonly steps: readonly WalkStep[];
}

const MAX_NAME_CHARACTERS = 8;

export function walkOf(ring: Ring, token: bigint, replicas: readonly NodeId[], fallbacks: readonly NodeId[]): Walk {
  const { start, stops } = walkPreferenceList(ring.tokens, ring.placeOf(token), [...replicas, ...fallbacks]);
  const steps = passedTokens(ring.tokens, start, stops).map(({ node, angle, stop }): WalkStep => {
    const step = { node, name: truncateMiddle(node, MAX_NAME_CHARACTERS), angle: angle - start };
    if (stop === undefined) return { ...step, kind: 'skipped', role: 'skipped' };
    if (stop.rank > replicas.length) return { ...step, kind: 'fallback', role: 'fallback', rank: stop.rank };
    return { ...step, kind: 'replica', role: ordinal(stop.rank), rank: stop.rank };
  });
  return { start, steps };
}

export const roleFontPx = (fontPx: number): number => Math.max(12, 0.86 * fontPx);
export const badgeWidth = (name: string, fontPx: number): number => estimateWidth(name, fontPx) + 0.9 * fontPx;

const GAP_PX = 4;
const UNLABELLED_PX = 10;

const widthOf = ({ name, role }: WalkStep, fontPx: number): number =>
  name === '' ? UNLABELLED_PX : Math.max(badgeWidth(name, fontPx), estimateWidth(role, roleFontPx(fontPx))) + GAP_PX;

function withSkipsJoined(steps: readonly WalkStep[]): readonly WalkStep[] {
  return steps.flatMap((step, i) => {
    if (step.kind !== 'skipped') return step;
    if (steps[i - 1]?.kind === 'skipped') return [];

    const count = steps.slice(i).findIndex(({ kind }) => kind !== 'skipped');
    return count > 1 ? { kind: 'skipped', name: `${count}×`, role: step.role, angle: step.angle } : step;
  });
}

/** Yields ever shorter forms. Skipped tokens are joined, lose their words, and go before any replica does. */
function* formsOf(steps: readonly WalkStep[]): Generator<readonly WalkStep[]> {
  const joined = withSkipsJoined(steps);
  const stops = steps.filter(({ kind }) => kind !== 'skipped');
  yield steps;
  yield joined;
  yield joined.map((step) => (step.kind === 'skipped' ? { ...step, name: '', role: '' } : step));
  yield stops;

  const angle = stops.at(-1)?.angle ?? 0;
  for (let kept = stops.length - 1; kept >= 0; kept--)
    yield [...stops.slice(0, kept), { kind: 'more', name: `+${stops.length - kept}`, role: 'more', angle }];
}

/** Returns the longest form of the steps that fits between `left` and `right`, each with the x of its centre. */
export function placeSteps(steps: readonly WalkStep[], left: number, right: number, fontPx: number) {
  for (const form of formsOf(steps)) {
    const spare = form.reduce((rest, step) => rest - widthOf(step, fontPx), right - left);
    if (spare < 0) continue;

    let end = left;
    return form.map((step) => {
      const width = widthOf(step, fontPx) + spare / form.length;
      end += width;
      return { ...step, x: end - width / 2 };
    });
  }
  return [];
}
