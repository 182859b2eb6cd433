// The model of the hash ring's row and figure: where the Overview's key belongs, without what a lesson hides.
import { useContext, useMemo } from 'react';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { type Ring, ringOf } from '#simulator/lab/settings/ring-queries.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { isCutEitherWay, isDown } from '#simulator/trace/facts/faults.ts';
import { fallbacksOf } from '#simulator/trace/facts/home-replicas.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { useLab, useQuietView } from '../../context/lab-context';
import { OnSlide, useHiddenParts, useScreen, useShows } from '../../screen/use-screen';
import { useProbe } from '../common/pointed-node';
import { useNetworkModel } from '../network/scene/use-network-model';
import { TOKEN_NOUNS } from '../picture/geometry/token-text';
import { useStableValue } from '../picture/use-stable-value';
import type { WalkModel } from './walk/bead-ring';
import { type Place, placeOfToken, walkOf } from './walk/walk';

export interface Placement {
  readonly key: string;
  /** The key's short name, or "the key" if its name must stay hidden. */
  readonly name: string;
  /** Set under `modulo` placement, unless a lesson hides it. */
  readonly slot: number | undefined;
  /** Both are empty while a lesson keeps them secret. */
  readonly replicas: readonly NodeId[];
  readonly fallbacks: readonly NodeId[];
}

export interface PlacementModel extends WalkModel {
  readonly ring: Ring;
  /** Undefined without a key. */
  readonly placement: Placement | undefined;
  /** The node from which those in `cutOff` are cut off. */
  readonly seenFrom: NodeId | undefined;
  /** The replication factor. */
  readonly n: number;
  readonly isPerDatacenter: boolean;
  /** Whether the user may explore the walk from any place. In the course, that would give answers away. */
  readonly canProbe: boolean;
  /** What this placement calls a token, such as "virtual node". */
  readonly noun: string;
  /** Whether a node's tokens may stand out. */
  readonly showsOwners: boolean;
}

const MAX_KEY_CHARACTERS = 18;

/** The result keeps its identity until it changes. */
export function usePlacement(): PlacementModel {
  const { config } = useLab();
  const { view } = useQuietView();
  const { key, isNamed, followed, timed } = useNetworkModel(view);
  const hidden = useHiddenParts();
  const { changes } = view.ring;
  const ring = useMemo(() => ringOf(config, changes), [config, changes]);

  // In a question or a task about a key that is not stored yet, its replicas may be the answer.
  const isAsked = useScreen(({ guide }) => guide?.hidesNewReplicas === true);
  const isSecret = hidden.includes('preference-list') || (isAsked && !view.versions.has(key ?? ''));
  const hasFallbacks = key !== undefined && !isSecret && !hidden.includes('hint');
  const allFallbacks = hasFallbacks ? fallbacksOf(view, key, followed) : [];
  const down = useStableValue(ring.nodes.filter((node) => isDown(view, node)));

  // Each side of a partition walks the ring differently, so the figure takes one node's view.
  const request = timed?.key === key && !isSecret ? timed : undefined;
  const walker = request?.coordinator ?? allFallbacks[0];
  const isCutOff = (node: NodeId) => walker !== undefined && isCutEitherWay(view, walker, node);
  const cutOff = useStableValue(ring.nodes.filter(isCutOff));
  const fallbacks = useStableValue(allFallbacks.filter((node) => !isCutOff(node)));
  const seenFrom = cutOff.length > 0 ? walker : undefined;

  const isGuided = useScreen(({ guide }) => guide !== undefined);
  const isOnSlide = useContext(OnSlide);
  const canProbe = useShows('mechanisms') && !isGuided && !isOnSlide;
  const hasName = key !== undefined && isNamed && !hidden.includes('key');
  const name = hasName ? shortKey(key, view.versions.keys(), MAX_KEY_CHARACTERS).text : 'the key';

  return useMemo(() => {
    const whole = {
      ring,
      down,
      cutOff,
      seenFrom,
      n: config.n,
      isPerDatacenter: config.replicasPerDc !== undefined,
      canProbe,
      noun: nounOf(config, ring),
      zero:
        hidden.includes('wrap') || ring.slotOf !== undefined
          ? undefined
          : (ring.tokenRange?.toReversed().join(' | ') ?? 'hash wraps around'),
      hasOnlyWalk: hidden.includes('token'),
      showsOwners: !hidden.includes('owners'),
    };
    if (key === undefined) return { ...whole, placement: undefined, walk: undefined, keyNames: [] };

    const token = ring.tokenOf(key);
    const replicas = isSecret ? [] : ring.preference(token, config.n);
    const slot = hidden.includes('hash') || hidden.includes('remainder') ? undefined : ring.slotOf?.(token);
    const targets = { replicas, fallbacks, isPerDatacenter: whole.isPerDatacenter };
    return {
      ...whole,
      placement: { key, name, slot, replicas, fallbacks },
      walk: hidden.includes('key') ? undefined : walkOf(ring, placeOfToken(ring, token), targets),
      keyNames: [...(hasName ? [`hash(${name})`, name] : []), 'key'],
    };
  }, [config, ring, down, cutOff, seenFrom, hidden, key, hasName, name, isSecret, fallbacks, canProbe]);
}

/** Shows the walk from a place instead of that of the selected key. */
export function startProbe({ ring, n }: PlacementModel, { start, first }: Place, name?: string): void {
  useProbe.setState({ probe: { start, first, name, replicas: ring.homeReplicasOf(first, n) } });
}

function nounOf({ placement }: Settings, { tokens, nodes }: Ring): string {
  const isSingle = placement === 'virtual-nodes' && tokens.length === nodes.length;
  return TOKEN_NOUNS[isSingle ? 'consistent-hash' : placement];
}

/** Such as `80 virtual nodes on 5 nodes`. */
export const ringText = ({ ring, noun }: PlacementModel): string =>
  `${countOf(ring.tokens.length, noun)} on ${countOf(ring.nodes.length, 'node')}`;

/** What the ring shows, in sentences for screen readers. */
export function descriptionOf(model: PlacementModel): readonly string[] {
  const { name, replicas = [], fallbacks = [] } = model.placement ?? {};
  const down = [...replicas, ...fallbacks].filter((node) => model.down.includes(node));
  const cutOff = [...replicas, ...fallbacks].filter((node) => model.cutOff?.includes(node) && !down.includes(node));

  return [
    `A hash ring with ${ringText(model)}.`,
    ...(replicas.length > 0 ? [`The walk from the hash of ${name} finds ${joinWithAnd(replicas)}.`] : []),
    ...(down.length > 0 ? [`Down: ${joinWithAnd(down)}.`] : []),
    ...(cutOff.length > 0 ? [`Cut off: ${joinWithAnd(cutOff)}.`] : []),
  ];
}
