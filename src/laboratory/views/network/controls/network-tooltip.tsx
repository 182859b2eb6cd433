// The network’s tooltip, placed near the pointer so that it does not cover a node.

import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { useView } from '#laboratory/context/lab-context.tsx';
import { durationText } from '#laboratory/format/numbers.ts';
import type { DiagramPart } from '#laboratory/guidance/parts.ts';
import { useScreen } from '#laboratory/screen/use-screen.ts';
import { LOSS_REASONS, MESSAGE_NAMES } from '#simulator/trace/text/message-names.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import type { ClusterView, MessageView } from '#simulator/trace/views/views.ts';
import { type Box, boxAround, placeOverlay } from '../../picture/geometry/label-placement';
import type { Point, RingLayout } from '../../picture/geometry/ring-geometry';
import { shownStatusOf } from '../scene/shown-scene';
import type { Target } from './pointer-targets';

interface NetworkTooltipProps {
  /** The text, or the part of the picture to describe. */
  readonly about: string | Target;
  readonly at: Point;
  readonly layout: Pick<RingLayout, 'width' | 'height'>;
  readonly boxes: ReadonlyMap<NodeId, Box>;
  readonly scale: number;
}

export function NetworkTooltip({ about, at, layout, boxes, scale }: NetworkTooltipProps) {
  const { view, live } = useView();
  const hidden = useScreen((screen) => screen.hidden);
  const text = typeof about === 'string' ? about : ringTooltipText(about, view, live, hidden);

  const width = Math.min(layout.width - 8, (text.length * 6.6 + 18) * scale);
  const height = 24 * scale;
  const pointer = boxAround(at, 32, 32);
  const box = placeOverlay(layout, pointer, boxes.values(), { width, height });
  if (box === undefined) return null;
  return (
    <div
      className="pointer-events-none absolute z-10 flex items-center justify-center rounded-md bg-ink px-2 text-bg"
      style={{ left: box.x, top: box.y, width: box.width, height: box.height, fontSize: `${12 * scale}px` }}
    >
      <span className="truncate">{text}</span>
    </div>
  );
}

function ringTooltipText(target: Target, view: ClusterView, live: boolean, hidden: readonly DiagramPart[]): string {
  switch (target.kind) {
    case 'node':
      return shownStatusOf(target.node, view, hidden).description;
    case 'key':
      return shortKey(target.key, view.versions.keys(), 40).text;
    case 'range':
      return `Range owned by ${target.node}. Click for details`;
    case 'message':
      return describeMessage(target.flight, view.versions.keys());
    case 'link':
      return live ? target.intent.tooltip : 'The past cannot be changed: go back to now';
    case 'slice': {
      const { keys, requests, hottest } = target.slice;
      const hottestText =
        hottest === undefined
          ? ''
          : ` · ${requests === 0 ? 'including' : 'most requested:'} ${shortKey(hottest, view.versions.keys()).text}`;
      return `${countOf(keys, 'key')}, ${countOf(requests, 'request')} recently${hottestText}`;
    }
  }
}

/** Gives the message's type, sender and receiver, and its latency or the cause of its loss. */
function describeMessage({ type, from, to, key, sentAt, due, end, copy }: MessageView, keys: Iterable<string>): string {
  const keyText = key === undefined ? '' : ` · ${shortKey(key, keys).text}`;
  const outcome =
    end === undefined || end.how === 'delivered'
      ? durationText(((end?.at ?? due) - sentAt) / 1000)
      : `lost: ${LOSS_REASONS[end.how]}`;
  return `${MESSAGE_NAMES[type]}${copy ? ' (duplicate)' : ''} ${from} → ${to}${keyText} · ${outcome}`;
}
