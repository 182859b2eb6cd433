// Connects the page's main cluster to the class: executes students' requests and reports the sides of a partition.

import { replaceHash } from '#laboratory/browser/address.ts';
import { currentNodes } from '#laboratory/context/nodes.ts';
import { playbackOf, startPlaying } from '#laboratory/playback/store.ts';
import { isResponsive } from '#laboratory/selectors/node-conditions.ts';
import { MAIN_RUN, showRun, useRuns, waitFor } from '#laboratory/state/runs.ts';
import { setKey } from '#laboratory/state/selected-key.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { partitionSides } from '#laboratory/views/network/scene/partition-sides.ts';
import { findSiblingAncestry } from '#simulator/analysis/siblings/common-ancestor.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { pendingHistory } from '#simulator/lab/browser-session/restore-history.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import type { RequestResult } from '../../classroom/client/request-queue';
import { executeCartRequest } from '../../classroom/client/shared-cart';
import { assignedSideAndNode, CART_KEY } from '../../classroom/wire/cart';
import type { Participant } from '../../classroom/wire/events';
import type { Activity, CartRequest, Side } from '../../classroom/wire/schemas';
import { leaveLesson } from '../session/commands';
import { useTeaching } from '../state/teaching';
import { type LiveClass, useClass } from './class-store';
import { emptyCartOncePerRoom } from './saved-class';

/** Keeps the published state small when a cluster has thousands of nodes. */
const MAX_SIDES = 8;
const MAX_NODES_PER_SIDE = 16;

/**
 * Returns the sides of the partition, each with the nodes that students use. Like Dynamo's partition-aware clients,
 * students prefer the cart's home replicas, because a read through a fallback node may not find the cart at all.
 */
function studentPartitionSides(lab: ObservableLab): Side[] {
  const view = lab.trace.latest();
  const all = currentNodes(lab);
  const sides = partitionSides(all, view);
  const groups = sides.length === 0 ? [{ name: 'Cluster', nodes: all }] : sides;
  const homes = preferenceListOf(lab.config, CART_KEY, view.ring.changes);
  const usable = groups
    .map(({ name, nodes }) => {
      const responsive = nodes.filter((node) => isResponsive(view, node));
      const replicas = responsive.filter((node) => homes.includes(node));
      return { name, nodes: replicas.length > 0 ? replicas : responsive };
    })
    .filter(({ nodes }) => nodes.length > 0);
  return (usable.length === 0 ? groups : usable)
    .slice(0, MAX_SIDES)
    .map(({ name, nodes }) => ({ name, nodes: nodes.slice(0, MAX_NODES_PER_SIDE) }));
}

export function buildCartActivity(): Activity | undefined {
  const { mainLab } = useRuns.getState();
  return mainLab && { kind: 'cart', sides: studentPartitionSides(mainLab) };
}

/** After a reload, students' requests can arrive before the main cluster has opened. */
const whenMainLabOpens = (): Promise<ObservableLab> => waitFor(useRuns, () => useRuns.getState().mainLab);

export async function executeOnMainCluster(student: Participant, request: CartRequest): Promise<RequestResult> {
  const lab = await whenMainLabOpens();
  const { node } = assignedSideAndNode(student.number, studentPartitionSides(lab));
  return executeCartRequest(lab, student.name, node, request, {
    hidesText: useTeaching.getState().hidesStudentText,
    ancestorOf: (read) => findSiblingAncestry(lab, read.request)?.base,
    // Students on one side also create siblings, and merging those must not push the lesson's point aside.
    onMerge: (merge) => merge.returned.length > 0 && useClass.setState({ lastMerge: merge }),
  });
}

let realTimeLab: ObservableLab | undefined;

/**
 * Sets real-time playback, because a new or reloaded cluster starts at 'auto' speed and students would wait minutes.
 * Runs once per cluster, so that the teacher can still change the speed.
 */
export function setRealTimeSpeedOnce(): void {
  const { mainLab } = useRuns.getState();
  if (mainLab === realTimeLab) return;
  realTimeLab = mainLab;
  if (mainLab !== undefined) playbackOf(mainLab).dispatch({ kind: 'SetSpeed', speed: 1 });
}

/** Deletes the previous class's cart. Each side of a partition may hold different siblings, so delete on every side. */
async function emptyCart(lab: ObservableLab): Promise<void> {
  await pendingHistory(lab);
  if (!lab.view('versions').has(CART_KEY)) return; // needless gets would fill the story

  for (const via of studentPartitionSides(lab).flatMap(({ nodes }) => nodes)) {
    const { siblings = [], context } = await lab.get(CART_KEY, { via });
    if (siblings.length > 0 && context !== undefined) await lab.delete(CART_KEY, { via, context });
  }
}

export async function openCart({ teacher }: LiveClass): Promise<void> {
  const lab = await whenMainLabOpens();
  leaveLesson();
  showRun(MAIN_RUN);
  replaceHash('');
  const { goTo, select, choose } = useUiStore.getState();
  goTo('live');
  setKey(CART_KEY);
  select({ selectedRequest: undefined });
  useClass.setState({ lastMerge: undefined });
  choose({ stage: 'ring', sideTab: 'story', promptDismissed: true });
  startPlaying(lab, 1);
  await emptyCartOncePerRoom(teacher.room?.code ?? '', () => emptyCart(lab));
  await teacher.publish({ activity: { kind: 'cart', sides: studentPartitionSides(lab) } });
}

/**
 * Freezes student input and waits for accepted requests to finish. Call it before healing a partition, because the
 * first edit after the heal would merge the siblings.
 */
export async function freezeAndDrain({ teacher, requests }: LiveClass): Promise<void> {
  await teacher.publish({ isFrozen: true });
  await waitFor(useClass, () => requests.size === 0 || undefined);
}
