// The combinations of viewport size, theme and panel to capture for each cluster.

import { STAGES } from '#base/view-names.ts';
import type { CLUSTERS } from './clusters';

export const SIZES = {
  phone: { width: 390, height: 844, touch: true },
  tablet: { width: 768, height: 1024, touch: true },
  /** 1440×900 at 200 % zoom. */
  zoomed: { width: 720, height: 450, touch: false },
  laptop: { width: 1280, height: 720, touch: false },
  notebook: { width: 1366, height: 768, touch: false },
  desk: { width: 1440, height: 900, touch: false },
  hall: { width: 1920, height: 1080, touch: false },
} as const;

export type Theme = 'light' | 'dark' | 'projector' | 'forced colours';

export interface View {
  readonly size: keyof typeof SIZES;
  readonly look: Theme;
  /** The tab to open first. */
  readonly part?: string;
  /** The view to show in the page's main area. Default: the ring. */
  readonly stage?: string;
}

const PHONE_PARTS = ['Story', 'Overview'];
const TABS = ['Events', 'Story'];

const viewPerPanel = (size: View['size'], look: Theme, parts: readonly string[]): readonly View[] =>
  parts.map((part) => ({ size, look, part }));
const viewsAtSizes = (look: Theme, ...sizes: readonly View['size'][]): readonly View[] =>
  sizes.map((size) => ({ size, look }));

const COMMON_VIEWS = [...viewsAtSizes('light', 'hall', 'desk', 'tablet', 'phone'), ...viewsAtSizes('dark', 'laptop')];

const STAGE_VIEWS = STAGES.flatMap((stage) =>
  (['notebook', 'hall', 'phone'] as const)
    .flatMap((size) => [...viewsAtSizes('light', size), ...viewsAtSizes('dark', size)])
    .map((view) => ({ ...view, stage })),
);

export const VIEWS: Readonly<Record<keyof typeof CLUSTERS, readonly View[]>> = {
  calm: [...viewsAtSizes('light', 'hall', 'desk', 'phone'), ...viewsAtSizes('dark', 'desk')],
  torn: [
    ...viewsAtSizes('light', 'hall', 'desk', 'laptop', 'zoomed', 'tablet'),
    ...viewsAtSizes('dark', 'desk', 'laptop', 'phone'),
    ...viewsAtSizes('projector', 'hall', 'desk', 'laptop'),
    ...viewsAtSizes('forced colours', 'desk', 'zoomed', 'phone'),
    ...viewPerPanel('desk', 'light', TABS),
    ...viewPerPanel('laptop', 'light', TABS),
    ...viewPerPanel('desk', 'forced colours', TABS),
    ...viewPerPanel('phone', 'light', PHONE_PARTS),
    ...viewPerPanel('zoomed', 'light', PHONE_PARTS),
    ...STAGE_VIEWS,
  ],
  past: [
    ...viewsAtSizes('light', 'desk', 'zoomed', 'phone'),
    ...viewsAtSizes('projector', 'laptop'),
    ...viewsAtSizes('dark', 'desk'),
  ],
  three: [...COMMON_VIEWS, ...STAGE_VIEWS],
  twelve: [...COMMON_VIEWS, ...STAGE_VIEWS],
  largest: STAGE_VIEWS,
  crowded: STAGE_VIEWS,
  many: [...COMMON_VIEWS, ...viewPerPanel('desk', 'light', TABS)],
  heat: [...COMMON_VIEWS, ...viewsAtSizes('forced colours', 'desk')],
  modulo: [...viewsAtSizes('light', 'desk', 'laptop', 'phone'), ...viewsAtSizes('dark', 'desk')],
  wins: [...viewsAtSizes('light', 'desk', 'phone'), ...viewPerPanel('phone', 'light', PHONE_PARTS)],
};

export const viewName = ({ size, look, part, stage }: View): string => {
  const { width, height } = SIZES[size];
  return [`${width}×${height}`, look, part, stage && `stage ${stage}`].filter((word) => word !== undefined).join(', ');
};
