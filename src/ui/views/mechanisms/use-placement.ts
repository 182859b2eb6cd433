// The model of the hash ring's row and figure: where the Overview's key belongs, without what a lesson hides.
import { useMemo } from 'react';
import type { NodeId } from '../../../base/ids';
import { countOf } from '../../../base/text/count-of';
import { type Ring, ringOf } from '../../../lab/settings/ring-queries';
import type { Settings } from '../../../trace/events/event';
import { isCutEitherWay, isDown } from '../../../trace/facts/faults';
import { fallbacksOf } from '../../../trace/facts/home-replicas';
import { shortKey } from '../../../trace/text/short-value';
import { useLab, useQuietView } from '../../context/lab-context';
import { useHiddenParts, useScreen } from '../../session/use-screen';
import { TOKEN_NOUNS } from '../ring/geometry/token-text';
import { useRingModel } from '../ring/scene/use-ring-model';
import { useStableValue } from '../ring/scene/use-stable-value';
import type { WalkModel } from '../walk/bead-ring';
import { walkOf } from '../walk/walk';

export interface Placement {
  /** The key's short name, or "the key" if its name must stay hidden. */
  readonly name: string;
  /** Set under `modulo` placement, unless a lesson hides it. */
  readonly slot: number | undefined;
  /** Both are empty while a lesson keeps them secret. */
  readonly replicas: readonly NodeId[];
  readonly fallbacks: readonly NodeId[];
}

export interface PlacementModel extends WalkModel {
  /** Undefined without a key. */
  readonly placement: Placement | undefined;
  /** The replication factor. */
  readonly n: number;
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
  const { key, isNamed, followed } = useRingModel(view);
  const hidden = useHiddenParts();
  const { changes } = view.ring;
  const ring = useMemo(() => ringOf(config, changes), [config, changes]);

  // In a question or a task about a key that is not stored yet, its replicas may be the answer.
  const isAsked = useScreen(
    ({ guide }) => guide?.phase === 'asking' || guide?.story.steps[guide.step]?.task !== undefined,
  );
  const isSecret = hidden.includes('preference-list') || (isAsked && !view.versions.has(key ?? ''));
  const hasFallbacks = key !== undefined && !isSecret && !hidden.includes('hint');
  const fallbacks = useStableValue(hasFallbacks ? fallbacksOf(view, key, followed) : []);
  const down = useStableValue(ring.nodes.filter((node) => isDown(view, node)));
  const cutOff = useStableValue(
    ring.nodes.filter((node) => fallbacks.some((fallback) => isCutEitherWay(view, fallback, node))),
  );
  const hasName = key !== undefined && isNamed && !hidden.includes('key');
  const name = hasName ? shortKey(key, view.versions.keys(), MAX_KEY_CHARACTERS).text : 'the key';

  return useMemo(() => {
    const whole = {
      ring,
      down,
      cutOff,
      n: config.n,
      noun: nounOf(config, ring),
      zero: hidden.includes('wrap') || ring.slotOf !== undefined ? undefined : String(ring.tokenRange?.[0] ?? '0°'),
      hasOnlyWalk: hidden.includes('token'),
      showsOwners: !hidden.includes('owners'),
    };
    if (key === undefined) return { ...whole, placement: undefined, walk: undefined, keyNames: [] };

    const token = ring.tokenOf(key);
    const replicas = isSecret ? [] : ring.preference(token, config.n);
    const slot = hidden.includes('hash') || hidden.includes('remainder') ? undefined : ring.slotOf?.(token);
    const targets = { replicas, fallbacks, isPerDatacenter: config.replicasPerDc !== undefined };
    return {
      ...whole,
      placement: { name, slot, replicas, fallbacks },
      walk: hidden.includes('key') ? undefined : walkOf(ring, token, targets),
      keyNames: [...(hasName ? [`hash(${name})`, name] : []), 'key'],
    };
  }, [config, ring, down, cutOff, hidden, key, hasName, name, isSecret, fallbacks]);
}

function nounOf({ placement }: Settings, { tokens, nodes }: Ring): string {
  const isSingle = placement === 'virtual-nodes' && tokens.length === nodes.length;
  return TOKEN_NOUNS[isSingle ? 'consistent-hash' : placement];
}

/** Such as `80 virtual nodes on 5 nodes`. */
export const ringText = ({ ring, noun }: PlacementModel): string =>
  `${countOf(ring.tokens.length, noun)} on ${countOf(ring.nodes.length, 'node')}`;
