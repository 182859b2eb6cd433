// Passes the other products' parts to the laboratory's screen, on the page and in embeds.

import type { ReactNode } from 'react';
import { type ScreenSlots, ScreenSlotsContext } from '#laboratory/context/screen-slots.ts';
import { type ViewControls, ViewControlsContext } from '#laboratory/context/view-controls.ts';
import { FEATURE_CONTROLS } from '#laboratory/page/feature-controls.ts';
import { PRODUCTS } from './products';

const CONTROLS: ViewControls = { ...FEATURE_CONTROLS };
const SLOTS: ScreenSlots = {};
for (const { viewControls, screenSlots } of PRODUCTS) {
  Object.assign(CONTROLS, viewControls);
  Object.assign(SLOTS, screenSlots);
}

export function ScreenProviders({ children }: { readonly children: ReactNode }) {
  return (
    <ViewControlsContext value={CONTROLS}>
      <ScreenSlotsContext value={SLOTS}>{children}</ScreenSlotsContext>
    </ViewControlsContext>
  );
}
