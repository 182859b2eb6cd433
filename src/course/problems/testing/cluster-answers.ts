// Plays a problem's demonstration on a cluster, and reads the answer from the trace.
import { nodeId } from '#base/ids.ts';
import { decodeContext } from '#simulator/lab/api/context-token.ts';
import type { OperationResult } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { validateLesson } from '../../lessons/lesson';
import { Player } from '../../lessons/play-actions';
import { demonstrationOf } from '../../lessons/problem-demonstration';
import { sceneConfig } from '../../lessons/scene-config';
import { clockValues, sorted } from '../answers';
import type { Problem, ProblemKind } from '../problem';
import { replicaPlacement } from '../replica-placement';
import type { Answers } from './naive-solvers';

interface Step {
  readonly events: readonly LabEvent[];
  readonly results: readonly OperationResult[];
  readonly down: number;
  readonly r: number;
  readonly w: number;
  /** `key→node` for each replica that the `replicas` stage draws as new. */
  readonly drawnAsNew: readonly string[];
  readonly before: Snapshot;
  readonly after: Snapshot;
}

interface Snapshot {
  /** `key→node` for each replica. */
  readonly replicas: readonly string[];
  readonly table: readonly { readonly node: string; readonly heartbeat: number; readonly status: string }[];
}

const snapshotOf = ({ versions, membership }: ClusterView): Snapshot => ({
  replicas: [...versions].flatMap(([key, { holders }]) =>
    [...holders].flatMap(([node, { hasValue }]) => (hasValue ? `${key}→${node}` : [])),
  ),
  table: [...(membership.get(nodeId('A')) ?? [])].flatMap(([node, row]) => (node === 'A' ? [] : { ...row, node })),
});

/** `seed` determines the message delays. */
export async function answersOfCluster(kind: ProblemKind, problem: Problem, seed: number): Promise<Answers> {
  const lesson = validateLesson(demonstrationOf(kind, problem));
  const steps: Step[] = [];
  const results: Promise<OperationResult>[] = [];

  const open = async (index: number) => {
    const lab = await create(sceneConfig(lesson, index, []), { seed });
    const recorded = (result: Promise<OperationResult>) => {
      results.push(result);
      return result;
    };
    const get = lab.get.bind(lab);
    const put = lab.put.bind(lab);
    const client = lab.client.bind(lab);
    lab.get = (...given: Parameters<typeof lab.get>) => recorded(get(...given));
    lab.put = (...given) => recorded(put(...given));
    lab.client = (name) => {
      const named = client(name);
      return {
        ...named,
        get: (...given: Parameters<typeof named.get>) => recorded(named.get(...given)),
        put: (...given) => recorded(named.put(...given)),
      };
    };
    const player = new Player(lab);
    return { lab, player, time: await player.processCurrentEvents() };
  };

  let scene = await open(0);
  for (const [i, step] of lesson.steps.entries()) {
    if (i > 0 && step.scene !== undefined) scene = await scene.lab.close().then(() => open(i));
    const { lab, player } = scene;
    const from = await player.play(step.setup, scene.time);
    const before = snapshotOf(lab.trace.latest());
    const earlier = lab.events().length;
    results.length = 0;
    scene.time = await player.play(step.do, from);
    steps.push({
      ...lab.config,
      events: lab.events().slice(earlier),
      results: await Promise.all(results),
      down: [...lab.view('nodes').values()].filter(({ state }) => state !== 'live').length,
      drawnAsNew: replicaPlacement(lab.trace.latest(), lab.config).replicas.flatMap(({ key, node, state }) =>
        state === 'new' ? `${key}→${node}` : [],
      ),
      before,
      after: snapshotOf(lab.trace.latest()),
    });
  }

  await scene.lab.close();
  return OBSERVERS[kind.name]?.(steps, problem) ?? [];
}

const eventsOf = <Kind extends LabEvent['kind']>(step: Step | undefined, kind: Kind) =>
  (step?.events ?? []).filter((event): event is Extract<LabEvent, { kind: Kind }> => event.kind === kind);

