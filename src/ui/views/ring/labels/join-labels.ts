// During a join, names the followed key on the ring.
import type { ClusterView } from '../../../../trace/views/views';
import { type Label, NODE_LOOKS } from '../geometry/label';
import { alongBand } from '../geometry/label-placement';
import { angleOf } from '../geometry/ring-geometry';
import { keyChip } from '../scene/moving-keys';
import { ringFontPx } from '../scene/selected-key';
import type { RingFrame } from '../scene/use-ring-frame';
import type { RingScene } from '../scene/use-ring-scene';

export const joinLabels = (frame: RingFrame, { dots }: RingScene, view: ClusterView): readonly Label[] =>
  (frame.join ? dots : []).map(({ key, at }) => ({
    fontPx: ringFontPx(frame),
    forms: [[{ text: keyChip(view, key).short.text, fill: NODE_LOOKS.acting.ink }]],
    zones: alongBand(frame.layout, angleOf(frame.ring.placeOf(frame.ring.tokenOf(key)))),
    subject: at,
    frame: NODE_LOOKS.acting.frame,
  }));
