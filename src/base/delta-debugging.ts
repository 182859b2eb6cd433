// Delta debugging (ddmin, Zeller and Hildebrandt 2002).

/**
 * Removes ever smaller chunks, down to single items, as long as the rest still fails. `fails` may have side effects.
 * REQUIRES: `whole` fails.
 */
export function shrinkFailingList<T>(whole: readonly T[], fails: (part: readonly T[]) => boolean): readonly T[] {
  let best = whole;
  for (let size = Math.ceil(whole.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < best.length;) {
      const part = [...best.slice(0, from), ...best.slice(from + size)];
      if (fails(part)) best = part;
      else from += size;
    }
  }
  return best;
}
