// Embeds the page's fonts in an exported SVG, limited to the families and Unicode subsets it uses.
import { getOrInsert } from '../../../../base/collections';

const SANS_FALLBACKS = 'Arial, Helvetica, "Liberation Sans", sans-serif';
const MONO_FALLBACKS = 'Menlo, "DejaVu Sans Mono", "Liberation Mono", "Courier New", monospace';

/**
 * Converters such as rsvg-convert ignore embedded fonts. These fallbacks are no wider than the page's fonts, whereas
 * labels in a system's default font can overlap and leave their boxes.
 */
export function setFallbackFonts(drawing: Element): void {
  for (const element of drawing.querySelectorAll('[font-family]')) {
    const families = element.getAttribute('font-family') ?? '';
    const fallbacks = families.includes('monospace') ? MONO_FALLBACKS : SANS_FALLBACKS;
    element.setAttribute('font-family', `${families.split(',')[0]}, ${fallbacks}`);
  }
}

export async function embeddedFontRules(drawing: Element): Promise<string> {
  const used = charactersByFamily(drawing);
  const rules = [...document.styleSheets]
    .flatMap((sheet) => [...sheet.cssRules])
    .filter((rule) => rule instanceof CSSFontFaceRule);
  const wanted = rules.filter(({ style }) => {
    const characters = used.get(stripQuotes(style.getPropertyValue('font-family')));
    return characters !== undefined && rangeContainsAny(style.getPropertyValue('unicode-range'), characters);
  });
  const written = await Promise.all(wanted.map(embeddedFontRule));
  return written.join('\n');
}

const stripQuotes = (family: string): string => family.trim().replace(/^["']|["']$/g, '');

/** Maps each font family to the code points drawn in it. Only the first family of a `font-family` list counts. */
function charactersByFamily(drawing: Element): ReadonlyMap<string, ReadonlySet<number>> {
  const used = new Map<string, Set<number>>();
  for (const text of drawing.querySelectorAll('text, tspan')) {
    const family = stripQuotes((text.closest('[font-family]')?.getAttribute('font-family') ?? '').split(',')[0] ?? '');
    const characters = getOrInsert(used, family, () => new Set());
    for (const character of text.textContent ?? '') characters.add(character.codePointAt(0) ?? 0);
  }
  return used;
}

/** `range` is a CSS unicode-range such as `U+0000-00FF, U+0131`. */
function rangeContainsAny(range: string, characters: ReadonlySet<number>): boolean {
  if (range === '') return true;
  const spans = range.split(',').map((span) => {
    const [from = '0', to = from] = span.trim().replace(/^U\+/i, '').split('-');
    return [Number.parseInt(from.replaceAll('?', '0'), 16), Number.parseInt(to.replaceAll('?', 'F'), 16)] as const;
  });
  return [...characters].some((character) => spans.some(([from, to]) => character >= from && character <= to));
}

/** Returns a font-face rule with a data URL, or an empty string if loading fails, so that a fallback font applies. */
async function embeddedFontRule({ style, parentStyleSheet }: CSSFontFaceRule): Promise<string> {
  const address = /url\(["']?([^"')]+)["']?\)/.exec(style.getPropertyValue('src'))?.[1];
  if (address === undefined) return '';
  try {
    const file = await fetch(new URL(address, parentStyleSheet?.href ?? document.baseURI));
    const url = await readAsDataUrl(await file.blob());
    const descriptors = ['font-family', 'font-weight', 'font-style', 'unicode-range']
      .map((name) => `${name}:${style.getPropertyValue(name)}`)
      .filter((line) => !line.endsWith(':'));
    return `@font-face{${descriptors.join(';')};src:url(${url}) format("woff2")}`;
  } catch {
    return '';
  }
}

const readAsDataUrl = (file: Blob): Promise<string> =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(file);
  });
