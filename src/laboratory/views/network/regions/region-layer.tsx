// What a cluster with regions adds to the picture: each panel's heading and footer, and the links between the panels.
import { useMemo } from 'react';
import type { NodeId } from '#base/ids.ts';
import { countLackedKeys } from '#simulator/trace/facts/datacenters.ts';
import type { LayerProps } from '../cards/use-network';
import { panelLinks } from './region-labels';
import { RegionLink } from './region-link';
import { RegionPanel } from './region-panel';

interface RegionLayerProps extends LayerProps {
  /** The clients that are drawn, each with its node. */
  readonly docks: readonly { readonly node: NodeId }[];
}

export function RegionLayer({ frame, scene, network, view, docks }: RegionLayerProps) {
  const { panels } = network;
  const links = useMemo(() => panelLinks(panels), [panels]);
  const hasControls = scene.controls !== 'none';
  const hasTiles = frame.fixed?.card === undefined;
  const lacked = countLackedKeys(
    view,
    frame.groups.map(({ name }) => name),
  );
  const keyName = scene.hidesUserText ? undefined : scene.selectedKey?.name;

  return (
    <section aria-label="Regions" className="pointer-events-none absolute inset-0">
      {links.map((link) => (
        <RegionLink key={`${link.a.group.name} ${link.b.group.name}`} {...link} {...{ view, hasControls }} />
      ))}
      {panels.map((panel) => (
        <RegionPanel
          key={panel.group.name}
          {...{ panel, view, hasControls, keyName, hasTiles }}
          lackedKeys={lacked.get(panel.group.name) ?? 0}
          hasDock={docks.some(({ node }) => panel.group.nodes.includes(node))}
        />
      ))}
    </section>
  );
}
