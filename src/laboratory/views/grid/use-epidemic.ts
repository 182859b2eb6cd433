// Chooses the failure that a large cluster's Gossip view and figure follow, and tracks the spread of its news.
import { useMemo, useState } from 'react';
import type { NodeId } from '#base/ids.ts';
import { isResponsive } from '#simulator/trace/facts/faults.ts';
import { NewsHistory } from '#simulator/trace/log/news-history.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { useLab, useView } from '../../context/lab-context';
import { useNarration } from '../../context/use-narration';
import { clockText } from '../../format/numbers';
import { useUiStore } from '../../state/ui-store';
import { shownIndexOf } from '../common/shown-index';
import { type Grouping, useGrouping } from './cell-groups';

/** The place of the node that the button offers to crash. The first nodes coordinate ring changes. */
const VICTIM_PLACE = 6;

export function useEpidemic() {
  const lab = useLab();
  const shown = useView();
  const { view, at } = shown;
  const selected = useUiStore((ui) => ui.selectedNode);
  const grouping = useGrouping(view);
  const { nodes } = grouping;

  // Of several nodes that fail together, the picture follows the same one as the story.
  const verdict = useNarration(({ beats }) =>
    beats.findLast((beat) => beat.at <= at && (beat.kind === 'marked-down' || beat.topic === 'fault')),
  );
  const narrated = verdict?.kind === 'marked-down' ? verdict.nodes[1] : undefined;
  const silent = silentNodes(view, grouping);
  const failed = [selected, narrated].find((node) => node && silent.includes(node)) ?? silent[0];

  // A node stays the subject after it recovers, so that the good news can be watched too.
  const [former, setFormer] = useState<NodeId>();
  if (failed !== undefined && failed !== former) setFormer(failed);
  const subject = failed ?? (former && view.nodes.has(former) ? former : (nodes[VICTIM_PLACE] as NodeId));

  const history = useMemo(() => new NewsHistory(lab.trace, subject), [lab, subject]);
  const spread = history.seek(shownIndexOf(lab.trace, shown));
  const isPartial = history.since > (view.nodes.get(subject)?.since ?? 0);
  const partialText = isPartial
    ? `Only nodes that heard after ${clockText(history.since)} are counted. Earlier history is not retained.`
    : undefined;

  return { grouping, nodes, view, at, spread, selected, isSilent: failed !== undefined, partialText };
}

/** Returns the nodes that are down or paused, latest first, and then those outside the largest side of a partition. */
function silentNodes(view: ClusterView, { nodes, sides }: Grouping): readonly NodeId[] {
  const sinceOf = (node: NodeId) => view.nodes.get(node)?.since ?? 0;
  const stopped = nodes.filter((node) => !isResponsive(view, node)).sort((a, b) => sinceOf(b) - sinceOf(a));
  const smallerSides = sides.toSorted((a, b) => b.nodes.length - a.nodes.length).slice(1);
  return [...stopped, ...smallerSides.flatMap((side) => side.nodes)];
}
