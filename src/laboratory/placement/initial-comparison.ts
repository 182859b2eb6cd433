// Picks the change that the placement comparison opens with: the cluster's latest ring change, or else adding a node.
import type { PlacementStep } from '#simulator/analysis/placement/hypothetical-cluster.ts';
import type { NodeSettings, RingChange, Settings } from '#simulator/trace/events/event.ts';
import type { RingView } from '#simulator/trace/views/views.ts';

export interface InitialComparison {
  readonly nodes: readonly NodeSettings[];
  readonly steps: readonly PlacementStep[];
}

export function initialComparison(
  settings: Settings,
  { members, change, changes }: Pick<RingView, 'members' | 'change' | 'changes'>,
): InitialComparison {
  const present = members.length === 0 ? settings.nodes : members;
  if (change !== undefined) return { nodes: present, steps: placementStepsFor(change) };
  const last = changes.at(-1);
  if (last?.kind === 'add')
    return { nodes: present.filter(({ id }) => id !== last.member.id), steps: placementStepsFor(last) };
  const removed =
    last?.kind === 'remove' ? allKnownMembers(settings, changes).find(({ id }) => id === last.node) : undefined;
  if (last === undefined || removed === undefined) return { nodes: present, steps: [{ do: 'add' }] };
  return { nodes: [...present, removed], steps: placementStepsFor(last) };
}

function placementStepsFor(change: RingChange): readonly PlacementStep[] {
  switch (change.kind) {
    case 'add':
      return [{ do: 'add', id: change.member.id, capacity: change.member.capacity }];
    case 'remove':
      return [{ do: 'remove', node: change.node }];
    case 'replace':
      return [{ do: 'add' }]; // a replacement would move no keys, so show an added node instead
  }
}

const allKnownMembers = (settings: Settings, changes: readonly RingChange[]): readonly NodeSettings[] => [
  ...settings.nodes,
  ...changes.flatMap((change) => (change.kind === 'remove' ? [] : [change.member])),
];
