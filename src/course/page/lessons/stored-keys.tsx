// Draws each node as a box that holds its keys. A key slides to its new node when the owner changes.

import { group } from 'd3';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { useSize } from '#laboratory/browser/use-size.ts';
import { useLab, useView } from '#laboratory/context/lab-context.tsx';
import type { DiagramPart } from '#laboratory/guidance/parts.ts';
import { useHiddenParts } from '#laboratory/screen/use-screen.ts';
import { chosenKey, useUiStore } from '#laboratory/state/ui-store.ts';
import { keyLocations } from '../../lessons/key-locations';

/** Further keys are counted but not drawn. */
const MAX_KEYS = 40;
const MAX_NODES = 8;
const GAP_PX = 8;
const HEADER_PX = 62;

/** A hidden key still counts among its node's keys. */
const withoutHiddenParts = (
  keys: ReturnType<typeof keyLocations>,
  selected: string | undefined,
  hidden: readonly DiagramPart[],
) =>
  keys
    .filter(({ key, node }) => !hidden.includes(`node:${node}`) && !(key === selected && hidden.includes('key')))
    .map((key) => ({
      ...key,
      hash: hidden.includes('hash') ? undefined : key.hash,
      hasMoved: key.hasMoved && !hidden.includes('moved'),
    }));

export function StoredKeys() {
  const { config } = useLab();
  const { view } = useView();
  const selectedKey = useUiStore(chosenKey);
  const hidden = useHiddenParts();
  const [frame, size] = useSize<HTMLDivElement>();

  const nodes = [...view.nodes.values()].filter(({ node }) => !hidden.includes(`node:${node}`)).slice(0, MAX_NODES);
  const keys = keyLocations(view, config);
  const byNode = group(keys, ({ node }) => node);
  const drawn = withoutHiddenParts(keys, selectedKey, hidden).slice(0, MAX_KEYS);
  const rows = Math.max(4, ...[...group(drawn, ({ node }) => node).values()].map(({ length }) => length));

  const { width = 0, height = 0 } = size ?? {};
  const column = Math.min(190, (width - GAP_PX) / nodes.length);
  const row = Math.max(18, Math.min(46, (height - HEADER_PX - 4 * GAP_PX) / rows));
  const boxHeight = HEADER_PX + rows * row + GAP_PX;
  const top = Math.max(GAP_PX, (height - boxHeight) / 2);
  const leftOf = (node: NodeId) =>
    (width + GAP_PX - column * nodes.length) / 2 + column * nodes.findIndex((each) => each.node === node);
  const isWide = column > 120;

  const stateText = (node: NodeId) =>
    view.nodes.get(node)?.state === 'live' ? countOf(byNode.get(node)?.length ?? 0, 'key') : 'down';
  const describeNode = (node: NodeId): string => {
    const names = drawn
      .filter((each) => each.node === node)
      .map(
        ({ key, hash, hasMoved }) =>
          `${key}${hash ? ` with hash ${hash.replace('…', 'ending in ')}` : ''}${hasMoved ? ' (moved here)' : ''}`,
      );
    return `${node}, ${stateText(node)}${names.length === 0 ? '' : `: ${names.join(', ')}`}.`;
  };

  return (
    <div ref={frame} data-diagram="keys" className="relative min-h-0 flex-1 overflow-x-hidden overflow-y-auto">
      <p className="sr-only">{`${countOf(keys.length, 'key')} on ${countOf(view.nodes.size, 'node')}.`}</p>
      {size !== undefined &&
        nodes.map(({ node, state }) => (
          <div
            key={node}
            role="img"
            aria-label={describeNode(node)}
            data-node={node}
            data-part={`node:${node}`}
            style={{ left: leftOf(node) + 3, top, width: column - GAP_PX - 6, height: boxHeight }}
            className={`absolute rounded-xl border-2 pt-1.5 text-center ${state === 'live' ? 'border-line-strong bg-panel' : 'border-bad bg-bad-soft'}`}
          >
            <strong translate="no" className="block text-xl font-semibold">
              {node}
            </strong>
            <span className={state === 'live' ? 'text-ink-2' : 'font-semibold text-bad'}>{stateText(node)}</span>
          </div>
        ))}
      {size !== undefined &&
        drawn.map(({ key, hash, node, hasMoved }) => {
          const place = drawn.filter((each) => each.node === node).findIndex((each) => each.key === key);
          const isDown = view.nodes.get(node)?.state !== 'live';
          return (
            <div
              key={key}
              aria-hidden
              data-key={key}
              data-part={key === selectedKey ? 'key' : undefined}
              style={{
                transform: `translate(${leftOf(node) + (isWide ? 12 : 7)}px, ${top + HEADER_PX + place * row}px)`,
                width: column - GAP_PX - (isWide ? 24 : 14),
                height: row - 5,
              }}
              className={`absolute flex items-center justify-center overflow-hidden rounded-md border whitespace-nowrap motion-safe:transition-transform motion-safe:duration-1000 ${isWide ? 'gap-x-1.5 text-base' : `text-xs leading-tight ${row > 32 ? 'flex-col' : ''}`} ${hasMoved ? 'border-accent bg-accent text-accent-ink' : 'border-line-strong bg-raised'} ${isDown ? 'line-through opacity-50' : ''}`}
            >
              <span translate="no" className="font-medium">
                {key}
              </span>
              {hash && <span className="font-mono opacity-80">{hash}</span>}
            </div>
          );
        })}
    </div>
  );
}
