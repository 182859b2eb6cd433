// The selection as the story and the log of views both read it, so that a shared run is narrated as the live one was.
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { ViewChange } from '#simulator/lab/runs/run-file.ts';
import type { SelectedReplicas } from '#simulator/trace/story/merkle-beats.ts';
import { currentNodes } from '../context/nodes';
import { useUiStore } from '../state/ui-store';
import { rulesOf } from '../views/view-table';

/** The view on the stage, and what the user has selected for it. */
export type OpenView = Omit<ViewChange, 'at' | 'after'> & SelectedReplicas;

export function openView(lab: ObservableLab): OpenView {
  // Not the key of a move, which must not change the captions.
  const { stage, selectedNode: node, narratedKey: key, keptFigure: figure, gossip, merkle } = useUiStore.getState();
  const { selectionOf } = rulesOf(stage);
  if (selectionOf === undefined) return { stage };

  const cluster = {
    view: lab.trace.latest(),
    // Few views ask, and a cluster can have 10,000 nodes.
    get nodes() {
      return currentNodes(lab);
    },
    settings: lab.config,
  };
  return { stage, ...selectionOf({ node, key, figure, gossip, merkle }, cluster) };
}
