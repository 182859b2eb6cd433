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
  const { stage, selectedNode: node, keptFigure: figure, gossip, merkle, ...ui } = useUiStore.getState();
  const { selectionOf, pictureOf } = rulesOf(stage);
  // In the other views, the key decides the captions, which a move must not change.
  const key = pictureOf === 'key' ? ui.selectedKey : ui.narratedKey;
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
