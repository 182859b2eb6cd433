// The components and callbacks that a product adds to the laboratory's screen. The app passes them in. Each is optional,
// and the guidance says when most of them show.

import { type ComponentType, createContext, type ReactNode, useContext } from 'react';
import type { ActionSlots } from '../actions/actions';
import type { Task } from '../guidance/guidance';

export interface ShareDialogSlotProps {
  /** The laboratory's own dialog, which shares the run. */
  readonly runDialog: ReactNode;
  readonly onClose: () => void;
}

export interface ScreenSlots extends ActionSlots {
  /** Lays out a tour, or a task in a window that is not small. */
  readonly Layout?: ComponentType;
  /** Replaces the top bar while a guide decides the picture. */
  readonly GuideBar?: ComponentType;
  /** Replaces the strip below the top bar, which it may contain. */
  readonly RunStrip?: ComponentType;
  /** Goes between the bars and the main area. */
  readonly Banner?: ComponentType;
  /** Comes first in the main area, to tell a screen reader where the user has arrived. */
  readonly Arrival?: ComponentType;
  /** The text of a tour or a task, in a small window or an embed. */
  readonly Card?: ComponentType<{ readonly className: string }>;
  /** The buttons for a task's actions, in a small window. */
  readonly FaultControls?: ComponentType;
  /** Replaces the Overview in a task that has `diskSizes`. */
  readonly DiskShares?: ComponentType<{ readonly sizes: Task['diskSizes'] }>;
  /** Replaces the Share dialog during a tour. */
  readonly ShareDialog?: ComponentType<ShareDialogSlotProps>;
  /** Returns the handler of a plain key, or undefined to leave the key to the laboratory. */
  readonly shortcutHandler?: (key: string) => (() => void) | undefined;
  /** Is called for Escape outside a text field. Returns whether it has used the key. */
  readonly onEscape?: () => boolean;
}

export const ScreenSlotsContext = createContext<ScreenSlots>({});

export const useScreenSlots = (): ScreenSlots => useContext(ScreenSlotsContext);
