// Gives an exported diagram the light theme's colours on white, whatever the page's theme.
import { VERSION_COLOURS } from '../format/version-colours';
import { toHexColour } from './colours';

export const PAPER_COLOUR = '#ffffff';

/** The colours that canvases draw with. They were resolved when the view last rendered. */
const CANVAS_COLOURS = [
  'ink',
  'ink-2',
  'line',
  'line-strong',
  'stage',
  'bg',
  'accent',
  'ok',
  'warn',
  'bad',
  'warn-soft',
  'bad-soft',
  'accent-soft',
  'stale',
  'node-2-ink',
  ...Array.from({ length: VERSION_COLOURS }, (_, i) => [`version-${i}`, `version-${i}-soft`]).flat(),
];

/** Maps a hex colour of the page's theme to the one on paper. */
export type Recolouring = ReadonlyMap<string, string>;

function canvasColours(): string[] {
  const style = getComputedStyle(document.documentElement);
  return CANVAS_COLOURS.map((name) => toHexColour(style.getPropertyValue(`--${name}`)).hex);
}

/** Restyles the page while `read` runs. It must be synchronous, so that the user never sees the change. */
export function withPaperTheme(read: (recolouring: Recolouring) => void): void {
  const page = document.documentElement;
  const { theme } = page.dataset;
  const onScreen = canvasColours();
  const noTransitions = document.createElement('style');
  noTransitions.textContent = '* { transition: none !important }';

  document.head.append(noTransitions);
  page.classList.add('exporting'); // a control inside a sentence becomes plain text
  page.dataset.theme = 'light';
  page.style.setProperty('--stage', PAPER_COLOUR);

  try {
    read(new Map(canvasColours().map((colour, i) => [onScreen[i] ?? colour, colour])));
  } finally {
    if (theme === undefined) delete page.dataset.theme;
    else page.dataset.theme = theme;
    page.classList.remove('exporting');
    page.style.removeProperty('--stage');
    page.getBoundingClientRect(); // applies the page's colours before transitions return
    noTransitions.remove();
  }
}

export function recolour(drawing: Element, recolouring: Recolouring): void {
  for (const paint of ['fill', 'stroke'])
    for (const element of drawing.querySelectorAll(`[${paint}]`)) {
      const colour = recolouring.get(element.getAttribute(paint) ?? '');
      if (colour !== undefined) element.setAttribute(paint, colour);
    }
}
