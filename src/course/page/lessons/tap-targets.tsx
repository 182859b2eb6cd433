// Buttons on the nodes and links of a lesson's diagram. They follow the diagram's `data-node` elements, so they work on
// every view that draws nodes. They are for a pointer: the task's controls have the same buttons in reading order.
import { Link2, Scissors } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { useView } from '#laboratory/context/lab-context.tsx';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { NarratedControl, NarratedTask } from '../../lessons/narrate-task';
import type { ControlValue, Move } from '../../lessons/task-schema';
import { makeMove } from '../session/lesson-attempt';
import { isLocked } from './stage-state';

interface Box {
  /** The centre, relative to the overlay. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly isRound: boolean;
}

interface TapTarget {
  readonly control: NarratedControl;
  readonly value: ControlValue;
  readonly label: string;
  readonly box: Box | undefined;
  readonly isCut?: boolean;
}

const LINK_BUTTON_PX = 36;
const MAX_SMALL_SCREEN_LINKS = 3;
/** This far from where two links cross at a right angle, their buttons do not overlap. */
const MIN_ASIDE_PX = LINK_BUTTON_PX / Math.SQRT2;

export const isTapControl = ({ type }: NarratedControl): boolean => ['crash', 'cut', 'node'].includes(type);

/** The nodes or links that the control lets the learner choose. */
export const targetsOf = (control: NarratedControl, view: ClusterView, boxes: NodeBoxes = {}): readonly TapTarget[] =>
  control.type === 'cut' ? linkTargets(control, view, boxes) : nodeTargets(control, view, boxes);

interface TapTargetsProps {
  readonly task: NarratedTask;
  /** The learner's latest move, which may not have run yet. */
  readonly latest: Move | undefined;
  /** Fades the buttons, so that messages can be read beneath them. */
  readonly isPlaying: boolean;
}

export function TapTargets({ task, latest, isPlaying }: TapTargetsProps) {
  const [overlay, boxes] = useNodeBoxes();
  const { view } = useView();
  const targets = task.controls
    .filter((control) => isTapControl(control) && !isLocked(control, task))
    .flatMap((control) => targetsOf(control, view, boxes));
  // On a phone, many buttons would cover the nodes. The task's controls have the same ones.
  const linkClass = targets.length > MAX_SMALL_SCREEN_LINKS ? 'small:hidden' : 'max-sm:scale-75';
  const invites = task.moves.length === 0;
  return (
    <div
      ref={overlay}
      aria-hidden
      className={`pointer-events-none absolute inset-0 z-2 border-0 ${isPlaying ? '*:opacity-35' : ''}`}
    >
      {targets.map(({ control, value, label, box, isCut }) => {
        const key = `${control.name} ${value}`;
        const tap = () => makeMove({ [control.name]: value });
        const Icon = isCut ? Link2 : Scissors;
        return (
          box && (
            <button
              key={key}
              type="button"
              tabIndex={-1}
              onMouseDown={(event) => event.preventDefault()} // a hidden element must not take the focus
              title={label}
              onClick={tap}
              data-latest={control.type === 'node' && latest?.[control.name] === value ? '' : undefined}
              style={{ left: box.x, top: box.y, width: box.width, height: box.height }}
              className={`pointer-events-auto absolute grid -translate-1/2 cursor-pointer place-items-center border-2 hover:border-solid hover:border-accent data-latest:border-solid data-latest:border-accent data-latest:bg-accent/10 ${isCut === undefined ? '' : linkClass} ${box.isRound ? 'rounded-full' : 'rounded-xl'} ${isCut === undefined ? `border-dashed hover:bg-accent/10 ${box.isRound ? 'mask-b-from-70% mask-b-to-85%' : ''} ${invites ? 'border-accent' : 'border-accent/40'}` : isCut ? 'border-bad bg-panel text-bad' : 'border-accent bg-panel text-accent'}`}
            >
              {isCut !== undefined && <Icon aria-hidden size="1rem" />}
            </button>
          )
        );
      })}
    </div>
  );
}

const permittedNodes = ({ options }: NarratedControl, { nodes }: ClusterView) =>
  [...nodes.values()].filter(({ node }) => options.length === 0 || options.some(({ value }) => value === node));

const nodeTargets = (control: NarratedControl, view: ClusterView, boxes: NodeBoxes): readonly TapTarget[] =>
  permittedNodes(control, view).map(({ node, state }) => {
    const verb = control.type === 'node' ? 'Choose' : state === 'live' ? 'Crash' : 'Restart';
    const box = boxes[node];
    const margin = box?.isRound ? 16 : 9;
    const padded = box && { ...box, width: box.width + margin, height: box.height + margin };
    // Only the lesson knows what choosing a node does. An option without a label of its own has the node's name.
    const written =
      control.type === 'node' && control.options.find(({ value, label }) => value === node && label !== node);
    return { control, value: node, label: written ? written.label : `${verb} ${node}`, box: padded };
  });

function linkTargets(control: NarratedControl, view: ClusterView, boxes: NodeBoxes): readonly TapTarget[] {
  const nodes = permittedNodes(control, view).map(({ node }) => node);
  const pairs = nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => [a, b] as const));
  // A button is in the middle of the part of its link that lies between the two cards, unless it is moved aside.
  const boxAlong = ([a, b]: readonly [string, string], isAside = false): Box | undefined => {
    const from = boxes[a];
    const to = boxes[b];
    if (from === undefined || to === undefined) return undefined;

    const [dx, dy] = [to.x - from.x, to.y - from.y];
    const covered = ({ width, height }: Box) => Math.min(width / 2 / Math.abs(dx), height / 2 / Math.abs(dy));
    const between = 1 - covered(from) - covered(to);
    const aside = isAside ? Math.max(0.3 * between, MIN_ASIDE_PX / Math.hypot(dx, dy)) : 0;
    const share = covered(from) + between / 2 - aside;
    return {
      x: from.x + dx * share,
      y: from.y + dy * share,
      width: LINK_BUTTON_PX,
      height: LINK_BUTTON_PX,
      isRound: true,
    };
  };
  const isNear = (one?: Box, other?: Box) =>
    one && other && Math.hypot(one.x - other.x, one.y - other.y) < LINK_BUTTON_PX;
  return pairs.map((pair) => {
    const [a, b] = pair;
    // A button where two links cross could belong to either.
    const crosses = pairs.some((other) => other !== pair && isNear(boxAlong(pair), boxAlong(other)));
    const isCut = view.links.cut.has(`${a}>${b}`);
    const label = `${isCut ? 'Heal' : 'Cut'} the link between ${a} and ${b}`;
    return { control, value: [a, b], label, box: boxAlong(pair, crosses), isCut };
  });
}

