// The menu that a right click on a link opens: cut it, heal it or change its latency.
import { useRef } from 'react';
import { defaultLink } from '#base/default-link.ts';
import type { NodeId } from '#base/ids.ts';
import { MenuContent } from '#laboratory/components/menu-content.tsx';
import { ClusterActionMenuItem } from '#laboratory/components/menu-item.tsx';
import { useActions, useLab, useView } from '#laboratory/context/lab-context.tsx';
import { useAllows } from '#laboratory/screen/use-screen.ts';
import type { Point } from '../../picture/geometry/ring-geometry';
import { LATENCIES_MS, LinkCutItems } from './link-cut-items';

export interface LinkMenu {
  readonly from: NodeId;
  readonly to: NodeId;
  /** In px from the corner of the picture. */
  readonly at: Point;
}

export function LinkContextMenu({ from, to, at, onClose }: LinkMenu & { readonly onClose: () => void }) {
  const { config } = useLab();
  const { view } = useView();
  const { cutLink, healLink, setLinkLatency } = useActions();
  const maySlow = useAllows('slow');
  const anchor = useRef<HTMLSpanElement>(null);

  const isCut = { forth: view.links.cut.has(`${from}>${to}`), back: view.links.cut.has(`${to}>${from}`) };
  const configured = defaultLink(config, view.nodes.get(from)?.dc, view.nodes.get(to)?.dc).latency;
  const current = view.links.changed.get(`${from}>${to}`)?.link.latency ?? configured;
  const slower = LATENCIES_MS.filter((ms) => ms > configured.maxMs).map((ms) => ({ minMs: ms, maxMs: ms }));

  return (
    <>
      <span ref={anchor} className="absolute" style={{ left: at.x, top: at.y }} />
      <MenuContent
        button={anchor}
        label={`Link between ${from} and ${to}`}
        align="start"
        byKey={false}
        onClose={onClose}
      >
        <LinkCutItems {...{ from, to, isCut }} canHeal={isCut.forth || isCut.back} cut={cutLink} heal={healLink} />
        {maySlow && <hr className="my-1 border-line" />}
        {(maySlow ? [configured, ...slower] : []).map((latency) => (
          <ClusterActionMenuItem
            key={latency.maxMs}
            checked={latency.minMs === current.minMs && latency.maxMs === current.maxMs}
            onSelect={() => void setLinkLatency(from, to, latency)}
          >
            {latency === configured ? 'Default latency' : `Slow: ${latency.maxMs} ms one way`}
          </ClusterActionMenuItem>
        ))}
      </MenuContent>
    </>
  );
}
