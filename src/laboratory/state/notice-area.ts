// The part of the side column that notices may use, so that they never cover the picture or the request form.

import { create } from 'zustand';

interface NoticeArea {
  /** Toasts may cover this element. */
  readonly story?: HTMLElement | undefined;
  /** The stage's notices appear in this element, which is below `story`. */
  readonly slot?: HTMLElement | undefined;
}

/** Empty while the screen has no side column. */
export const useNoticeArea = create<NoticeArea>()(() => ({}));

const refOf = (part: keyof NoticeArea) => (element: HTMLElement | null) =>
  useNoticeArea.setState({ [part]: element ?? undefined });

export const storyRef = refOf('story');
export const noticeSlotRef = refOf('slot');
