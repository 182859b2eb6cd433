// Dialog for cutting or healing a link by choosing its endpoints: the keyboard alternative to clicking it.
import { useState } from 'react';
import type { NodeId } from '#base/ids.ts';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { useActions, useView } from '../context/lab-context';
import { useNodes } from '../context/nodes';
import { useCanAct } from '../context/page-context';
import { useUiStore } from '../state/ui-store';
import { NodePicker } from './node-picker';

export function CutLinkDialog({ onClose }: { readonly onClose: () => void }) {
  const nodes = useNodes();
  const { view } = useView();
  const { cutLink, healLink } = useActions();
  const canAct = useCanAct();
  const [source, setSource] = useState(() => {
    const { selectedNode } = useUiStore.getState();
    return selectedNode === undefined ? nodes.slice(0, 1) : ([selectedNode] as readonly NodeId[]);
  });
  const [target, setTarget] = useState<readonly NodeId[]>([]);
  const [from] = source;
  const [to] = target;

  // A node may leave the cluster while the dialog is open.
  const isKnownNode = (node: NodeId | undefined): node is NodeId => node !== undefined && nodes.includes(node);
  const chosen = isKnownNode(from) && isKnownNode(to) && from !== to ? { from, to } : undefined;
  const isForwardCut = chosen !== undefined && view.links.cut.has(`${chosen.from}>${chosen.to}`);
  const isReverseCut = chosen !== undefined && view.links.cut.has(`${chosen.to}>${chosen.from}`);

  const applyToLink = (action: (from: NodeId, to: NodeId) => Promise<void>) => {
    if (chosen === undefined) return;
    void action(chosen.from, chosen.to);
    onClose();
  };

  const state =
    isForwardCut && isReverseCut ? 'is cut' : isForwardCut || isReverseCut ? 'is cut in one direction' : 'is connected';
  return (
    <DialogFrame
      title="Cut a link"
      description="A cut link drops messages, including in-flight messages that are due to arrive while it is cut."
      onClose={onClose}
      footer={
        <>
          <span aria-live="polite" className="mr-auto text-ink-2">
            {chosen === undefined ? 'Choose two different nodes.' : `${chosen.from} – ${chosen.to} ${state}.`}
          </span>
          {(isForwardCut || isReverseCut) && (
            <Button disabled={!canAct} onClick={() => applyToLink(healLink)}>
              Heal
            </Button>
          )}
          <Button
            disabled={!canAct || chosen === undefined || isForwardCut}
            onClick={() => applyToLink((a, b) => cutLink(a, b, true))}
          >
            Cut {chosen === undefined ? 'one way' : `${chosen.from} → ${chosen.to}`}
          </Button>
          <Button
            look="primary"
            disabled={!canAct || chosen === undefined || (isForwardCut && isReverseCut)}
            onClick={() => applyToLink(cutLink)}
          >
            Cut both ways
          </Button>
        </>
      }
    >
      <div className="space-y-3">
        <NodePicker label="From" nodes={nodes} chosen={source} onChoose={setSource} />
        <NodePicker label="To" nodes={nodes} chosen={target} without={from} focusFirst onChoose={setTarget} />
      </div>
    </DialogFrame>
  );
}
