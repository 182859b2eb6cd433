// The links of one node in the accessible list, with buttons that cut and heal them.
import type { NodeId } from '#base/ids.ts';
import { Button } from '#laboratory/components/button.tsx';
import { useActions, useView } from '#laboratory/context/lab-context.tsx';
import { useCanAct } from '#laboratory/context/page-context.tsx';

export function LinkButtons({ node, others }: { readonly node: NodeId; readonly others: readonly NodeId[] }) {
  const { view } = useView();
  const { cutLink, healLink } = useActions();
  const canAct = useCanAct();

  return (
    <ul className="mt-1 space-y-1 pl-3">
      {others.map((other) => {
        const isOutboundCut = view.links.cut.has(`${node}>${other}`);
        const isInboundCut = view.links.cut.has(`${other}>${node}`);
        const state =
          isOutboundCut && isInboundCut
            ? 'cut'
            : isOutboundCut
              ? `cut towards ${other}`
              : isInboundCut
                ? `cut from ${other}`
                : 'connected';
        return (
          <li key={other}>
            <span>
              {node} – {other}: {state}
            </span>
            <span className="flex flex-wrap gap-1">
              {isOutboundCut || isInboundCut ? (
                <Button size="small" disabled={!canAct} onClick={() => void healLink(node, other)}>
                  Heal {node} – {other}
                </Button>
              ) : (
                <Button size="small" disabled={!canAct} onClick={() => void cutLink(node, other)}>
                  Cut {node} – {other}
                </Button>
              )}
              {!isOutboundCut && (
                <Button size="small" disabled={!canAct} onClick={() => void cutLink(node, other, true)}>
                  Cut {node} → {other}
                </Button>
              )}
            </span>
          </li>
        );
      })}
    </ul>
  );
}
