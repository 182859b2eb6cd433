// What the picture is about at this moment: the selected key, the followed request and the beat.

import { useContext } from 'react';
import type { NodeId } from '#base/ids.ts';
import { useLab } from '#laboratory/context/lab-context.tsx';
import type { Guide } from '#laboratory/guidance/guidance.ts';
import type { DiagramPart } from '#laboratory/guidance/parts.ts';
import { OnSlide, useScreen, useShows } from '#laboratory/screen/use-screen.ts';
import { useDisplayedLab } from '#laboratory/state/what-if.ts';
import { fallbacksOf } from '#simulator/trace/facts/home-replicas.ts';
import { isFillKey } from '#simulator/trace/facts/sample-writes.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { ClusterView, RequestView } from '#simulator/trace/views/views.ts';
import { angleOf, type Point, pointAtAngle, TURN } from '../../picture/geometry/ring-geometry';
import { hasNodeColours } from '../layout/network-mode';
import type { HeatSlice } from './heat';
import { joinSamples } from './join';
import { listStoredKeys } from './keys-held';
import { useShownBeat } from './large-ring';
import type { MovingArc } from './moving-arcs';
import { type MovingKey, movingKeys } from './moving-keys';
import { latestQuorums, participantsOf, type Quorum } from './participants';
import { keyPlacement } from './selected-key';
import { type ShownKey, type ShownParts, shownPartsOf, withoutHiddenMarks } from './shown-scene';
import { hasControls, type NetworkFrame } from './use-network-frame';
import { useNetworkModel } from './use-network-model';

export interface KeyDot {
  readonly key: string;
  readonly at: Point;
  readonly siblings: boolean;
  /** Set if a lesson step highlights the nodes' load. */
  readonly owner?: NodeId | undefined;
  /** Set if a ring change gives the key's range to this node. */
  readonly gainer?: NodeId | undefined;
  /** Whether it is the key that a join follows. */
  readonly isSample?: boolean;
}

export interface NetworkScene {
  /** The parts that the lesson step highlights. */
  readonly highlights: readonly DiagramPart[];
  readonly dots: readonly KeyDot[];
  /** The beat that the caption describes. */
  readonly beat: Beat | undefined;
  /** The followed request, while it is open or the caption describes it. */
  readonly request: RequestView | undefined;
  /** The request whose timers are drawn. A lesson step keeps it after it has finished. */
  readonly timed: RequestView | undefined;
  /** The nodes that take part in `request`. */
  readonly parts: ReadonlySet<NodeId>;
  /** The nodes that stand out: those of the beat, or else of the request. */
  readonly active: ReadonlySet<NodeId>;
  /** How a ring change is drawn: as a few named keys, or in a lesson as one arrow per finished transfer. */
  readonly transfers: 'keys' | 'arrows' | undefined;
  /** The node whose join the caption announces. Its ranges stand out. */
  readonly joined: NodeId | undefined;
  /** The keys that illustrate the frame's join, in the order of their senders. */
  readonly samples: readonly MovingKey[];
  /** True while a live class hides what students typed. */
  readonly hidesUserText: boolean;
  /** The buttons on the cards. A lesson step and a slide have none, and a first visit only the power buttons. */
  readonly controls: 'none' | 'power' | 'all';
  /** Above a row of fault buttons, the cards use their own buttons' room for words such as "stale". */
  readonly cardControls: NetworkScene['controls'];
  /** The read and write quorums to highlight. Empty unless a lesson step asks for them. */
  readonly quorums: readonly Quorum[];
  /** It is not named if a student may have typed its name and that must stay hidden. */
  readonly selectedKey: ShownKey | undefined;
  readonly shows: ShownParts;
  /** The heat map that a large cluster draws as its hash ring. */
  readonly heat?: readonly HeatSlice[] | undefined;
}

const MAX_KEY_DOTS = 400;
const MAX_TRANSFER_ARROWS = 6;

