// Summarises a trace as downtimes, partitions and request outcomes, which are drawn as a saved run's thumbnail.
import { z } from 'zod';
import type { LabTime } from '#base/ids.ts';
import { cutPeriods, FaultHistory } from '../../trace/log/fault-history';
import type { ObservableLab } from '../api/lab-api';

/** Limits on what is drawn, because more would be illegible at thumbnail size. */
const MAX_LANES = 8;
const MAX_MARKS = 200;

const time = z.number().min(0);
const lane = z
  .int()
  .min(0)
  .max(MAX_LANES - 1);

/** Times in µs of lab time. */
export const thumbnailSchema = z.object({
  from: time,
  until: time,
  /** The time displayed when the run was saved. */
  at: time,
  /** The number of rows: one per node, in the order of the settings. */
  lanes: z.int().min(1).max(MAX_LANES),
  downs: z.array(z.object({ lane, from: time, to: time })).max(MAX_MARKS),
  cuts: z.array(z.object({ from: time, to: time })).max(MAX_MARKS),
  requests: z.array(z.object({ lane, at: time, ok: z.boolean() })).max(MAX_MARKS),
});

export type ThumbnailData = z.output<typeof thumbnailSchema>;

/** Summarises the retained faults and the recent requests. `at` is the displayed time and defaults to the end. */
export function buildThumbnail({ trace, now, config }: ObservableLab, at?: LabTime): ThumbnailData {
  const faults = new FaultHistory().readUntil(trace, trace.length);
  const requests = [...trace.latest().requests.recent.values()].map(({ coordinator, via, startedAt, outcome }) => ({
    node: coordinator ?? via,
    at: startedAt,
    ok: outcome === 'ok',
  }));
  const until = now();
  const nodes: readonly string[] = config.nodes.slice(0, MAX_LANES).map(({ id }) => id);
  const assignLanes = <Item extends { readonly node: string }>(items: readonly Item[]) =>
    items.map((item) => ({ item, lane: nodes.indexOf(item.node) })).filter((each) => each.lane >= 0);
  return {
    from: trace.beginsAt,
    until,
    at: at ?? until,
    lanes: nodes.length,
    downs: assignLanes(faults.downtimes)
      .map((each) => ({ lane: each.lane, from: each.item.from, to: each.item.to ?? until }))
      .slice(-MAX_MARKS),
    cuts: cutPeriods(faults.cuts)
      .map(({ from, to }) => ({ from, to: to ?? until }))
      .slice(-MAX_MARKS),
    requests: assignLanes(requests)
      .map((each) => ({ lane: each.lane, at: each.item.at, ok: each.item.ok }))
      .slice(-MAX_MARKS),
  };
}
