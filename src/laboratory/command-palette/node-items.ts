// Command palette items for each node and datacenter.

import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { currentNodes } from '../context/nodes';
import type { PaletteItem } from '../context/products';
import { datacenterNames } from '../selectors/datacenters';
import { hintsHeldBy } from '../selectors/held-hints';
import { openDialog, type UiState, useUiStore } from '../state/ui-store';
import type { PaletteContext } from './palette-item';

const MAX_NODES = 64;

export const nodeItems = (context: PaletteContext): readonly PaletteItem[] => [
  ...currentNodes(context.lab)
    .slice(0, MAX_NODES)
    .flatMap((node) => [
      ...lifecycleItems(context, node),
      ...diskItems(context, node),
      ...membershipItems(context, node),
    ]),
  ...datacenterNames(context.lab.config).flatMap((dc) => datacenterItems(context, dc)),
];

const datacenterItems = ({ actions, canAct }: PaletteContext, dc: string): readonly PaletteItem[] =>
  Object.entries({
    Isolate: actions.isolateDatacenter,
    Heal: actions.healDatacenter,
    Crash: actions.killDatacenter,
    Restart: actions.startDatacenter,
  }).map(([verb, act]) => ({
    label: `${verb} datacenter ${dc}`,
    words: ['region', 'dc', ...(verb === 'Crash' ? ['kill'] : [])],
    disabled: !canAct,
    run: () => void act(dc),
  }));

function lifecycleItems({ view, actions, canAct }: PaletteContext, node: NodeId): readonly PaletteItem[] {
  const disabled = !canAct;
  const state = view.nodes.get(node);
  const isLive = state?.state === 'live';
  return [
    isLive
      ? { label: `Crash ${node}`, words: ['kill', 'stop'], disabled, run: () => void actions.killNode(node) }
      : { label: `Restart ${node}`, disabled, run: () => void actions.startNode(node) },
    { label: `Select ${node}`, run: () => useUiStore.getState().select({ selectedNode: node }) },
    {
      label: `${state?.paused === true ? 'Resume' : 'Pause'} ${node}`,
      disabled: disabled || !isLive,
      run: () => void actions.togglePause(node),
    },
    {
      label: `Isolate ${node}`,
      words: ['cut', 'partition'],
      disabled,
      run: () => void actions.isolateNode(node),
    },
    { label: `Heal all links of ${node}`, disabled, run: () => void actions.rejoinNode(node) },
    { label: `Clock and disk of ${node}…`, disabled, run: () => openDialog('conditions', { selectedNode: node }) },
  ];
}

function diskItems({ view, actions, canAct }: PaletteContext, node: NodeId): readonly PaletteItem[] {
  const disabled = !canAct;
  const hints = hintsHeldBy(view.hints, node);
  const showForNode = (choice: Partial<UiState>) => {
    const { choose, select } = useUiStore.getState();
    choose({ stage: 'ring', phoneTab: 'inspect', ...choice });
    select({ selectedNode: node });
  };
  return [
    { label: `Wipe the disk of ${node}`, disabled, run: () => void actions.wipeNode(node) },
    { label: `Flip a bit in the log of ${node}`, disabled, run: () => void actions.flipBit(node, 'log') },
    { label: `Export the disk of ${node}`, disabled, run: () => void actions.exportDisk(node) },
    { label: `Import a disk for ${node}…`, disabled, run: () => showForNode({ stage: 'storage', phoneTab: 'ring' }) },
    ...(hints.length === 0
      ? []
      : [
          {
            label: `Show the ${countOf(hints.length, 'hint')} stored on ${node}`,
            words: ['hinted handoff', ...hints.map(({ owner }) => owner)],
            run: () => showForNode({}),
          },
        ]),
  ];
}

function membershipItems({ canAct }: PaletteContext, node: NodeId): readonly PaletteItem[] {
  const disabled = !canAct;
  const selection = { selectedNode: node };
  return [
    { label: `Remove ${node} from the ring…`, disabled, run: () => openDialog('remove-node', selection) },
    { label: `Replace ${node} with a new node…`, disabled, run: () => openDialog('replace-node', selection) },
  ];
}
