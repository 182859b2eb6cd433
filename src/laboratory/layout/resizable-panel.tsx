// The panel of the side column, which is resizable by dragging or by keyboard. Its width is saved in px, so it does not
// depend on the window size.

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { z } from 'zod';
import { readStored, writeStored } from '../browser/local-storage';
import { useShows } from '../screen/use-screen';
import { useUiStore } from '../state/ui-store';

/** `client` is the stored name of this panel. */
const sizesSchema = z.object({ client: z.number().positive().optional() });

const DEFAULT_WIDTH = '17rem';

/** How far each key moves the resize handle, in twentieths of the container's size. */
const KEY_STEPS = new Map([
  ['ArrowLeft', -1],
  ['ArrowUp', -1],
  ['Home', -20],
  ['ArrowRight', 1],
  ['ArrowDown', 1],
  ['End', 20],
]);

interface ResizablePanelProps {
  /** The localStorage key for this layout's width. */
  readonly storageKey: string;
  readonly children: ReactNode;
}

export function ResizablePanel({ storageKey, children }: ResizablePanelProps) {
  const panel = useRef<HTMLDivElement>(null);
  const [remembered] = useState(() => readStored(storageKey, sizesSchema)?.client);
  const saveSize = (client: number | undefined) => writeStored(storageKey, { client });

  const widthOf = (element: Element | null | undefined): number => element?.getBoundingClientRect().width ?? 0;
  const containerSize = () => widthOf(panel.current?.parentElement?.closest(':not(.contents)'));
  const [percent, setPercent] = useState(0);
  const updatePercent = () => setPercent(Math.round((100 * widthOf(panel.current)) / containerSize()));
  useEffect(updatePercent);

  /** Pointer position and panel size at the start of the drag. */
  const dragStart = useRef({ at: 0, size: 0 });
  const startResize = (at: number) => {
    dragStart.current = { at, size: widthOf(panel.current) };
  };
  const resize = (size: string) => {
    if (panel.current !== null) panel.current.style.flexBasis = size;
    updatePercent();
  };
  const dragTo = (at: number) => {
    const moved = at - dragStart.current.at;
    resize(`${Math.max(0, dragStart.current.size + moved)}px`);
  };
  const endResize = () => {
    const size = widthOf(panel.current); // measure again: CSS may have clamped the dragged size
    if (size === dragStart.current.size) return;
    resize(`${size}px`);
    saveSize(size);
  };

  // Resize handles are among the secondary controls that a first visit leaves out.
  const isFixed = !useShows('secondary-controls');
  const border = isFixed ? (
    <div className="w-px shrink-0 bg-line" />
  ) : (
    <hr
      aria-label="Resize the side column"
      aria-orientation="vertical"
      aria-valuenow={percent}
      tabIndex={0}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.preventDefault(); // prevent text selection
        event.currentTarget.setPointerCapture(event.pointerId);
        startResize(event.clientX);
      }}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) dragTo(event.clientX);
      }}
      onLostPointerCapture={endResize}
      onDoubleClick={() => {
        resize(DEFAULT_WIDTH);
        saveSize(undefined);
      }}
      onKeyDown={(event) => {
        const steps = KEY_STEPS.get(event.key);
        if (steps === undefined) return;
        event.preventDefault();
        startResize(0);
        dragTo((steps * containerSize()) / 20);
        endResize();
      }}
      className="relative z-10 h-auto w-px shrink-0 cursor-col-resize touch-none overflow-visible border-0 bg-line transition-colors after:absolute after:-inset-x-1 after:inset-y-0 hover:bg-accent active:bg-accent pointer-coarse:after:-inset-x-2.5"
    />
  );
  return (
    <>
      <div
        ref={panel}
        className="max-w-[32rem] min-w-[15rem]"
        style={{ flexBasis: remembered === undefined ? DEFAULT_WIDTH : `${remembered}px` }}
      >
        {children}
      </div>
      {border}
    </>
  );
}

/** Projector mode saves its width separately. */
export const useSizesKey = (): string => `ringside.${useUiStore((ui) => (ui.projector ? 'projector' : 'desk'))}.sizes`;
