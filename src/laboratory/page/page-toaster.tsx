// Places the page's toasts where they cover neither the picture nor the request form.

import { useLayoutEffect, useState } from 'react';
import type { ToasterProps } from 'sonner';
import { TOP_BAR, Toaster, type ToastPlace } from '../components/toaster';
import { useScreen } from '../screen/use-screen';
import { useNoticeArea } from '../state/notice-area';

const MARGIN_PX = 6;
/** With less room in the side column, toasts go over the top bar. */
const MIN_HEIGHT_PX = 96;

const CORNER: ToastPlace = { position: 'bottom-right', offset: { bottom: '5.5rem' } };

/** A low window has its text at the left of the picture, and in a lesson no top bar. */
const OVER_TEXT: ToastPlace = { position: 'top-left', offset: 4, width: 'calc(min(33vw, 24rem) - 8px)' };

interface PageToasterProps {
  readonly theme: NonNullable<ToasterProps['theme']>;
  /** Whether the page draws a cluster. */
  readonly hasStage: boolean;
}

export function PageToaster({ theme, hasStage }: PageToasterProps) {
  const isPhone = useScreen(({ size }) => size === 'phone'); // it has its controls at the bottom
  const isLow = useScreen((screen) => screen.isLow);
  const besideStage = isLow ? OVER_TEXT : TOP_BAR;
  const elsewhere = isPhone ? TOP_BAR : CORNER;
  const place = usePlaceOverStory(isLow) ?? (hasStage ? besideStage : elsewhere);
  return <Toaster theme={theme} place={place} />;
}

/** Undefined if the screen has no story with enough room. */
function usePlaceOverStory(isLow: boolean): ToastPlace | undefined {
  const { story, slot } = useNoticeArea();
  const [place, setPlace] = useState<ToastPlace>();

  useLayoutEffect(() => {
    if (story === undefined || slot === undefined) return setPlace(undefined);

    const observer = new ResizeObserver(() => setPlace(measure(story, slot, isLow)));
    for (const element of [story, story.parentElement ?? story, slot, document.body]) observer.observe(element);
    return () => observer.disconnect();
  }, [story, slot, isLow]);

  return place;
}

/** The story of a low window has only a line or two, so its toasts also take the caption's room below it. */
function measure(story: HTMLElement, slot: HTMLElement, isLow: boolean): ToastPlace | undefined {
  const { left, top, width } = story.getBoundingClientRect();
  const bottom = Math.min(window.innerHeight, isLow ? Number.POSITIVE_INFINITY : slot.getBoundingClientRect().top);
  if (bottom - top < MIN_HEIGHT_PX) return undefined;

  return {
    position: 'bottom-left',
    offset: { left: left + MARGIN_PX, right: MARGIN_PX, bottom: window.innerHeight - bottom + MARGIN_PX },
    width: `${width - 2 * MARGIN_PX}px`,
    maxHeight: `${bottom - top - MARGIN_PX}px`,
  };
}
