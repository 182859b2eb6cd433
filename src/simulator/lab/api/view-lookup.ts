// Looks up part of the cluster's state (a view) at the current or an earlier lab time.
import { LabError } from '#base/lab-error.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import type { TraceLog } from '../../trace/log/trace-log';
import type { ClusterView, ViewName } from '../../trace/views/views';

/** Throws LabError `past-not-kept` if the trace no longer covers `at`, or `no-such-view` for an unknown name. */
export function viewOf<Name extends ViewName>(trace: TraceLog, name: Name, at: number | undefined): ClusterView[Name] {
  const views = clusterViewAt(trace, at);
  const { links } = views;
  // Callers may clone or compare the result, so they get a plain map.
  if (name === 'links' && !(links.cut instanceof Map)) return { ...views[name], cut: new Map(links.cut) };
  if (Object.hasOwn(views, name)) return views[name];
  const names = Object.keys(views);
  throw new LabError(
    'no-such-view',
    `There is no view '${name}'${didYouMean(name, names)}: there are ${names.join(', ')}.`,
  );
}

function clusterViewAt(trace: TraceLog, at: number | undefined): ClusterView {
  if (at === undefined) return trace.latest();
  if (at >= trace.beginsAt) return trace.copyAtIndex(trace.indexAfter(at)); // `at` would change the view that the page shows
  throw new LabError(
    'past-not-kept',
    `The retained trace begins at ${trace.beginsAt} µs, so there is no state for ${at} µs. Choose a later time.`,
  );
}
