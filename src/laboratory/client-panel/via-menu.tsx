// Shows where the active client is plugged in, and replugs it.
import { ChevronDown } from 'lucide-react';
import type { NodeId } from '#base/ids.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { Button } from '../components/button';
import { Menu } from '../components/menu';
import { MenuItem } from '../components/menu-item';
import { NodeName } from '../components/node-name';
import { useLab, useView, useViewSelector } from '../context/lab-context';
import { nodesInView } from '../context/nodes';
import { datacenterNames } from '../selectors/datacenters';
import { useActiveClientForm } from '../state/clients';
import { plugClient, plugOf, viaRegion } from '../state/plugs';
import { useUiStore } from '../state/ui-store';
import { partitionSides } from '../views/network/scene/partition-sides';

/** Names where the active client's requests go, as in `via n3`, `via auto` or `in eu`. */
export function useViaText(): string {
  const lab = useLab();
  const client = useUiStore((ui) => ui.client);
  const textOf = (): string => {
    const plug = plugOf(useUiStore.getState(), client, lab.trace.latest());
    if (plug.kind === 'region') return `in ${plug.dc}`;
    return `via ${plug.kind === 'node' ? plug.node : 'auto'}`;
  };

  // The plug depends on the form and on the cluster.
  useActiveClientForm();
  useViewSelector(textOf);
  return textOf();
}

export function ViaMenu() {
  return (
    <Menu
      trigger={
        <Button
          look="quiet"
          size="tiny"
          className="h-8! max-w-20 gap-0.5! pr-0! text-xs"
          title="The node that this client is plugged into"
        >
          <span className="truncate">{useViaText()}</span>
          <ChevronDown aria-hidden size="0.75rem" className="shrink-0" />
        </Button>
      }
    >
      <ViaMenuItems />
    </Menu>
  );
}

export function ViaMenuItems() {
  const lab = useLab();
  const { view } = useView();
  const text = useViaText();
  const client = useUiStore((ui) => ui.client);
  const key = useUiStore((ui) => ui.selectedKey);
  const nodes = nodesInView(view, lab);
  const sides = partitionSides(nodes, view);
  const replicas = key === '' ? [] : preferenceListOf(lab.config, key, view.ring.changes);

  const hintOf = (node: NodeId) => {
    const side = sides.find((each) => each.nodes.includes(node))?.name;
    const isDown = (view.nodes.get(node)?.state ?? 'live') !== 'live';
    const isJoining = view.ring.joining.includes(node);
    const notes = [replicas.includes(node) && 'replica', side, isDown && 'down', isJoining && 'still joining'];
    const hint = notes.filter(Boolean).join(' · ');
    return hint === '' ? {} : { hint };
  };

  return (
    <>
      <MenuItem checked={text === 'via auto'} onSelect={() => plugClient(lab, client, 'auto')}>
        auto: the key’s first running replica
      </MenuItem>
      {datacenterNames(lab.config).map((dc) => (
        <MenuItem key={dc} checked={text === `in ${dc}`} onSelect={() => plugClient(lab, client, viaRegion(dc))}>
          in {dc}: a live replica there
        </MenuItem>
      ))}
      {nodes.map((node) => (
        <MenuItem
          key={node}
          checked={text === `via ${node}`}
          onSelect={() => plugClient(lab, client, node)}
          {...hintOf(node)}
        >
          <NodeName node={node} />
        </MenuItem>
      ))}
    </>
  );
}
