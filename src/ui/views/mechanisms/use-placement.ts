// Where the Overview's key belongs, for the row and the figure of the hash ring.
import { useMemo } from 'react';
import type { NodeId } from '../../../base/ids';
import { type Ring, ringOf } from '../../../lab/settings/ring-queries';
import { fallbacksOf } from '../../../trace/facts/home-replicas';
import { shortKey } from '../../../trace/text/short-value';
import { useLab, useQuietView } from '../../context/lab-context';
import { useHiddenParts, useScreen } from '../../session/use-screen';
import { useRingModel } from '../ring/scene/use-ring-model';
import { useStableValue } from '../ring/scene/use-stable-value';
import { type Walk, walkOf } from './walk';

export interface Placement {
  /** The key's short name, or "the key" if its name must stay hidden. */
  readonly name: string;
  readonly token: bigint;
  /** Both are empty while a lesson keeps them secret. */
  readonly replicas: readonly NodeId[];
  readonly fallbacks: readonly NodeId[];
  readonly walk: Walk;
}

const MAX_KEY_CHARACTERS = 18;

/** Without a key, there is no placement. Both results keep their identity until they change. */
export function usePlacement(): { readonly ring: Ring; readonly placement: Placement | undefined } {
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
  const hasName = key !== undefined && isNamed && !hidden.includes('key');
  const name = hasName ? shortKey(key, view.versions.keys(), MAX_KEY_CHARACTERS).text : 'the key';

  const placement = useMemo(() => {
    if (key === undefined) return undefined;

    const token = ring.tokenOf(key);
    const replicas = isSecret ? [] : ring.preference(token, config.n);
    return { name, token, replicas, fallbacks, walk: walkOf(ring, token, replicas, fallbacks) };
  }, [ring, config.n, key, name, isSecret, fallbacks]);
  return { ring, placement };
}
