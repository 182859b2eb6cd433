// The beat for a put that replaces siblings with a value that lacks some of their changes.
import { versionId } from '../events/causality';
import type { ValueSummary } from '../events/event';
import { droppedChanges } from '../facts/sibling-changes';
import { forkOf } from '../projections/version-graph';
import type { ClusterFacts } from './cluster-facts';
import type { StatementOfKind } from './statements/statement';
import type { StoryRequest } from './story-request';

/** Undefined if nothing is dropped, or unless the trace has the whole values and the siblings' common ancestor. */
export function findDroppedChanges(
  { received: { key, request } }: StoryRequest,
  facts: ClusterFacts,
): StatementOfKind<'changes-dropped'> | undefined {
  const { view, settings } = facts;
  if (settings?.consistency !== 'ap' || settings.conflicts === 'last-write-wins' || !facts.isFullyTraced)
    return undefined;

  const history = view.versions.get(key);
  const dot = view.requests.recent.get(request)?.minted;
  const write = dot && facts.write(key, dot);
  if (history === undefined || write?.value === undefined || write.parents.length < 2) return undefined;

  const siblings = [...history.versions.values()].filter(({ id }) => write.parents.includes(id));
  const ancestor = forkOf(write.parents, history.versions);
  if (ancestor?.value === undefined || wereMergedByStore(key, write.parents, facts)) return undefined;
  if (![ancestor, write, ...siblings].every(({ value }) => value === undefined || isWhole(value))) return undefined;

  const [base, written, ...values] = [ancestor, write, ...siblings].map(({ value }) => value && parse(value));
  const dropped = droppedChanges(base, values, written);
  const drops = siblings.flatMap((sibling, i) => {
    const changes = dropped[i] ?? [];
    return changes.length === 0 ? [] : { sibling: facts.name(key, sibling, [write]), changes };
  });
  if (drops.length === 0) return undefined;

  return {
    kind: 'changes-dropped',
    write: facts.name(key, write, siblings),
    ancestor: facts.name(key, ancestor),
    drops,
  };
}

/** A client that has read the store's merge edits one value, and does not choose between siblings. */
function wereMergedByStore(key: string, ids: readonly string[], { view }: ClusterFacts): boolean {
  return [...view.requests.recent.values()].some(
    ({ key: read, merged, siblings = [] }) =>
      read === key && merged !== undefined && siblings.every(({ dot }) => ids.includes(versionId(dot))),
  );
}

const isWhole = ({ type, preview }: ValueSummary): boolean => type !== 'bytes' && !preview.endsWith('…');

const parse = ({ type, preview }: ValueSummary): unknown => (type === 'json' ? JSON.parse(preview) : preview);
