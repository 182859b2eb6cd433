// The frame of a mechanism's figure: a title, a drawing that fits its room, and a note.
import { type ReactNode, useId } from 'react';
import { type Size, useSize } from '../../browser/use-size';
import { useTheme } from './use-theme';

/** The drawing's size and its usual text size, in px. */
export interface FigureRoom extends Size {
  readonly fontPx: number;
}

interface FigureFrameProps {
  readonly title: string;
  /** What the drawing shows, for screen readers. */
  readonly description: string;
  /** A sentence or two below the drawing. */
  readonly note?: ReactNode;
  /** Whether the drawing still awaits an inspection. */
  readonly isLoading?: boolean | undefined;
  readonly children: (room: FigureRoom) => ReactNode;
}

const FONT_PX = { least: 12, most: 18 };
/** The frame's least size for each px of its font. */
const FRAME_EM = { width: 25.5, height: 18 };

/** Fills its parent, which must have a height of its own. */
export function FigureFrame({ title, description, note, isLoading, children }: FigureFrameProps) {
  const titleId = useId();
  const { scale } = useTheme();
  const [frame, whole] = useSize<HTMLElement>();
  const [drawing, room] = useSize<HTMLDivElement>();
  const fitting = whole === undefined ? 0 : Math.min(whole.width / FRAME_EM.width, whole.height / FRAME_EM.height);
  const fontPx = Math.floor(Math.max(FONT_PX.least, Math.min(fitting, FONT_PX.most * scale)));

  return (
    <figure
      ref={frame}
      aria-labelledby={titleId}
      aria-busy={isLoading || undefined}
      className="flex size-full min-h-0 min-w-0 flex-col gap-[0.55em] px-[1.1em] pt-[0.85em] pb-[0.7em]"
      style={{ fontSize: fontPx }}
    >
      <h2 id={titleId} className="shrink-0 pr-6 text-[1.14em] leading-tight font-semibold wrap-anywhere">
        {title}
      </h2>
      <div ref={drawing} role="img" aria-label={description} className="relative min-h-0 flex-1">
        <div className="absolute inset-0">
          {room !== undefined && room.width > 0 && room.height > 0 && children({ ...room, fontPx })}
        </div>
      </div>
      {note && <p className="shrink-0 leading-snug text-ink-2 wrap-anywhere">{note}</p>}
    </figure>
  );
}
