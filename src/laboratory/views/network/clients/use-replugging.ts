// Lets the user choose a client by a click, and plug it into another node by dragging it or with the arrow keys.
import { type KeyboardEvent, type MouseEvent, type PointerEvent, useEffect, useRef, useState } from 'react';
import type { NodeId } from '#base/ids.ts';
import { announce } from '#laboratory/announcer/announcer.ts';
import { useLab } from '#laboratory/context/lab-context.tsx';
import { adoptClient } from '#laboratory/state/clients.ts';
import { plugClient } from '#laboratory/state/plugs.ts';
import { type Box, distanceToBox } from '../../picture/geometry/label-placement';
import { nearestItem } from '../../picture/geometry/link-hits';
import { distance, type Point } from '../../picture/geometry/ring-geometry';
import type { Dock } from './use-docks';

export interface Drag {
  readonly name: string;
  readonly at: Point;
  /** The node into which the client would be plugged. */
  readonly target: NodeId | undefined;
}

const DRAG_THRESHOLD_PX = 5;
/** A client that is dropped this close to a node is plugged into it. */
const REACH_PX = 45;
const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** `boxes` are those of the nodes that can take a client, in the coordinates of the docks' list. */
export function useReplugging(boxes: ReadonlyMap<NodeId, Box>) {
  const lab = useLab();
  const [drag, setDrag] = useState<Drag>();
  const press = useRef<Point>(undefined);
  const isDragging = drag !== undefined;

  const endDrag = () => {
    press.current = undefined;
    setDrag(undefined);
  };
  useEffect(() => {
    if (!isDragging) return;
    const cancel = ({ key }: globalThis.KeyboardEvent) => {
      if (key !== 'Escape') return;
      press.current = undefined;
      setDrag(undefined);
    };
    window.addEventListener('keydown', cancel);
    return () => window.removeEventListener('keydown', cancel);
  }, [isDragging]);

  const choose = (name: string) => {
    if (adoptClient(name)) announce(`The form sends the requests of ${name}.`, 'notice');
  };
  const plug = (name: string, node: NodeId) => {
    if (!adoptClient(name)) return;
    plugClient(lab, name, node);
    announce(`${name} is plugged into ${node}.`, 'notice');
  };

  const follow = (name: string, { clientX, clientY, currentTarget }: PointerEvent<HTMLElement>) => {
    if (press.current === undefined) return;
    if (!isDragging && distance(press.current, { x: clientX, y: clientY }) < DRAG_THRESHOLD_PX) return;

    const origin = currentTarget.parentElement?.getBoundingClientRect() ?? { x: 0, y: 0 };
    const at = { x: clientX - origin.x, y: clientY - origin.y };
    setDrag({ name, at, target: nearestItem([...boxes], ([, box]) => distanceToBox(box, at), REACH_PX)?.[0] });
  };

  const handlersOf = ({ name, node }: Dock) => ({
    dock: {
      onPointerDown(event: PointerEvent<HTMLElement>) {
        if (event.button !== 0 || (event.target instanceof Element && event.target.closest('[data-controls]'))) return;
        press.current = { x: event.clientX, y: event.clientY };
        event.currentTarget.setPointerCapture(event.pointerId);
      },
      onPointerMove: (event: PointerEvent<HTMLElement>) => follow(name, event),
      onPointerUp() {
        if (press.current === undefined) return;
        if (drag?.target === undefined) choose(name);
        else plug(name, drag.target);
        endDrag();
      },
      onPointerCancel: endDrag,
    },
    name: {
      // A pointer has already chosen the client, by the handler above.
      onClick: ({ detail }: MouseEvent) => detail === 0 && choose(name),
      onKeyDown(event: KeyboardEvent) {
        const step = STEPS[event.key];
        if (step === undefined) return;

        event.preventDefault();
        event.stopPropagation(); // the arrow keys would also step through the story
        const nodes = [...boxes.keys()];
        plug(name, nodes.at((nodes.indexOf(node) + step) % nodes.length) ?? node);
      },
    },
  });

  return { drag, handlersOf };
}
