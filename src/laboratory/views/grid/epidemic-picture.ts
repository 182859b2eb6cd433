// Words and colours the spread of the news that a node is down.

import { type NodeId, usFromMs } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { monitorsOf } from '#simulator/analysis/epidemic/monitors.ts';
import type { ReferenceSpread } from '#simulator/analysis/epidemic/reference-spread.ts';
import type { NewsSpread } from '#simulator/trace/facts/news-spread.ts';
import { type SpreadState, spreadHeadline, spreadHeadlineText } from '#simulator/trace/headlines/spread-headline.ts';
import { timeSpanText } from '#simulator/trace/text/units.ts';
import { nodeListText } from '../../format/numbers';
import { classify, type GridPicture } from './grid-picture';

export interface EpidemicState extends SpreadState {
  readonly nodes: readonly NodeId[];
  /** The node whose path is drawn. Once all know, the default is the last that the first verdict reached. */
  readonly selected: NodeId | undefined;
}

/** A node has just heard for this share of a gossip interval. */
const FRESH_SHARE = 0.15;

export function epidemicPicture(state: EpidemicState) {
  const { nodes, view, at, spread, isSilent, selected } = state;
  const { subject, informed, suspecting, completeUs } = spread;
  const freshUs = FRESH_SHARE * usFromMs(view.cluster.settings?.gossipIntervalMs ?? 0);
  const hasNews = isSilent || informed.size > 0;

  const labels = {
    plain: isSilent ? 'has not heard' : 'running',
    waiting: 'suspects',
    strong: 'has just heard',
    soft: isSilent ? 'heard earlier' : `has ${subject} marked down`,
    paused: isSilent ? 'unreachable' : 'the node itself',
  };
  const classes = classify(nodes, view, labels, (node) => {
    const hearing = informed.get(node);
    if (hearing !== undefined) return at - hearing.at < freshUs ? 'strong' : 'soft';
    if (node === subject && hasNews) return 'paused';
    return suspecting.has(node) ? 'waiting' : 'plain';
  });

  const [first] = informed.keys();
  const isFromFirst = (node: NodeId) => spread.pathTo(node)[0]?.node === first;
  const last = completeUs !== undefined && isSilent ? [...informed.keys()].findLast(isFromFirst) : undefined;
  const traced = selected !== undefined && selected !== subject ? selected : last;
  const path = traced === undefined ? [] : spread.pathTo(traced);
  const arrows = path.flatMap(({ from, node }) => (from === undefined ? [] : [[from, node] as const]));
  const named = [subject, traced, arrows[0]?.[0], first ?? [...suspecting][0]].filter((node) => node !== undefined);

  // On the far side of a partition, further nodes take over as monitors.
  const detectors = [...informed.values()].filter(({ from }) => from === undefined).map(({ node }) => node);
  const monitors = new Set([...monitorsOf(subject, nodes, view), ...suspecting, ...detectors]);
  const circled = { label: `monitors of ${subject}`, nodes: [...monitors] };

  // Explains the arrows. Empty if there are none.
  const pathText = traced === undefined || informed.size === 0 ? '' : describePath(spread, traced, arrows);
  const headline = spreadHeadlineText(spreadHeadline(state));
  return { headline, detail: detailText(state), classes, named, circled, arrows, pathText };
}

function describePath({ subject, informed }: NewsSpread, node: NodeId, arrows: GridPicture['arrows']): string {
  const origin = arrows[0]?.[0];
  if (!informed.has(node)) return `${node} has not marked ${subject} down.`;
  if (origin === undefined) return `${node} monitors ${subject}, and marked it down itself.`;

  const [first] = informed.keys();
  const role = origin === first ? 'the first monitor to mark' : 'another monitor that marked';
  return `Arrows: ${node} heard in ${countOf(arrows.length, 'hop')} from ${origin}, ${role} ${subject} down.`;
}

function detailText({ view, spread: { informed, suspecting }, isSilent }: EpidemicState): string {
  const { fanout = 0, suspectAfterMs = 0 } = view.cluster.settings ?? {};
  if (informed.size > 0)
    return isSilent
      ? `Each node that has heard gossips the news to its monitors and to ${countOf(fanout, 'random node')}.`
      : 'The news that it is up spreads by gossip too.';
  if (!isSilent)
    return 'Each cell is a node. A few monitors follow each node’s heartbeat, and the rest hear of a crash by gossip.';

  return suspecting.size > 0
    ? `It is suspected by ${nodeListText([...suspecting])}. Its other monitors must confirm the silence.`
    : `Only its few monitors follow its heartbeat. They suspect it after ${timeSpanText(usFromMs(suspectAfterMs))} of silence.`;
}

/** Compares the cluster's time with that of the smallest reference run. Undefined until all know in both. */
export function growthText(small: ReferenceSpread | undefined, own: ReferenceSpread): string | undefined {
  if (!small?.completeUs || own.completeUs === undefined) return undefined;

  const factorText = (factor: number) => factor.toLocaleString('en', { maximumFractionDigits: 1 });
  const growth = own.nodes / small.nodes;
  const size = `Compared with ${countOf(small.nodes, 'node')}, the news took`;
  if (own.completeUs <= small.completeUs) return `${size} no longer in this run.`;

  const stepUs = (own.completeUs - small.completeUs) / Math.log10(growth);
  return `${size} ${factorText(own.completeUs / small.completeUs)} times as long. Each tenfold growth added about ${secondsText(stepUs)}.`;
}

/** Times that are compared share one unit. */
export const secondsText = (us: number): string => `${Number((us / 1e6).toPrecision(2))}\u00a0s`;
