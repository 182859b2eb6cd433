// The heading of each datacenter's panel.
import type { Box } from '../../picture/geometry/label-placement';
import { estimateWidth, LABEL_FONT_PX } from '../../picture/geometry/text-fit';
import type { Panel } from '../layout/network-layout';

export interface PanelHeading {
  readonly name: string;
  readonly fontPx: number;
  readonly text: string;
  readonly box: Box;
}

const FONT_SHARE_OF_STRIP = 0.53;

/** Takes the fullest text that fits. A region's panel has a heading of its own. */
export function panelHeadings(panels: readonly Panel[]): readonly PanelHeading[] {
  return panels.flatMap(({ group: { name, shortName }, heading, region }) => {
    if (heading.height === 0 || region !== undefined) return [];

    const fontPx = Math.max(LABEL_FONT_PX, FONT_SHARE_OF_STRIP * heading.height);
    const fitting = [`Datacenter ${name}`, name, shortName]
      .map((text) => ({ text, box: { ...heading, width: estimateWidth(text, fontPx) } }))
      .find(({ box }) => box.width <= heading.width);
    return fitting === undefined ? [] : { ...fitting, name, fontPx };
  });
}
