// One sentence about a key. It takes the caption's place when the user chooses another key than the caption is about.
import { joinWithAnd } from '#base/text/format-list.ts';
import { hasUnreportedKeys, hasUntracedLoad, keyStateOf } from '../facts/replicas';
import { shortKey } from '../text/short-value';
import { isGeneratedKey } from '../views/load-views';
import type { ClusterView } from '../views/views';

const MAX_NAMED_SIBLINGS = 3;

export function keyHeadlineText(view: ClusterView, key: string): string {
  const state = stateText(view, key);
  return `Now showing ${shortKey(key, view.versions.keys()).text}${state === undefined ? '' : `, ${state}`}.`;
}

/** Undefined if the trace may lack the key's writes. */
function stateText(view: ClusterView, key: string): string | undefined {
  // The versions of such a key change faster than a sentence can be read.
  if (isGeneratedKey(view.loads, key)) return 'a key of the generated traffic';
  if (hasUntracedLoad(view, key) || hasUnreportedKeys(view)) return undefined;

  const { siblings } = keyStateOf(view, key);
  const [only] = siblings;
  if (only === undefined) return 'which has no value';
  if (siblings.length > MAX_NAMED_SIBLINGS) return `which has ${siblings.length} siblings`;

  const labels = siblings.map(({ label }) => label).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  if (siblings.length > 1) return `which has the siblings ${joinWithAnd(labels)}`;
  return only.value === undefined ? 'which has been deleted' : `whose current version is ${only.label}`;
}
