// The enlarged hash ring: the figure's ring beside the network, with the stored keys as dots that can be chosen.
import { useMemo } from 'react';
import { isFillKey } from '#simulator/trace/facts/sample-writes.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { isGeneratedKey } from '#simulator/trace/views/load-views.ts';
import { useScreen } from '../../screen/use-screen';
import { setKey } from '../../state/selected-key';
import { useUiStore } from '../../state/ui-store';
import type { LayerProps } from '../network/cards/use-network';
import { listStoredKeys } from '../network/scene/keys-held';
import { useStableValue } from '../picture/use-stable-value';
import { PROBE_FOCUS, ProbeSlider } from './probe-slider';
import { descriptionOf, usePlacement } from './use-placement';
import { placeOfToken } from './walk/walk';
import { noteOf, useWalkNote } from './walk-note';
import { WalkRing } from './walk-ring';

/** More would crowd the ring. */
const MAX_KEYS = { dots: 400, names: 24 };
const MAX_NAME_CHARACTERS = 18;
/** Beads as large as the cards' names would push each other far from their places. */
const FONT_SHARE = 0.85;
/** Keeps the labels that overhang the drawing inside the picture, in units of the font size. */
const PADDING_EM = { x: 0.6, y: 0.2 };

export function EnlargedRing({ frame: { stage }, scene, view }: Omit<LayerProps, 'network'>) {
  const model = usePlacement();
  const { ring } = model;
  const note = useWalkNote(model);
  // A key's place could answer a lesson's question.
  const isGuided = useScreen(({ guide }) => guide !== undefined);
  const named = useStableValue(isGuided ? [] : namedKeys(view, scene.hidesUserText));
  const keys = useMemo(
    () => named.map((each) => ({ ...each, ...placeOfToken(ring, ring.tokenOf(each.key)) })),
    [named, ring],
  );
  if (stage.ringArea === undefined) return null;

  const { ringArea } = stage;
  const fontPx = FONT_SHARE * stage.fontPx;
  const [dx, dy] = [PADDING_EM.x * fontPx, PADDING_EM.y * fontPx];
  const size = { width: ringArea.width - 2 * dx, height: ringArea.height - 2 * dy };
  const names = keys.flatMap(({ name }) => name ?? []);
  const description = [
    ...descriptionOf(model),
    noteOf(model),
    ...(names.length > 0 ? [`Keys on the ring: ${names.join(', ')}.`] : []),
  ];

  const choose = (key: string) => {
    if (key === model.placement?.key) useUiStore.getState().choose({ explained: 'key' });
    setKey(key);
  };

  return (
    <div
      data-enlarged-ring=""
      className={`absolute rounded-lg ${PROBE_FOCUS}`}
      style={{ left: ringArea.x + dx, top: ringArea.y + dy, ...size }}
    >
      <div role="img" aria-label={description.join(' ')}>
        <WalkRing {...size} {...{ model, keys, fontPx, note }} onKey={choose} />
      </div>
      <ProbeSlider model={model} />
    </div>
  );
}

/** Lists the stored keys, newest first. Only those that the user wrote get names. */
function namedKeys(view: LayerProps['view'], hidesNames: boolean) {
  if (view.versions.size > MAX_KEYS.dots) return [];

  const keys = listStoredKeys(view)
    .map(({ key }) => key)
    .toReversed();
  const own = keys.filter((key) => !isFillKey(view, key) && !isGeneratedKey(view.loads, key));
  const named = hidesNames ? [] : own.slice(0, MAX_KEYS.names);
  return keys.map((key) => ({
    key,
    name: named.includes(key) ? shortKey(key, keys, MAX_NAME_CHARACTERS).text : undefined,
  }));
}
