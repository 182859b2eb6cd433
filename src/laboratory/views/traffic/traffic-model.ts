// The model of the Traffic view: what it plots, and the plotted period that its headline describes.

import type { LabTime, RequestId } from '#base/ids.ts';
import { hintsWaiting } from '#simulator/trace/projections/traffic.ts';
import {
  bottleneckText,
  breakdownText,
  describeCounts,
  mainFact,
  quantileText,
  slowdownText,
  type TrafficFacts,
} from '#simulator/trace/story/statements/traffic-text.ts';
import { addCounts, offeredIn, trafficOfDatacenter } from '#simulator/trace/traffic/outcomes.ts';
import type { TrafficMark, TrafficPeriod } from '#simulator/trace/views/views.ts';
import type { Moment } from '../common/moment';
import { type PlotData, plotDataOf, RECENT_US, timeRangeOf } from './plot-scene';

const SIBLINGS_NOTE =
  'A put after a stale read does not replace the value that the read missed. Both stay, as siblings.';

export interface TrafficChoices {
  /** Counts only this datacenter's clients, unless it is empty. */
  readonly region?: string;
  readonly span?: 'recent' | 'all';
  /** The start of the selected period. */
  readonly selectedFrom?: LabTime | undefined;
  /** The request whose mark the user has selected. */
  readonly selectedMark?: RequestId | undefined;
  /** An exercise judges its whole workload, and may come before the chapter on siblings. */
  readonly isExercise?: boolean;
  readonly hasSiblings?: boolean;
}

export interface TrafficModel {
  /** One of the periods in `data`. Undefined if none of them has had a response. */
  readonly period: TrafficPeriod | undefined;
  readonly headline: string;
  /** Undefined before the first request. */
  readonly detail: string | undefined;
  readonly data: PlotData;
  readonly mark: TrafficMark | undefined;
  /** Whether the whole run begins before the recent span. */
  readonly hasEarlier: boolean;
}

export function trafficModel({ trace, view: whole, at, caption }: Moment, choices: TrafficChoices = {}): TrafficModel {
  const { region = '', span = 'recent', selectedFrom, selectedMark, isExercise, hasSiblings = true } = choices;
  const sampled = region === '' ? whole.traffic : trafficOfDatacenter(whole, region);
  // The backlog is sampled, but a caption can be about the hint that was stored just now.
  const traffic = { ...sampled, backlog: { ...sampled.backlog, hints: hintsWaiting(whole) } };
  const view = { loads: whole.loads, traffic };

  const ranges = {
    recent: timeRangeOf(traffic, at, RECENT_US),
    all: timeRangeOf(traffic, at, Number.POSITIVE_INFINITY),
  };
  const plotted = plotDataOf(view, ranges[span], at, trace.beginsAt);
  // A period is summed up at the first event of the next, whose conditions are not complete yet.
  const isSummary = caption?.kind === 'traffic-period' && caption.at === at;
  const data = isSummary ? { ...plotted, bands: plotted.bands.filter(({ from }) => from < at) } : plotted;
  const mark = data.marks.find(({ request }) => request === selectedMark);

  const drawn = data.bands.filter(({ period, to }) => period.from >= data.range.from || to > data.range.from);
  const periods = drawn.map(({ period }) => period);
  const selected = periods.find(({ from }) => from === selectedFrom);
  const period = selected ?? periods.findLast(({ counts, earlierLost }) => offeredIn(counts) + earlierLost > 0);
  const shown = { period, data, mark, hasEarlier: ranges.all.from < ranges.recent.from };

  if (traffic.periods.length === 0) return { ...shown, headline: 'No requests yet', detail: undefined };
  if (period === undefined) return { ...shown, headline: 'No responses in this time span', detail: '' };
  if (isExercise && selected === undefined) return { ...shown, ...describeRun(view, period, hasSiblings) };
  return { ...shown, headline: mainFact(view, period), detail: otherFacts(view, period) };
}

function describeRun({ traffic }: TrafficFacts, last: TrafficPeriod, hasSiblings: boolean) {
  const sum = traffic.periods.map(({ counts }) => counts).reduce(addCounts);
  const counts = hasSiblings ? sum : { ...sum, siblings: 0 };
  const { main, others } = describeCounts({ ...last, counts, earlierLost: 0, postponed: 0 });
  const note = sum.siblings > counts.siblings && SIBLINGS_NOTE;
  return { headline: `Since the start, ${main}`, detail: [others, note].filter(Boolean).join(' ') };
}

/** Returns what the headline leaves out. */
function otherFacts(view: TrafficFacts, period: TrafficPeriod): string {
  const { unchecked } = period.counts;
  const median = quantileText(period, 0.5);

  const sentences = [
    unchecked > 0 && `${unchecked} requests were not checked for stale reads or lost writes.`,
    bottleneckText(period),
    describeCounts(period).others,
    breakdownText(period),
    slowdownText(view, period) ?? (median && `The median latency of successful requests was ${median}.`),
  ];
  return sentences.filter(Boolean).join(' ');
}
