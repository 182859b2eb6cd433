// Finds text that overlaps, is cut off or leaves its box. End-to-end tests send the source of an exported function to
// the page, so it must not use anything else in this file.

/** What `recordCanvasTexts` adds to a canvas. The boxes are in CSS px, relative to the canvas. */
export interface DrawnTexts {
  /** The font size of each text, in px. */
  readonly written?: ReadonlyMap<string, number>;
  readonly textBoxes?: readonly (Pick<DOMRect, 'left' | 'right' | 'top' | 'bottom'> & { readonly text: string })[];
}

/** From now on, records the texts, font sizes and text boxes drawn on each canvas. */
export function recordCanvasTexts(): void {
  const { prototype } = CanvasRenderingContext2D;
  const { fillText, clearRect } = prototype;
  const writtenOn = new WeakMap<HTMLCanvasElement, Map<string, number>>();
  prototype.clearRect = function (...box) {
    writtenOn.get(this.canvas)?.clear();
    Object.assign(this.canvas, { textBoxes: [] });
    clearRect.apply(this, box);
  };
  prototype.fillText = function (text, ...where) {
    const written = writtenOn.get(this.canvas) ?? new Map<string, number>();
    writtenOn.set(this.canvas, written);
    Object.assign(this.canvas, { written });
    const size = Number(/([\d.]+)px/.exec(this.font)?.[1] ?? 0);
    written.set(text, size);
    if (text === '?' || text === '!') return fillText.call(this, text, ...where); // the symbols of two message types
    const ink = this.measureText(text);
    const at = this.getTransform().transformPoint({ x: where[0], y: where[1] });
    const x = at.x / devicePixelRatio;
    const y = at.y / devicePixelRatio;
    (this.canvas as { textBoxes?: object[] }).textBoxes?.push({
      text,
      left: x - ink.actualBoundingBoxLeft,
      right: x + ink.actualBoundingBoxRight,
      top: y - ink.actualBoundingBoxAscent,
      bottom: y + ink.actualBoundingBoxDescent,
    });
    fillText.call(this, text, ...where);
  };
}

/** Returns texts that are cut off, unless the user can reveal them through a tooltip or, if `mayScroll`, by scrolling. */
export function findClippedTexts(root: Element, mayScroll = true): readonly string[] {
  const TOLERANCE_PX = 3;
  const isVisible = (element: Element): boolean =>
    element.closest('.sr-only, title, script, style') === null &&
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true });

  const isCutOff = (box: DOMRect, element: Element): boolean => {
    for (let around: Element | null = element; around !== null; around = around.parentElement) {
      const { overflowX, overflowY, textOverflow, clipPath } = getComputedStyle(around);
      if (clipPath === 'inset(50%)') return false; // `sr-only` at this size, as in `max-sm:sr-only`

      const edge =
        around === document.documentElement
          ? new DOMRect(0, 0, innerWidth, innerHeight)
          : around.getBoundingClientRect();
      const isOver = {
        x: box.left < edge.left - TOLERANCE_PX || box.right > edge.right + TOLERANCE_PX,
        y: box.top < edge.top - TOLERANCE_PX || box.bottom > edge.bottom + TOLERANCE_PX,
      };
      if ((isOver.x && /auto|scroll/.test(overflowX)) || (isOver.y && /auto|scroll/.test(overflowY))) return !mayScroll;
      const isShortened = textOverflow === 'ellipsis' && around.closest('[title]') !== null;
      const isHidden = (overflow: string) =>
        overflow === 'hidden' || overflow === 'clip' || around === document.documentElement;
      if ((isOver.x && isHidden(overflowX)) || (isOver.y && isHidden(overflowY))) return !isShortened;
    }
    return false;
  };

  const found = new Set<string>();
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const text = node.textContent?.trim() ?? '';
    const element = node.parentElement;
    if (text === '' || element === null || !isVisible(element)) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    if ([...range.getClientRects()].some((box) => box.width > 0 && isCutOff(box, element))) found.add(text);
  }

  for (const canvas of root.querySelectorAll<HTMLCanvasElement & DrawnTexts>('[data-ring] canvas')) {
    const { x, y } = canvas.getBoundingClientRect();
    for (const { text, left, right, top, bottom } of canvas.textBoxes ?? []) {
      const isInside = left >= 0 && top >= 0 && right <= canvas.clientWidth && bottom <= canvas.clientHeight;
      if (!isInside || isCutOff(new DOMRect(x + left, y + top, right - left, bottom - top), canvas)) found.add(text);
    }
  }
  return [...found];
}

/**
 * Returns each pair of overlapping texts as `one | other`. Ignores hidden, clipped and screen-reader-only text. Elements
 * that match the selector `overlay`, such as dialogs, may cover other text, but their own texts must not overlap.
 */