export function useNetworkScene(frame: NetworkFrame, view: ClusterView): NetworkScene {
  const guide = useScreen((screen) => screen.guide);
  const hidesUserText = !useShows('user-text');
  const isSimplified = !useShows('secondary-controls');
  const hasFaultControls = useShows('fault-controls');
  const isOnSlide = useContext(OnSlide);
  const lab = useLab();
  // The dialogs are about the displayed run, not one that is compared with it.
  const isShown = useDisplayedLab() === lab;
  // Beside the traffic plot, the ring shows only the faults.
  const isPlain = !useShows('ring-details');
  const { ringBeat } = useShownBeat();

  const { key: shownKey, isNamed, beat, request, followed, timed } = useNetworkModel(view);

  const parts = participantsOf(request);
  // During a question or task about a key that is not stored yet, hide its replicas, which may be the answer.
  const isAsked = guide?.hidesNewReplicas === true && shownKey !== undefined && !view.versions.has(shownKey);
  const hidesReplicas = isAsked && !frame.hidesBand && frame.mode !== 'regions';
  const hidden = guide?.hidden ?? [];
  // The colour of the key's range would name its first replica.
  const shows = shownPartsOf(hidesReplicas ? [...hidden, 'owners'] : hidden);
  const placementOf = (name: string) =>
    keyPlacement(frame, {
      name,
      fallbacks: shows.hints ? fallbacksOf(view, name, followed) : [],
      isPerDatacenter: lab.config.replicasPerDc !== undefined,
      isLive: (node) => view.nodes.get(node)?.state === 'live',
      hidesReplicas,
    });
  const highlights = guide?.highlighted ?? [];
  const layoutDots = highlights.includes('load') ? layoutOwnedKeyDots : layoutKeyDots;
  const placement =
    shownKey === undefined || frame.join
      ? undefined
      : withoutHiddenMarks({ ...placementOf(shownKey), isNamed }, hidden);

  const hasSamples = frame.join !== undefined && frame.join.ranges.length > 0 && !isPlain && !hidesUserText;
  const sampleKey = (guide && beat?.key) ?? shownKey;
  const moving = hasSamples ? movingKeys(view, lab.config, sampleKey) : [];
  const samples = joinSamples(moving, frame.hosts, sampleKey, (key) => isFillKey(view, key));
  const dots = () => (frame.join ? layoutSampleDots(frame, samples) : layoutDots(frame, view));
  const controls = !hasControls(guide) || isOnSlide ? 'none' : isSimplified || !isShown ? 'power' : 'all';

  return {
    highlights,
    shows,
    dots: !isPlain && hasNodeColours(frame.mode) ? dots() : [],
    samples,
    beat,
    request: followed,
    timed,
    parts,
    // Between a lesson's movements, emphasis could give away which node to choose.
    active: new Set(guide && !guide.choice.isPlaying ? [] : (beat?.nodes ?? (followed && parts))),
    transfers:
      view.transfers.size === 0 || (beat?.kind === 'key-handed-off' && guide === undefined)
        ? undefined
        : transferStyle(view, ringBeat, guide),
    joined:
      ringBeat?.kind === 'ring-changed'
        ? ringBeat.nodes.find((node) => frame.arcs.some((arc) => arc.node === node))
        : undefined,
    hidesUserText,
    controls,
    cardControls: hasFaultControls ? 'none' : controls,
    quorums: highlights.includes('quorum') ? latestQuorums(view, shownKey) : [],
    selectedKey: placement,
  };
}

function transferStyle({ ring, transfers }: ClusterView, ringBeat: Beat | undefined, guide: Guide | undefined) {
  const isSubject = guide?.showsTransfers === true;
  if (ring.change !== undefined) return 'keys';
  if (isSubject && [...transfers.values()].filter(({ keys }) => keys > 0).length <= MAX_TRANSFER_ARROWS)
    return 'arrows';
  return isSubject || (ringBeat !== undefined && ring.joining.length + ring.leaving.length === 0) ? 'keys' : undefined;
}

function layoutKeyDots({ ring, layout, moves, mode }: NetworkFrame, view: ClusterView): readonly KeyDot[] {
  if (view.versions.size > MAX_KEY_DOTS) return [];

  return listStoredKeys(view).map(({ key, siblings }) => {
    const angle = angleOf(ring.placeOf(ring.tokenOf(key)));
    const isInside = ({ start, end }: MovingArc) => (angle - start + 2 * TURN) % TURN <= end - start;
    const gainer = mode === 'placement' ? moves.find(isInside)?.to : undefined;
    return { key, at: pointAtAngle(layout.centre, layout.inner - 6, angle), siblings, gainer };
  });
}

const layoutSampleDots = ({ ring, layout }: NetworkFrame, samples: readonly MovingKey[]): readonly KeyDot[] =>
  samples
    .filter(({ isFollowed }) => isFollowed)
    .map(({ key }) => {
      const at = pointAtAngle(
        layout.centre,
        (layout.inner + layout.outer) / 2,
        angleOf(ring.placeOf(ring.tokenOf(key))),
      );
      return { key, at, siblings: false, isSample: true };
    });

/** On a ring with few numbers, the keys of one number are spread over the gap before it, so that each can be seen. */
function layoutOwnedKeyDots({ ring, layout }: NetworkFrame, view: ClusterView): readonly KeyDot[] {
  if (view.versions.size > MAX_KEY_DOTS) return [];
  const gap = ring.tokenRange === undefined ? 0 : TURN / (ring.tokenRange[1] - ring.tokenRange[0] + 1);
  const keys = listStoredKeys(view).map((held) => ({ ...held, token: ring.tokenOf(held.key) }));

  return keys.map(({ key, siblings, token }) => {
    const equal = keys.filter((other) => other.token === token);
    const offset = (gap * (equal.findIndex((other) => other.key === key) + 0.5)) / equal.length;
    const at = pointAtAngle(layout.centre, layout.inner - 7, angleOf(ring.placeOf(token)) - offset);
    return { key, siblings, at, owner: ring.preference(token, 1)[0] };
  });
}
