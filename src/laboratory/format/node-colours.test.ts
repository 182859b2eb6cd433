import { readFileSync } from 'node:fs';
import { hsl } from 'd3';
import { expect, it } from 'vitest';

it('gives no node a red, amber or green colour in either theme', () => {
  const css = readFileSync(new URL('../theme.css', import.meta.url), 'utf8');
  const colours = [...css.matchAll(/--node-\d+(?:-ink)?: (#\w+)/g)].map(([, colour = '']) => colour);
  expect(colours.length).toBeGreaterThanOrEqual(36);
  const isStatusHue = ({ h, s }: { h: number; s: number }) => s > 0.2 && (h < 185 || h > 325);
  expect(colours.filter((colour) => isStatusHue(hsl(colour)))).toEqual([]);
});
