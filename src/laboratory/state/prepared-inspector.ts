// Replays a shared run ahead of its playhead, so that the next recorded view can inspect the nodes at once.
import type { LabTime } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { PastInspector } from '#simulator/lab/inspection/past-inspector.ts';
import { keepStandbyReplay, takeStandbyReplay } from './standby-replay';

interface Prepared {
  readonly at: LabTime;
  /** Undefined once a view has taken it. */
  readonly inspector: PastInspector | undefined;
}

const prepared = new WeakMap<ObservableLab, Prepared>();

export function prepareInspector(lab: ObservableLab, at: LabTime): void {
  const known = prepared.get(lab);
  if (known?.at === at) return;

  const inspector = known?.inspector ?? new PastInspector(lab);
  prepared.set(lab, { at, inspector });
  inspector.prepare(at);
}

export function closePreparedInspector(lab: ObservableLab): void {
  prepared.get(lab)?.inspector?.close();
  prepared.delete(lab);
}

/**
 * Returns an inspector that starts with the prepared replay, unless that is already past its first query. Only one
 * inspector can take that replay, so a view's second one sets `takesPrepared` to false.
 */
export function createInspector(
  lab: ObservableLab,
  { takesPrepared = true } = {},
): Pick<PastInspector, 'inspect' | 'prepareForFuture' | 'close'> {
  let own: PastInspector | undefined;
  let isForFuture = false;

  return {
    inspect(query, at) {
      own ??= (takesPrepared ? takePrepared(lab, at) : undefined) ?? new PastInspector(lab);
      return own.inspect(query, at);
    },
    prepareForFuture() {
      own ??= takeStandbyReplay(lab) ?? new PastInspector(lab);
      isForFuture = true;
      own.prepareForFuture();
    },
    close() {
      if (own !== undefined && isForFuture) keepStandbyReplay(lab, own);
      else own?.close();
      own = undefined;
      isForFuture = false;
    },
  };
}

function takePrepared(lab: ObservableLab, at: LabTime): PastInspector | undefined {
  const known = prepared.get(lab);
  if (known === undefined || known.at > at) return undefined;

  prepared.set(lab, { at: known.at, inspector: undefined });
  return known.inspector;
}