type NodeBoxes = Readonly<Record<string, Box>>;

/** Measures the nodes in the overlay's parent whenever they may have moved. */
function useNodeBoxes() {
  const overlay = useRef<HTMLDivElement>(null);
  const [boxes, setBoxes] = useState<NodeBoxes>({});
  useEffect(() => {
    const stage = overlay.current?.parentElement;
    if (!stage) return undefined;
    const measure = () => {
      const origin = stage.getBoundingClientRect();
      const entries = [...stage.querySelectorAll('[data-node]')].map((node) => {
        const disc = node.querySelector(':scope > circle');
        const { x, y, width, height } = (disc ?? node).getBoundingClientRect();
        const centre = { x: x + width / 2 - origin.x, y: y + height / 2 - origin.y };
        return [node.getAttribute('data-node'), { ...centre, width, height, isRound: disc !== null }];
      });
      // A rerun replaces the diagram. Keep the buttons meanwhile, so that a tap is not lost.
      if (entries.length === 0) return;
      const next: NodeBoxes = Object.fromEntries(entries);
      setBoxes((previous) => (JSON.stringify(previous) === JSON.stringify(next) ? previous : next));
    };
    const mutations = new MutationObserver(measure);
    const resizes = new ResizeObserver(measure);
    mutations.observe(stage, { subtree: true, childList: true, attributes: true });
    resizes.observe(stage);
    for (const type of ['transitionend', 'scroll']) stage.addEventListener(type, measure, true);
    return () => {
      mutations.disconnect();
      resizes.disconnect();
      for (const type of ['transitionend', 'scroll']) stage.removeEventListener(type, measure, true);
    };
  }, []);
  return [overlay, boxes] as const;
}
