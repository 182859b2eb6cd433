// The label that names the selected key beside its dot on the hash ring.

import type { Label } from '../../picture/geometry/label';
import { alongBand, around } from '../../picture/geometry/label-placement';
import { pointAtAngle } from '../../picture/geometry/ring-geometry';
import { keyNames, ringFontPx } from '../scene/selected-key';
import type { NetworkFrame } from '../scene/use-network-frame';
import type { NetworkScene } from '../scene/use-network-scene';

export interface KeyLabelContext {
  readonly frame: NetworkFrame;
  readonly scene: Pick<NetworkScene, 'selectedKey'>;
  readonly setting: 'laboratory' | 'lesson';
  /** The keys from which a shortened name must differ. */
  readonly keys: () => Iterable<string>;
}

const QUIET = { fill: 'var(--ink-2)', weight: 400 };

export function keyLabels(context: KeyLabelContext): Label[] {
  const { frame, scene, setting } = context;
  const key = scene.selectedKey;
  if (key?.walk === undefined || !key.isNamed) return [];

  const names = keyNames(key.name, context.keys);
  const { tokenRange, slotOf } = frame.ring;
  const hasHash = (setting !== 'laboratory' || tokenRange !== undefined || slotOf !== undefined) && key.token !== '';
  const forms = [
    ...names.map((text) => [{ text }, { text: key.token, ...QUIET }]).filter(() => hasHash),
    ...names.map((text) => [{ text }]),
  ];
  const onBand = alongBand(frame.layout, key.walk.start);
  const zones = [...onBand, around(pointAtAngle(frame.layout.centre, frame.layout.outer + 30, key.walk.start))];
  return [{ part: 'key', fontPx: ringFontPx(frame), forms, zones }];
}
