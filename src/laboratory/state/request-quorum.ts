// The R and W of the next requests from the client forms. The cluster's settings stay fixed.
import { useMemo } from 'react';
import { errorMessageOf } from '#base/lab-error.ts';
import { checkQuorum, quorumField } from '#simulator/lab/settings/quorum-queries.ts';
import type { QuorumLevel, QuorumOptions, Settings } from '#simulator/trace/events/event.ts';
import { changeForm } from './clients';
import { MAIN_RUN, useRuns } from './runs';
import { useUiStore } from './ui-store';
import { useWhatIf } from './what-if';
import { useWorkload } from './workload';

const REGION_WORKLOAD = { perSecond: 6, keys: 12 };

/** The active client's own R or W, or undefined if it uses the cluster's, as it does in a What if that replaces it. */
export function useRequestLevel(option: 'r' | 'w'): QuorumLevel | undefined {
  const isReplaced = useWhatIf(({ mode }) => mode.is === 'other' && mode.ending.plan.replacesQuorums);
  return useUiStore((ui) => (isReplaced ? undefined : ui.forms.get(ui.client)?.quorum[option]));
}

/** Returns the number of replicas that `level` stands for. A datacenter level is not a number, so it gives `otherwise`. */
export function replicaCountOf(level: QuorumLevel | undefined, n: number, otherwise: number): number {
  if (typeof level === 'number') return Math.min(level, n);
  return { one: 1, quorum: Math.floor(n / 2) + 1, all: n }[level as string] ?? otherwise;
}

/** Returns `settings` with the R and W of the next requests. The result changes only when they do. */
export function useRequestSettings(settings: Settings): Settings {
  const r = replicaCountOf(useRequestLevel('r'), settings.n, settings.r);
  const w = replicaCountOf(useRequestLevel('w'), settings.n, settings.w);
  return useMemo(() => (r === settings.r && w === settings.w ? settings : { ...settings, r, w }), [settings, r, w]);
}

/** Sets levels for every client. An undefined level selects the cluster's. */
export function setRequestQuorum(levels: QuorumOptions): void {
  const { client, forms } = useUiStore.getState();
  for (const name of new Set([client, ...forms.keys()]))
    changeForm(name, (form) => ({ ...form, quorum: quorumField('load', { ...form.quorum, ...levels })?.quorum ?? {} }));
}

/** Sets the level of every client's reads and writes, and of the traffic. Undefined selects the cluster's R and W. */
export function setRequestLevel(level: QuorumLevel | undefined): void {
  setRequestQuorum({ r: level, w: level });
  useWorkload.setState({ quorum: level === undefined ? {} : { r: level, w: level } });
}

/**
 * In a new cluster, clients forget their chosen entry nodes. With regions, they start with local quorums and send less
 * traffic, because it costs more.
 */
export function prepareClientsFor(settings: Settings): void {
  for (const name of useUiStore.getState().forms.keys()) changeForm(name, (form) => ({ ...form, via: undefined }));
  useWorkload.setState({ via: undefined });

  const isLocal = errorMessageOf(() => checkQuorum(settings, { r: 'local_quorum', w: 'local_quorum' })) === undefined;
  setRequestLevel(isLocal ? 'local_quorum' : undefined);

  const { perSecond, keys } = useWorkload.getInitialState();
  if (isLocal) useWorkload.setState(REGION_WORKLOAD);
  else if (useWorkload.getState().keys === REGION_WORKLOAD.keys) useWorkload.setState({ perSecond, keys });
}

// A new cluster starts with its own R and W: those chosen for the old one may not even be allowed.
useRuns.subscribe(({ mainLab, shown, rewinds }, before) => {
  const isNewCluster = before.mainLab !== undefined && mainLab !== before.mainLab && rewinds === before.rewinds;
  if (isNewCluster && shown === MAIN_RUN) setRequestLevel(undefined);
});