const OBSERVERS: Readonly<Record<string, (steps: readonly Step[], problem: Problem) => Answers>> = {
  'preference-list': (steps) =>
    steps.map(({ results }) =>
      results.flatMap(({ replicas }) => replicas.flatMap(({ node, state }) => (state === 'acknowledged' ? node : []))),
    ),
  'moved-keys': (steps) =>
    steps.map(({ before, after, drawnAsNew }) => {
      const stored = sorted(after.replicas.filter((one) => !before.replicas.includes(one)));
      return stored.join() === sorted(drawnAsNew).join() ? stored : [`stored ${stored}, but drawn ${drawnAsNew}`];
    }),
  // A size counts only if the request succeeds with it, and fails or is stale one step beyond it.
  'quorum-sizes'([write, read, ...beyond], { question }) {
    if (write === undefined || read === undefined) return [];
    const { r, w } = write;
    const outcomes = [write, read, ...beyond].flatMap(({ results }) =>
      results.map(({ outcome, siblings }) => (outcome === 'ok' ? String(siblings) : 'no')),
    );
    const isTight = outcomes.join() === ['12', '12', ...(r > 1 ? ['no', '10'] : []), ...(w > 1 ? ['no'] : [])].join();
    return isTight
      ? [question.includes('R =') ? w : r, read.down, write.down].map((size) => [String(size)])
      : [outcomes];
  },
  'sloppy-quorum': (steps) => [
    ...steps.map(({ results }) => results.map(({ outcome }) => (outcome === 'ok' ? 'succeeds' : 'fails'))),
    sorted(eventsOf(steps[1], 'HintStored').map(({ node, owner }) => `${node}→${owner}`)),
  ],
  'write-clocks'(steps) {
    const values = steps.map((step) => eventsOf(step, 'VersionMinted')[0]?.value?.preview.replaceAll('"', ''));
    return steps.flatMap((step, i) => {
      const clock = clockValues(
        eventsOf(step, 'VersionMinted').flatMap((event) =>
          event.clock.map(({ actor, counter }) => [actor, counter] as const),
        ),
      );
      const siblings = sorted(step.results[0]?.siblings?.map((value) => `D${values.indexOf(String(value)) + 1}`) ?? []);
      return i === 0 ? [clock] : [clock, siblings];
    });
  },
  'compare-clocks'([step]) {
    const { siblings = [], context } = step?.results[0] ?? {};
    const relation = { Y: 'before', X: 'after', 'X = Y': 'equal', 'X,Y': 'concurrent' }[siblings.toSorted().join()];
    return [
      [String(relation)],
      clockValues(decodeContext('cart', context).map(({ actor, counter }) => [actor, counter])),
    ];
  },
  'gossip-merge': ([, merge, later]) => [
    clockValues(merge?.after.table.map(({ node, heartbeat }) => [node, heartbeat]) ?? []),
    sorted(eventsOf(merge, 'MembershipMerged').flatMap(({ rose }) => rose.map(([node]) => node))),
    sorted(later?.after.table.flatMap(({ node, status }) => (status === 'suspected' ? node : [])) ?? []),
  ],
  'merkle-descent': ([step, exchange]) => [
    sorted(
      eventsOf(step, 'MerkleLevelCompared').flatMap(({ level, nodes }) =>
        nodes.map(({ index }) => String(2 ** level + index)),
      ),
    ),
    sorted(
      eventsOf(exchange, 'BucketsExchanged').flatMap(({ buckets }) => buckets.map((bucket) => String(8 + bucket))),
    ),
  ],
  'read-path'([step]) {
    const probes = eventsOf(step, 'ReadServed').flatMap(({ tables }) => tables);
    // A get reaches the newest of the three SSTables first.
    const named = (bloom: string) => probes.flatMap((probe, i) => (probe.bloom === bloom ? `T${3 - i}` : []));
    const [value] = step?.results[0]?.siblings ?? [];
    return [sorted(named('no')), named('maybe'), [value === undefined ? 'not found' : String(value).slice(0, 2)]];
  },
};
