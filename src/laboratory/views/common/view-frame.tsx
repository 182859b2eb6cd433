// The frame of every view but the Overview: a headline, one picture, and a row of controls with the Details switch.

import { Loader } from 'lucide-react';
import { type ReactNode, useContext } from 'react';
import type { Stage } from '#base/view-names.ts';
import { type Size, useSize } from '../../browser/use-size';
import { Button } from '../../components/button';
import { PinnedEnd } from '../../components/pinned-end';
import { useCanAct } from '../../context/page-context';
import type { DiagramPart } from '../../guidance/parts';
import { NO_PARTS } from '../../guidance/parts';
import { MainDiagram, useHiddenParts, useShows } from '../../screen/use-screen';
import { useUiStore } from '../../state/ui-store';

interface ViewFrameProps {
  /** Identifies the view for image export. */
  readonly name: Stage;
  /** The picture's conclusion, in one sentence. */
  readonly headline: ReactNode;
  /** Secondary text below the headline: its cause, or how to read the diagram. */
  readonly detail?: ReactNode;
  /** Warnings between the headline and the picture. */
  readonly notices?: ReactNode;
  /** The main buttons, beside the headline where there is room. Left out of exported images. */
  readonly controls?: ReactNode;
  /** What the Details switch adds. Without it, the view has neither the switch nor `footer`. */
  readonly details?: string | undefined;
  /** Secondary controls, beside the switch. */
  readonly footer?: ReactNode;
  /** A button that creates sample data, shown when the view is empty. */
  readonly action?: { readonly label: string; readonly run: () => void } | undefined;
  /** Whether the first picture is still being prepared. */
  readonly isLoading?: boolean;
  /** Set if the picture scrolls below a fixed headline. The picture then marks itself for image export. */
  readonly hasOwnScrolling?: boolean;
  /** The diagram. Its parent is a flex column that takes the remaining height. A function gets that room, in px. */
  readonly children?: ReactNode | ((room: Size) => ReactNode);
}

/** The frame is a CSS query container. It scrolls if the diagram is too tall. */
export function ViewFrame(props: ViewFrameProps) {
  const { name, headline, detail, notices, controls, details, footer, action, isLoading, children } = props;
  const isGuided = useContext(MainDiagram);
  const canAct = useCanAct();
  const hasActions = useShows('view-actions');
  const hasFooter = useShows('view-footer') && details !== undefined;
  const [scroller, whole] = useSize<HTMLDivElement>();
  const [header, top] = useSize<HTMLDivElement>();
  const room = whole && top && { width: top.width, height: Math.max(0, whole.height - top.height - 1) };

  // The headline of Traffic is a long sentence with figures.
  const headlineSize =
    name === 'traffic' ? 'text-sm @2xl:text-lg' : 'text-[clamp(0.9375rem,min(2.1cqw,4.6cqh),2rem)] leading-snug';
  return (
    <div className="@container flex min-h-0 min-w-0 flex-1 flex-col" data-view={name}>
      <div
        ref={scroller}
        className="mb-1.5 flex min-h-0 flex-1 flex-col overflow-y-auto in-[.low-stage]:mb-0 @2xl:[scrollbar-gutter:stable]"
      >
        <div
          data-diagram={props.hasOwnScrolling ? undefined : name}
          className="flex shrink-0 grow flex-col px-3.5 @2xl:px-5"
        >
          <div ref={header} className="flex flex-col gap-2 pt-2.5 pb-2 in-[.low-stage]:pt-0.5 in-[.low-stage]:pb-0">
            <header className="flex flex-wrap items-start justify-between gap-x-6 gap-y-2 in-[.low-stage]:gap-x-2">
              <div data-part="headline" className="min-w-0 flex-1 basis-72 in-[.low-stage]:basis-48">
                <h2
                  hidden={!headline}
                  data-headline=""
                  className={`font-semibold wrap-anywhere in-[.low-stage]:text-xs in-[.low-stage]:leading-[1.15] ${headlineSize}`}
                >
                  {headline}
                </h2>
                {detail && (
                  <p className="text-ink-2 wrap-anywhere in-[.low-stage]:hidden @2xl:text-sm @7xl:text-lg">{detail}</p>
                )}
              </div>
              {controls !== undefined && (
                <div data-controls="" className="flex max-w-full flex-wrap items-center gap-2">
                  {controls}
                </div>
              )}
            </header>
            {action !== undefined && hasActions && (
              <div data-controls="">
                <Button look="primary" disabled={!canAct} onClick={action.run}>
                  {action.label}
                </Button>
              </div>
            )}
            {notices}
          </div>
          <div aria-busy={isLoading || undefined} className="relative flex min-h-0 grow flex-col">
            {typeof children !== 'function' ? children : room !== undefined && room.width > 0 && children(room)}
            {isLoading && (
              <p role="status" className="absolute inset-0 flex items-center justify-center gap-2 text-base text-ink-2">
                <Loader aria-hidden size="1.25rem" className="motion-safe:animate-spin" /> Loading the diagram…
              </p>
            )}
          </div>
        </div>
        {isGuided && <PinnedEnd />}
      </div>
      {hasFooter && (
        <div
          data-controls=""
          className="flex shrink-0 items-center gap-x-2 overflow-x-auto px-3.5 pb-1.5 @2xl:px-5 @4xl:flex-wrap @4xl:justify-end"
        >
          <DetailsSwitch adds={details} />
          {footer}
        </div>
      )}
    </div>
  );
}

function DetailsSwitch({ adds }: { readonly adds: string }) {
  const isOn = useUiStore((ui) => ui.showsDetails);
  return (
    <label className="mr-auto flex min-h-7 shrink-0 cursor-pointer items-center gap-1.5 pr-2 text-sm">
      <input
        type="checkbox"
        aria-label="Details"
        checked={isOn}
        onChange={({ target }) => useUiStore.getState().choose({ showsDetails: target.checked })}
      />
      <span>
        Details<span className={`text-ink-2 ${isOn ? 'hidden' : '@max-4xl:hidden'}`}>: {adds}</span>
      </span>
    </label>
  );
}

/** A view is `brief` until the user turns Details on, and then `detailed`. In a main diagram, its step decides. */
export type DetailMode = 'brief' | 'detailed' | 'main-diagram';

export interface Detail {
  readonly mode: DetailMode;
  /** The parts that the view leaves out. */
  readonly omitted: readonly DiagramPart[];
}

/** `details` are the parts that a brief view leaves out. */
export function useDetail(details: readonly DiagramPart[]): Detail {
  const hidden = useHiddenParts();
  const showsDetails = useUiStore((ui) => ui.showsDetails);

  if (useContext(MainDiagram)) return { mode: 'main-diagram', omitted: hidden };
  return showsDetails ? { mode: 'detailed', omitted: NO_PARTS } : { mode: 'brief', omitted: details };
}
