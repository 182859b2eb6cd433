// Passes the other products' parts to the laboratory's screen, on the page and in embeds.

import type { ReactNode } from 'react';
import { COURSE_SLOTS } from '#course/page/course-slots.tsx';
import { DEBUGGER_CONTROLS } from '#debugger/page/debugger-controls.ts';
import { type ScreenSlots, ScreenSlotsContext } from '#laboratory/context/screen-slots.ts';
import { type ViewControls, ViewControlsContext } from '#laboratory/context/view-controls.ts';
import { FEATURE_CONTROLS } from '#laboratory/page/feature-controls.ts';

const CONTROLS: ViewControls = {
  ...FEATURE_CONTROLS,
  ...DEBUGGER_CONTROLS,
};

const SLOTS: ScreenSlots = {
  ...COURSE_SLOTS,
};

export function ScreenProviders({ children }: { readonly children: ReactNode }) {
  return (
    <ViewControlsContext value={CONTROLS}>
      <ScreenSlotsContext value={SLOTS}>{children}</ScreenSlotsContext>
    </ViewControlsContext>
  );
}
