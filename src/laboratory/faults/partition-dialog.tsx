// Dialog for creating a partition by selecting one side: the keyboard and touch alternative to the ring's lasso.

import { useState } from 'react';
import { isLargeCluster } from '#base/cluster-size.ts';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { useActions, useLab, useViewSelector } from '../context/lab-context';
import { useNodes } from '../context/nodes';
import { useCanAct } from '../context/page-context';
import { useShows } from '../screen/use-screen';
import { plugOf } from '../state/plugs';
import { useUiStore } from '../state/ui-store';
import { useSubject } from '../views/common/use-subject';
import { NodePicker } from './node-picker';

/**
 * Proposes the selected node, or else a side that separates the first two clients: the first one's node and those that
 * follow it, up to half of the cluster. With regions, it proposes the first client's region.
 */
function proposedSide(view: ClusterView, nodes: readonly NodeId[]): readonly NodeId[] {
  const ui = useUiStore.getState();
  if (ui.selectedNode !== undefined) return [ui.selectedNode];

  const [first, second] = ui.clients.slice(0, 2).map((client) => plugOf(ui, client, view));
  if (first?.kind !== 'node' || second?.kind !== 'node' || first.node === second.node) return [];
  if (isLargeCluster(nodes.length)) return [first.node];

  const regionOf = (node: NodeId) => view.nodes.get(node)?.dc;
  if (regionOf(first.node) !== regionOf(second.node))
    return nodes.filter((node) => regionOf(node) === regionOf(first.node));

  const start = nodes.indexOf(first.node);
  const following = [...nodes.slice(start), ...nodes.slice(0, start)].filter((node) => node !== second.node);
  return following.slice(0, Math.floor(nodes.length / 2));
}

export function PartitionDialog({ onClose }: { readonly onClose: () => void }) {
  const nodes = useNodes();
  const { setSides } = useActions();
  const canAct = useCanAct();
  const lab = useLab();
  const { config } = lab;
  const [chosen, setChosen] = useState(() => proposedSide(lab.trace.latest(), nodes));

  const { key = '' } = useSubject();
  const changes = useViewSelector(({ view }) => view.ring.changes);
  const replicas = useShows('user-text') && key !== '' ? preferenceListOf(config, key, changes) : [];

  const members = new Set(chosen);
  const side = nodes.filter((node) => members.has(node));
  const others = nodes.filter((node) => !members.has(node));
  const sideText = (all: readonly NodeId[]) =>
    isLargeCluster(nodes.length) ? countOf(all.length, 'node') : joinWithAnd(all);
  const hasEmptySide = side.length === 0 || others.length === 0;
  return (
    <DialogFrame
      title="Make a partition"
      description="Nodes can reach only their own side of the partition until the links are healed. A client stays on the side of its node."
      onClose={onClose}
      footer={
        <>
          <span role="status" className="mr-auto min-w-0 break-words text-ink-2">
            {hasEmptySide ? 'Choose the nodes for one side.' : `${sideText(side)} apart from ${sideText(others)}`}
          </span>
          <Button
            look="primary"
            disabled={!canAct || hasEmptySide}
            onClick={() => {
              onClose();
              void setSides(side, others);
            }}
          >
            Create partition
          </Button>
        </>
      }
    >
      <NodePicker
        multiple
        focusFirst
        label="One side"
        nodes={nodes}
        chosen={side}
        replicas={replicas}
        onChoose={setChosen}
      />
      {replicas.length > 0 && (
        <p className="mt-2 text-xs wrap-anywhere text-ink-2">
          <span aria-hidden className="text-accent">
            ●
          </span>{' '}
          Replicas of {shortKey(key, []).text}: {joinWithAnd(replicas)}
        </p>
      )}
    </DialogFrame>
  );
}
