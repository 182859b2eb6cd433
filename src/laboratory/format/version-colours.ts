// Assigns each version of a key a colour, which it keeps in every view. None is red, amber or green. Colours repeat, so
// use them only together with the version's value or label.

export const VERSION_COLOURS = 6;

/** Returns the colour index of the version with a label such as `D3`. */
export const versionColourIndex = (label: string): number => (Number(label.slice(1)) - 1) % VERSION_COLOURS;

/** Orders labels such as `D2` and `D10` by age. Every view lists siblings in this order. */
export const compareLabels = (a = 'D0', b = 'D0'): number => Number(a.slice(1)) - Number(b.slice(1));

/** `ink` is for text and outlines, on `soft` or on the page. Without an index, the colours are neutral. */
export const versionColours = (index: number | undefined): { readonly ink: string; readonly soft: string } =>
  index === undefined
    ? { ink: 'var(--ink)', soft: 'var(--raised)' }
    : { ink: `var(--version-${index})`, soft: `var(--version-${index}-soft)` };

/** The style of an element in which all versions have the neutral colours. */
export const NEUTRAL_VERSIONS: Readonly<Record<string, string>> = Object.fromEntries(
  Array.from({ length: VERSION_COLOURS }, (_, i) => [
    [`--version-${i}`, 'var(--ink)'],
    [`--version-${i}-soft`, 'var(--raised)'],
  ]).flat(),
);

/** Sets the variables that `VERSION_LOOK` uses. */
export function versionVariables(index: number | undefined): Readonly<Record<string, string>> {
  const { ink, soft } = versionColours(index);
  return { '--version': ink, '--version-soft': soft };
}

/** The classes of a box in its version's colours. */
export const VERSION_LOOK = 'border-(--version) bg-(--version-soft)';
