// The buttons on each node's rim: kill or start it, and isolate or reconnect it.
import { Link2, Play, Power, Scissors } from 'lucide-react';
import type { NodeId } from '../../../base/ids';
import type { ClusterView } from '../../../trace/views/views';
import { ignoreDoubleClick } from '../../browser/single-click';
import { useActions } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { type Box, boxAround } from './label-placement';
import { clamp, pointAtAngle, TURN } from './ring-geometry';
import type { RingFrame } from './use-ring-scene';

const SIZE = 24;

/** The buttons face outwards, away from the links, and stay above the node's status and value. */
export function nodeButtonBoxes({ layout, points }: RingFrame, node: NodeId, scale: number): readonly Box[] {
  const { centre, nodeRadius } = layout;
  const at = points.get(node) ?? centre;
  const size = SIZE * Math.min(scale, 1.2);
  const reach = nodeRadius + size / 4;
  const spread = Math.asin((size / 2 + 1) / reach);
  const facing = clamp(Math.atan2(at.x - centre.x, centre.y - at.y), -TURN / 6.5, TURN / 6.5);
  // The kill button is the upper one on both sides of the ring.
  const turns = facing < -0.1 ? [spread, -spread] : [-spread, spread];
  return turns.map((turn) => boxAround(pointAtAngle(at, reach, facing + turn), size, size));
}

interface NodeButtonsProps {
  readonly frame: RingFrame;
  readonly view: ClusterView;
  readonly scale: number;
}

export function NodeButtons({ frame, view, scale }: NodeButtonsProps) {
  const actions = useActions();
  if (!useCanAct()) return null;
  return frame.nodes.flatMap((node) => {
    const isLive = view.nodes.get(node)?.state === 'live';
    const peers = frame.nodes.filter((peer) => peer !== node);
    const isIsolated = peers.every(
      (peer) => view.links.cut.has(`${node}>${peer}`) && view.links.cut.has(`${peer}>${node}`),
    );
    const power = isLive
      ? { verb: 'Kill', Icon: Power, act: actions.killNode, undoes: false }
      : { verb: 'Start', Icon: Play, act: actions.startNode, undoes: true };
    const network = isIsolated
      ? { verb: 'Reconnect', Icon: Link2, act: actions.rejoinNode, undoes: true }
      : { verb: 'Isolate', Icon: Scissors, act: actions.isolateNode, undoes: false };
    const boxes = nodeButtonBoxes(frame, node, scale);
    return (peers.length === 0 ? [power] : [power, network]).map(({ verb, Icon, act, undoes }, i) => (
      <button
        // The key stays the same when the verb changes, so that the button keeps the focus.
        key={`${node} ${i === 0 ? 'power' : 'network'}`}
        type="button"
        aria-label={`${verb} node ${node}`}
        title={`${verb} ${node}`}
        className={`absolute grid min-h-0! min-w-0! place-items-center rounded-full border ${undoes ? 'border-accent bg-accent text-accent-ink' : 'border-line-strong bg-panel text-ink-2 hover:border-bad hover:text-bad'}`}
        style={{ left: boxes[i]?.x, top: boxes[i]?.y, width: boxes[i]?.width, height: boxes[i]?.height }}
        onClick={ignoreDoubleClick(() => void act(node))}
      >
        <Icon aria-hidden size="55%" />
      </button>
    ));
  });
}
