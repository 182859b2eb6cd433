// Card for the selected node: status, stored keys, values and hints, and cut links.

import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { isCut } from '#simulator/trace/facts/faults.ts';
import type { ClusterView, HintView } from '#simulator/trace/views/views.ts';
import { Button } from '../components/button';
import { NodeName } from '../components/node-name';
import { useActions, useLab, useView } from '../context/lab-context';
import { useCanAct } from '../context/page-context';
import { clockText } from '../format/numbers';
import { attemptsText, describePendingHints, hintAge, hintsHeldBy } from '../selectors/held-hints';
import {
  clockOffsetText,
  diskFullText,
  diskLatencyText,
  isRemoved,
  keyCountText,
  rebuildingText,
  ringRole,
} from '../selectors/node-conditions';
import { setKey } from '../state/selected-key';
import { useUiStore } from '../state/ui-store';
import { WholeValues } from '../views/network/cards/card-chips';
import { nodeStatus } from '../views/network/scene/node-status';
import { useNetworkModel } from '../views/network/scene/use-network-model';
import { utilisationOf } from '../views/network/scene/utilisation';
import { DetailCard, WrappedText } from './detail-card';

const MAX_HINTS = 8;

export function NodeCard() {
  const { view } = useView();
  const { wipeNode } = useActions();
  const canAct = useCanAct();
  const node = useUiStore((ui) => ui.selectedNode);
  const select = useUiStore((ui) => ui.select);
  const { key, isNamed } = useNetworkModel(view);
  const state = node === undefined ? undefined : view.nodes.get(node);
  if (node === undefined || state === undefined) return null;

  return (
    <DetailCard
      label="node"
      title={
        <>
          <NodeName node={node} /> · {state.state === 'crashed' ? 'crashed' : nodeStatus(node, view).text}
        </>
      }
      onClose={() => select({ selectedNode: undefined })}
      facts={{
        because: state.reason && <WrappedText text={state.reason} />,
        disk: state.full !== undefined && <WrappedText text={diskFullText(state.full)} />,
        data: state.rebuilding !== undefined && <WrappedText text={rebuildingText(state.rebuilding)} />,
        load: utilisationOf(view, node)?.description,
        ...nonDefaultNodeFields(view, node),
        state: `${state.paused ? 'paused' : state.state} since ${clockText(state.since)} · incarnation ${state.incarnation}`,
        holds:
          view.storage.get(node)?.imported === undefined
            ? `${keyCountText(state)}, ${countOf(state.hintsHeld, 'hint')} for other nodes`
            : 'an imported disk, loaded when the node starts',
        links: cutsText(view, node),
      }}
    >
      {state.state === 'crashed' && (
        <Button size="small" className="mt-2" disabled={!canAct} onClick={() => void wipeNode(node)}>
          Wipe its disk
        </Button>
      )}
      {key !== undefined && isNamed && view.versions.has(key) && (
        <section aria-label={`Values on ${node}`} className="mt-2 space-y-1 border-t border-line pt-1.5 text-xs">
          <WholeValues node={node} keyName={key} />
        </section>
      )}
      <HintList node={node} />
    </DetailCard>
  );
}

/** Returns the card's optional rows. A property with its default value is falsy, so the card omits it. */
function nonDefaultNodeFields(view: ClusterView, node: NodeId) {
  const role = ringRole(view, node);
  const { capacity = 1, rack, dc, clock, disk } = view.nodes.get(node) ?? {};
  return {
    ring: isRemoved(view, node) ? 'removed' : role !== 'member' && role,
    datacenter: dc,
    place:
      (capacity !== 1 || rack !== undefined) && `capacity ${capacity}${rack === undefined ? '' : `, rack ${rack}`}`,
    clock: clock && clockOffsetText(clock),
    'disk speed': disk && `${diskLatencyText(disk)} per access`,
  };
}

/** Lists the hints that the selected node holds for others and those that others hold for it. */
function HintList({ node }: { readonly node: NodeId }) {
  const { view } = useView();
  const held = hintsHeldBy(view.hints, node);
  const waiting = describePendingHints(view.hints, node);
  if (held.length === 0 && waiting === undefined) return null;
  return (
    <section aria-label={`Hints of ${node}`} className="mt-2 border-t border-line pt-1.5 text-xs">
      {waiting !== undefined && <p className="text-warn">◆ {waiting}</p>}
      {held.length > 0 && (
        <ul>
          {held.slice(0, MAX_HINTS).map((hint) => (
            <HintLine key={`${hint.owner} ${hint.key}`} hint={hint} />
          ))}
          {held.length > MAX_HINTS && <li className="text-ink-2">and {held.length - MAX_HINTS} more hints</li>}
        </ul>
      )}
    </section>
  );
}

function HintLine({ hint }: { readonly hint: HintView }) {
  const lab = useLab();
  const { at } = useView();
  const { age, expiresIn } = hintAge(hint, at, lab.config);
  return (
    <li>
      <button
        type="button"
        onClick={() => setKey(hint.key)}
        className="grid w-full grid-cols-[auto_minmax(0,1fr)_auto] gap-x-2 rounded-md py-px text-left hover:bg-raised"
      >
        <span>
          <span aria-hidden>◆ </span>for <NodeName node={hint.owner} />
        </span>
        <span className="truncate font-mono" title={hint.key}>
          {hint.key}
        </span>
        <span className="text-ink-2 tabular-nums">{age} old</span>
        <span className="col-start-2 col-end-4 text-ink-2">
          {expiresIn} · {attemptsText(hint)}
        </span>
      </button>
    </li>
  );
}

/** More cut directions than this are only counted. */
const MAX_NAMED_CUTS = 30;

function cutsText(view: ClusterView, node: NodeId): string {
  const cuts: string[] = [];
  for (const peer of view.links.cut.size === 0 ? [] : view.nodes.keys()) {
    if (isCut(view, node, peer)) cuts.push(`${node}→${peer}`);
    if (isCut(view, peer, node)) cuts.push(`${peer}→${node}`);
  }

  if (cuts.length === 0) return 'all connected';
  return `cut: ${cuts.length > MAX_NAMED_CUTS ? `${cuts.length.toLocaleString('en')} directions` : cuts.join(' ')}`;
}
