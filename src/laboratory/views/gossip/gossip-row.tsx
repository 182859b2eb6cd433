// The row of gossip: the membership tables in miniature, and what the failure detectors believe.
import { useMemo } from 'react';
import type { NodeId } from '#base/ids.ts';
import { type GossipFinding, gossipFinding, gossipFindingText } from '#simulator/trace/headlines/gossip-finding.ts';
import { gossipingNodes } from '#simulator/trace/headlines/gossip-focus.ts';
import { MAX_OBSERVERS } from '#simulator/trace/projections/membership.ts';
import { useLab, useQuietView, useViewSelector } from '../../context/lab-context';
import { useNodes } from '../../context/nodes';
import { RowContent } from '../common/row-content';
import { BeliefSquares, orderedBySide, type Tone, toneOf } from './belief-squares';

const SIZE = 38;
const MAX_COLUMNS = 8;

export function GossipRow() {
  const shown = useQuietView();
  const allNodes = useNodes();
  const { finding, sample } = useMemo(() => {
    const { view } = shown;
    const cluster = { view, nodes: gossipingNodes({ view, nodes: allNodes }) };
    const finding = gossipFinding(cluster);
    const isTracked = (node: NodeId) => view.membership.size < MAX_OBSERVERS || view.membership.has(node);
    return { finding, sample: sampleOf(orderedBySide(cluster).filter(isTracked), finding) };
  }, [shown, allNodes]);

  return (
    <RowContent finding={gossipFindingText(finding)}>
      <Miniature nodes={sample} />
    </RowContent>
  );
}

/** Picks evenly spaced nodes, one of which the finding is about. */
function sampleOf(nodes: readonly NodeId[], finding: GossipFinding): readonly NodeId[] {
  if (nodes.length <= MAX_COLUMNS) return nodes;

  const stride = nodes.length / MAX_COLUMNS;
  const sample = Array.from({ length: MAX_COLUMNS }, (_, i) => nodes[Math.floor(i * stride)] ?? []).flat();
  const subject = 'subjects' in finding ? finding.subjects[0] : undefined;
  if (subject === undefined || sample.includes(subject)) return sample;
  return sample.with(Math.floor(nodes.indexOf(subject) / stride), subject);
}

/** Renders again only when a square changes its colour. */
function Miniature({ nodes }: { readonly nodes: readonly NodeId[] }) {
  const { config: settings } = useLab();
  const tones = useViewSelector(({ view, at }) => {
    const state = { view, at, nodes, settings };
    return nodes.flatMap((observer) => nodes.map((subject) => toneOf(state, observer, subject))).join();
  });
  if (nodes.length === 0) return null;

  return (
    <g transform="translate(1 1)">
      <BeliefSquares tones={tones.split(',') as Tone[]} columns={nodes.length} pitch={SIZE / nodes.length} />
    </g>
  );
}
