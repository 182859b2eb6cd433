// What a cluster with regions adds to the picture: each panel's heading and footer, and the links between the panels.
import { useMemo } from 'react';
import { countLackedKeys } from '../../../../trace/facts/datacenters';
import type { LayerProps } from '../cards/use-network';
import type { ClientAnnotation } from '../scene/annotations';
import { panelLinks } from './region-labels';
import { RegionLink } from './region-link';
import { RegionPanel } from './region-panel';

interface RegionLayerProps extends LayerProps {
  readonly clients: readonly ClientAnnotation[];
}

export function RegionLayer({ frame, scene, network, view, clients }: RegionLayerProps) {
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
          client={clients
            .filter(({ node }) => panel.group.nodes.includes(node))
            .toSorted((a, b) => Number(a.isCurrent) - Number(b.isCurrent))
            .at(-1)}
        />
      ))}
    </section>
  );
}