export function findOverlappingTexts(root: Element, overlay: string): readonly string[] {
  interface TextBox {
    readonly text: string;
    readonly element: Element;
    readonly left: number;
    readonly right: number;
    readonly top: number;
    readonly bottom: number;
  }
  const TOLERANCE_PX = 2;

  // Shrinks a line box to about the height of its glyphs, so that adjacent lines do not count as overlapping.
  const glyphBox = (box: DOMRect, fontSize: number, upright: boolean): DOMRect => {
    const spare = Math.max(0, (upright ? box.width : box.height) - 0.8 * fontSize);
    return upright
      ? new DOMRect(box.x + spare / 2, box.y, box.width - spare, box.height)
      : new DOMRect(box.x, box.y + spare / 2, box.width, box.height - spare);
  };

  const clipToPanel = (rect: DOMRect, element: Element): Omit<TextBox, 'text' | 'element'> => {
    let { left, right, top, bottom } = rect;
    for (let around: Element | null = element; around !== null; around = around.parentElement) {
      const { overflowX, overflowY, position } = getComputedStyle(around);
      const box = around.getBoundingClientRect();
      if (overflowX !== 'visible') [left, right] = [Math.max(left, box.left), Math.min(right, box.right)];
      if (overflowY !== 'visible') [top, bottom] = [Math.max(top, box.top), Math.min(bottom, box.bottom)];
      if (position === 'fixed') break;
    }
    return { left, right, top, bottom };
  };

  const isVisible = (element: Element): boolean =>
    element.closest('.sr-only, title, [aria-hidden=true] [aria-hidden=true], script, style') === null &&
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true });

  const texts: TextBox[] = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const text = node.textContent?.trim() ?? '';
    const element = node.parentElement;
    if (text === '' || element === null || !isVisible(element)) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    const { fontSize, writingMode } = getComputedStyle(element);
    for (const box of range.getClientRects()) {
      const part = clipToPanel(glyphBox(box, Number.parseFloat(fontSize), writingMode !== 'horizontal-tb'), element);
      if (part.right - part.left > TOLERANCE_PX && part.bottom - part.top > TOLERANCE_PX)
        texts.push({ text, element, ...part });
    }
  }

  for (const canvas of root.querySelectorAll<HTMLCanvasElement & DrawnTexts>('[data-ring] canvas')) {
    const { x, y } = canvas.getBoundingClientRect();
    for (const { text, left, right, top, bottom } of canvas.textBoxes ?? []) {
      const element = document.createElement('span'); // each drawn text counts as an element of its own
      texts.push({ text, element, left: x + left, right: x + right, top: y + top, bottom: y + bottom });
    }
  }

  const overlap = (a: TextBox, b: TextBox): boolean =>
    a.element !== b.element &&
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > TOLERANCE_PX &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > TOLERANCE_PX &&
    a.element.closest(overlay) === b.element.closest(overlay);
  return texts.flatMap((one, i) =>
    texts.slice(i + 1).flatMap((other) => (overlap(one, other) ? [`${one.text} | ${other.text}`] : [])),
  );
}

/**
 * Returns texts that cross the edge of their box. In HTML, that is the nearest element with a border or a background.
 * In SVG, it is a `rect` that precedes the text in its group and lies partly under it.
 */
export function findEscapedTexts(root: Element): readonly string[] {
  const TOLERANCE_PX = 2;

  const htmlBox = (element: Element): DOMRect | undefined => {
    for (let around: Element | null = element; around !== null; around = around.parentElement) {
      const { overflow, position, backgroundColor, borderLeftWidth, borderRightWidth } = getComputedStyle(around);
      if (overflow !== 'visible') return undefined; // such text scrolls or is cut off
      const hasBorder = borderLeftWidth !== '0px' && borderRightWidth !== '0px';
      if (hasBorder || backgroundColor !== 'rgba(0, 0, 0, 0)') return around.getBoundingClientRect();
      if (position === 'absolute' || position === 'fixed') return undefined; // a label can be placed beside its parent
    }
    return undefined;
  };

  const svgBox = (text: Element, line: DOMRect): DOMRect | undefined => {
    const middle = line.top + line.height / 2;
    for (let before = text.previousElementSibling; before !== null; before = before.previousElementSibling) {
      if (!before.matches('rect')) continue;
      const box = before.getBoundingClientRect();
      const sharedPx = Math.min(box.right, line.right) - Math.max(box.left, line.left);
      if (box.top < middle && middle < box.bottom && sharedPx > TOLERANCE_PX) return box;
    }
    return undefined;
  };

  const isOutside = (line: DOMRect, element: Element): boolean => {
    const svgText = element.closest('text');
    const box = svgText === null ? htmlBox(element) : svgBox(svgText, line);
    if (box === undefined || line.width === 0) return false;

    const leadingPx = line.height / 4; // a line is taller than its glyphs
    const sidewaysPx = Math.max(box.left - line.left, line.right - box.right);
    const verticalPx = Math.max(box.top - line.top, line.bottom - box.bottom) - leadingPx;
    return Math.max(sidewaysPx, verticalPx) > TOLERANCE_PX;
  };

  const found = new Set<string>();
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (walker.nextNode() !== null) {
    const { parentElement: element, textContent } = walker.currentNode;
    if (!textContent?.trim() || !element?.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
      continue;
    if (element.closest('.sr-only') !== null) continue;

    const range = document.createRange();
    range.selectNodeContents(walker.currentNode);
    if ([...range.getClientRects()].some((line) => isOutside(line, element))) found.add(textContent.trim());
  }
  return [...found];
}

/** Returns texts that end in an ellipsis for lack of room. A touch screen has no tooltip that would reveal them. */
export function findShortenedTexts(root: Element): readonly string[] {
  const isShortened = (element: Element): boolean => {
    const { textOverflow, webkitLineClamp } = getComputedStyle(element);
    if (webkitLineClamp !== 'none' && element.scrollHeight > element.clientHeight + 2) return true;
    return textOverflow === 'ellipsis' && element.scrollWidth > element.clientWidth;
  };

  return [...root.querySelectorAll('*')]
    .filter((element) => element.checkVisibility() && element.closest('.sr-only') === null && isShortened(element))
    .map((element) => element.textContent ?? '');
}
