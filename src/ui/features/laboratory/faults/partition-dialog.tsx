// Dialog for creating a partition by selecting one side: the keyboard and touch alternative to the ring's lasso.

import { useState } from 'react';
import { isLargeCluster } from '../../../../base/cluster-size';
import type { NodeId } from '../../../../base/ids';
import { countOf } from '../../../../base/text/count-of';
import { joinWithAnd } from '../../../../base/text/format-list';
import { preferenceListOf } from '../../../../lab/settings/ring-queries';
import { shortKey } from '../../../../trace/text/short-value';
import { Button } from '../../../components/button';
import { DialogFrame } from '../../../components/dialog-frame';
import { useActions, useLab, useViewSelector } from '../../../context/lab-context';
import { useNodes } from '../../../context/nodes';
import { useCanAct } from '../../../context/page-context';
import { useShows } from '../../../session/use-screen';
import { useActiveClientForm } from '../../../state/clients';
import { useUiStore } from '../../../state/ui-store';
import { useSubject } from '../../../views/common/use-subject';
import { NodePicker } from './node-picker';

export function PartitionDialog({ onClose }: { readonly onClose: () => void }) {
  const nodes = useNodes();
  const { partition } = useActions();
  const canAct = useCanAct();
  const [chosen, setChosen] = useState<readonly NodeId[]>(() => {
    const { selectedNode } = useUiStore.getState();
    return selectedNode === undefined ? [] : [selectedNode];
  });

  const { config } = useLab();
  const displayedKey = useSubject().key;
  const formKey = useActiveClientForm().key;
  const key = displayedKey ?? formKey;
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
      description="Nodes can reach only their own side of the partition until the links are healed. Clients can reach every node."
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
              void partition([side]);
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
