// What each address means, with all products and with the laboratory alone.

import { describe, expect, it } from 'vitest';
import { LABORATORY } from '#laboratory/page/laboratory-product.tsx';
import { parseRoute, type Route } from '#laboratory/state/routes.ts';
import { PRODUCTS } from './products';

function routeText(route: Route): string {
  switch (route.is) {
    case 'stage':
      return `stage ${route.stage}`;
    case 'dialog':
      return `dialog ${route.dialog}`;
    case 'link':
      return `link ${route.link.name}`;
    case 'page':
      return route.link === undefined ? `page ${route.page.name}` : `page ${route.page.name}, link ${route.link.name}`;
    default:
      return route.is;
  }
}

describe('an address of the laboratory', () => {
  it.each([
    ['', 'cluster'],
    ['#', 'cluster'],
    ['#cluster', 'cluster'],
    ['#stage=gossip', 'stage gossip'],
    ['#stage=Gossip', 'stage gossip'],
    ['#stage=ring', 'stage ring'],
    ['#placement', 'dialog placement'],
    ['#what-if', 'dialog what-if'],
    ['#glossary', 'dialog glossary'],
    ['#design', 'design'],
    ['#design&back=assignment%2Fa1%2Frun-it', 'design'],
    ['#compare', 'page compare'],
    ['#compare/last', 'page compare'],
    ['#compare=1own-run', 'page compare'],
    ['#compare%3D1abc', 'page compare'],
    ['#compare&run=1abc', 'link run'],
    ['#compare/last&run=1abc', 'page compare, link run'],
    ['#run=1abc', 'link run'],
    ['#run=', 'link run'],
    ['#run%253D1abc', 'link run'],
    ['#from=mail&run=1abc', 'link run'],
    ['#stage=nothing', 'unknown'],
    ['#stage=gossip&x', 'unknown'],
    ['#settings', 'unknown'],
    ['#comparex', 'unknown'],
    ['#run', 'unknown'],
    ['#rerun=1abc', 'unknown'],
    ['#download', 'unknown'],
  ])('“%s” is %s, with or without the other products', (hash, route) => {
    expect(routeText(parseRoute(hash, PRODUCTS))).toBe(route);
    expect(routeText(parseRoute(hash, [LABORATORY]))).toBe(route);
  });
});

describe('an address of another product', () => {
  it.each([
    ['#debug-conflict', 'page debug-conflict'],
    ['#debug-conflict&conflict=1own', 'page debug-conflict'],
    ['#debug-conflicts', 'unknown'],
    ['#lessons', 'page course'],
    ['#assign', 'page builder'],
    ['#grade', 'page grading'],
    ['#assignment=1abc', 'page assignment'],
    ['#assignment/a1/item', 'page assignment'],
    ['#code=merge&back=assignment%2Fa1', 'page coding'],
    ['#problem=quorum&seed=3', 'page problem'],
    ['#problem=quorum&exercise=two-truths', 'page problem, link exercise'],
    ['#handout=read-repair', 'page handout'],
    ['#handout=', 'unknown'],
    ['#lesson=read-repair', 'link lesson'],
    ['#lesson=no-such-lesson/3', 'link lesson'],
    ['#chapter=5/3', 'link lesson'],
    ['#lesson=', 'unknown'],
    ['#lesson=read-repair/last', 'unknown'],
    ['#leson=read-repair', 'unknown'],
    ['#own-lesson=1abc&back=problem%3Dquorum', 'link own-lesson'],
    ['#own-lesson%3D1abc', 'link own-lesson'],
    ['#exercise=two-truths', 'link exercise'],
    ['#w=1&exercise=two-truths&student=Brown', 'link exercise'],
    ['#teach=key', 'link teacher'],
  ])('“%s” is %s, and unknown without that product', (hash, route) => {
    expect(routeText(parseRoute(hash, PRODUCTS))).toBe(route);
    expect(routeText(parseRoute(hash, [LABORATORY]))).toBe('unknown');
  });
});
