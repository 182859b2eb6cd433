// Renders the benchmark results as HTML: each metric plotted against n, with its baseline and goal.
import { line, scaleLinear, scaleLog } from 'd3';
import { headlinePoint, isGoalReached, numberText, type Point, ratioToBaseline, type Series } from './series';

const WIDTH = 360;
const HEIGHT = 200;
const LEFT = 56;
const BOTTOM = 24;

const escapeXml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');

export const plotsPage = (all: readonly Series[], machine: string): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Ringside: measurements</title>
<style>
  :root { color-scheme: light dark; --ours: light-dark(#3451d1, #8fa3ff); --limit: light-dark(#5a6478, #9aa4b8); --goal: light-dark(#187a3e, #5bc98a); }
  body { font: 15px/1.45 system-ui, sans-serif; margin: 2rem auto; max-width: 1180px; padding: 0 1rem; }
  main { display: grid; grid-template-columns: repeat(auto-fill, minmax(340px, 1fr)); gap: 2rem; }
  figure { margin: 0; } figcaption { min-height: 4.2em; } svg { width: 100%; font-size: 11px; fill: currentColor; }
  path { fill: none; stroke-width: 2; } small { color: var(--limit); display: block; }
</style>
<h1>Measurements</h1>
<p>${escapeXml(machine)}</p>
<p><span style="color:var(--ours)">●</span> measured <span style="color:var(--limit)">○</span> machine limit or best package <span style="color:var(--goal)">◇</span> target</p>
<main>${all.map(plotHtml).join('')}</main>
</html>
`;

function plotHtml(series: Series): string {
  const { name, unit, points, goal, limitName } = series;
  const values = points.flatMap(({ value, limit = value }) => [value, limit]).concat(goal?.value ?? []);
  const counts = points.map(({ n }) => n);
  const x = scaleLog([Math.min(...counts) / 1.3, Math.max(...counts) * 1.3], [LEFT + 8, WIDTH - 28]);
  const isWide = Math.max(...values) > 20 * Math.min(...values) && Math.min(...values) > 0;
  const range = [HEIGHT - BOTTOM, 10];
  const y = isWide
    ? scaleLog([Math.min(...values) / 1.5, Math.max(...values) * 1.5], range)
    : scaleLinear([0, Math.max(...values) * 1.1], range);
  const ticks = isWide ? y.ticks(4).filter((tick) => Math.log10(tick) % 1 === 0) : y.ticks(4);
  const svgLinePath = (heightOf: (point: Point) => number | undefined): string =>
    line<Point>()
      .defined((point) => heightOf(point) !== undefined)
      .x(({ n }) => x(n))
      .y((point) => y(heightOf(point) ?? 1))(points) ?? '';
  const markerSvg = (n: number, value: number, shape: string, ink: string, title: string): string =>
    `<text x="${x(n)}" y="${y(value)}" dy=".35em" text-anchor="middle" fill="var(--${ink})" font-size="15">${shape}<title>${escapeXml(title)}</title></text>`;
  const marks = points.map(({ n, value, limit }) => [
    limit === undefined ? '' : markerSvg(n, limit, '○', 'limit', `${numberText(limit)} ${limitName}`),
    markerSvg(n, value, '●', 'ours', `${numberText(value)} ${unit}`),
  ]);
  return `<figure><figcaption><strong>${escapeXml(name)}</strong>, ${escapeXml(unit)}<small>${escapeXml(seriesCaption(series))}</small></figcaption>
<svg viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img" aria-label="${escapeXml(`${name}: ${seriesCaption(series)}`)}">
${ticks.map((tick) => `<text x="${LEFT - 8}" y="${y(tick)}" dy=".35em" text-anchor="end">${numberText(tick)}</text><path d="M${LEFT} ${y(tick)}H${WIDTH}" stroke="currentColor" stroke-opacity=".12"/>`).join('')}
${counts.map((n) => `<text x="${x(n)}" y="${HEIGHT - 6}" text-anchor="middle">${numberText(n)}</text>`).join('')}
<path d="${svgLinePath(({ limit }) => limit)}" stroke="var(--limit)" stroke-dasharray="4 3"/>
<path d="${svgLinePath(({ value }) => value)}" stroke="var(--ours)"/>
${marks.flat().join('')}
${goal === undefined ? '' : markerSvg(goal.n, goal.value, '◇', 'goal', `target: ${numberText(goal.value)} ${unit}`)}
</svg></figure>`;
}

function seriesCaption(series: Series): string {
  const point = headlinePoint(series);
  if (point === undefined) return '';
  const { per, unit, goal, limitName, better } = series;
  const ratio = ratioToBaseline(series, point);
  return [
    `${numberText(point.value)} ${unit} with ${numberText(point.n)} ${per}`,
    ...(goal === undefined
      ? []
      : [`target ${numberText(goal.value)}: ${isGoalReached(series, point.value) ? 'reached' : 'missed'}`]),
    ...(ratio === undefined ? [] : [`${numberText(ratio)}× ${better === 'less' ? '' : 'below '}${limitName}`]),
  ].join('; ');
}
