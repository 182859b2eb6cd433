// Compares the real replica with the reference model in every reachable state of one key on two replicas. Only writes,
// purges and restores are limited: the search follows reads and deliveries until they lead to no new state.
import { hexOf } from '#base/bytes.ts';
import type { Message } from '../../messages';
import { type Sibling, sameSets } from '../../versions/version-set';
import * as model from './purge-model';
import * as real from './real-replica';

interface Budget {
  readonly writes: number;
  readonly purges: number;
  readonly restores: number;
}

export interface SearchLimits extends Budget {
  /** How many of the writes may come before the first purge. */
  readonly earlyWrites: number;
  /** Whether a purge may reach only one replica. */
  readonly interruptsPurges: boolean;
  /** The clock offsets that each write may have. */
  readonly skewsMs: readonly number[];
}

/** A real disk and the model's state after the same steps. Equal replicas are the same object. */
interface Replica {
  readonly id: number;
  readonly actor: string;
  readonly disk: real.Disk;
  readonly expected: model.ModelReplica;
  readonly mismatch: string | undefined;
}

interface State extends Budget {
  readonly a: Replica;
  readonly b: Replica;
  /** An earlier state of either replica, or a write on a removed node. It may arrive at any time, and repeatedly. */
  readonly late: Replica;
  readonly nowMs: number;
}

type Step = readonly [description: string, change: Partial<State>];
type Side = 'a' | 'b';

const SIDES = ['a', 'b'] as const;
const PEER = { a: 'b', b: 'a' } as const;
const WRITE_INTERVAL_MS = 1000;

/** Returns the number of distinct states, and a shortest history for each way in which code and model disagree. */
export function searchPurges(limits: SearchLimits): { states: number; mismatches: string[] } {
  const { skewsMs, earlyWrites, interruptsPurges, ...budget } = limits;
  const replicas = new Replicas();
  const start = { ...budget, a: replicas.empty('a'), b: replicas.empty('b'), late: replicas.empty('c'), nowMs: 0 };
  const queue = [{ state: start, history: '' }];
  const visited = new Set([stateId(start)]);
  const mismatches = new Map<string, string>();

  for (const { state, history } of queue) {
    const hasPurged = state.purges < budget.purges;
    const mayWrite = hasPurged || budget.writes - state.writes < earlyWrites;
    const steps = [
      ...(mayWrite ? writeSteps(replicas, state, skewsMs) : []),
      ...purgeSteps(replicas, state, interruptsPurges),
      ...(hasPurged ? restoreSteps(replicas, state) : []),
      ...SIDES.flatMap((side) => repairSteps(replicas, state, side)),
    ];
    for (const [description, change] of steps) {
      const next = { ...state, ...change };
      const id = stateId(next);
      if (visited.has(id)) continue;
      visited.add(id);

      const mismatch = next.a.mismatch ?? next.b.mismatch ?? next.late.mismatch;
      if (mismatch === undefined) queue.push({ state: next, history: `${history}${description}; ` });
      else mismatches.getOrInsertComputed(mismatch, () => `${history}${description}: ${mismatch}`);
    }
  }
  return { states: visited.size, mismatches: [...mismatches.values()] };
}

const stateId = ({ a, b, late, writes, purges, restores }: State): string =>
  `${a.id} ${b.id} ${late.id} ${writes} ${purges} ${restores}`;

function* writeSteps(replicas: Replicas, state: State, skewsMs: readonly number[]): Iterable<Step> {
  if (state.writes === 0) return;
  const atMs = state.nowMs + WRITE_INTERVAL_MS;
  const spent = { writes: state.writes - 1, nowMs: atMs };

  for (const isDelete of [false, true]) {
    for (const skewMs of skewsMs) {
      const write = { isDelete, atMs, timestampMs: atMs + skewMs };
      const name = versionName(write);

      // The replicas are symmetric until the first write.
      for (const side of state.nowMs === 0 ? (['a'] as const) : SIDES) {
        const [own, peer] = replicas.write(state[side], state[PEER[side]], write);
        yield [`${name} on ${side} only`, { ...spent, [side]: own }];
        yield [`${name} via ${side}`, { ...spent, [side]: own, [PEER[side]]: peer }];
      }

      const removed = replicas.empty(`c${state.writes}`);
      yield [`${name} on a removed node`, { ...spent, late: replicas.write(removed, removed, write)[0] }];
    }
  }
}

function purgeSteps(replicas: Replicas, state: State, mayInterrupt: boolean): readonly Step[] {
  const { version } = state.a.expected;
  if (state.purges === 0 || !version?.isDelete) return [];
  const [set, other] = SIDES.map((side) => real.storedSet(state[side].disk));
  if (set === undefined || other === undefined || !sameSets(set, other)) return [];

  const purge = ({ actor, disk, expected }: Replica) =>
    replicas.of(actor, real.purgeTombstone(disk, set), model.purge(expected, version));
  const a = purge(state.a);
  const b = purge(state.b);
  const spent = { purges: state.purges - 1, nowMs: state.nowMs + model.GRACE_MS };
  const complete: Step = ['purge', { ...spent, a, b }];
  if (!mayInterrupt) return [complete];
  return [complete, ['purge on a only', { ...spent, a }], ['purge on b only', { ...spent, b }]];
}

function repairSteps(replicas: Replicas, state: State, side: Side): readonly Step[] {
  const [own, peer] = replicas.read(state[side], state[PEER[side]]);
  const steps: Step[] = [
    [`get via ${side}`, { [side]: own, [PEER[side]]: peer }],
    [`copy ${side} to late`, { late: replicas.renamed(state[side], 'c') }],
  ];

  for (const source of [PEER[side], 'late'] as const)
    for (const [replica, path] of replicas.deliver(state[source], state[side]))
      steps.push([`${path} from ${source} to ${side}`, { [side]: replica }]);

  return steps;
}

function restoreSteps(replicas: Replicas, { late, restores }: State): readonly Step[] {
  if (restores === 0) return [];
  return SIDES.map((side) => [
    `restore ${side} from late`,
    { [side]: replicas.renamed(late, `${side}~${restores}`), restores: restores - 1 },
  ]);
}

function versionName(version: Pick<model.ModelWrite, 'isDelete' | 'timestampMs'> | undefined): string {
  if (version === undefined) return 'nothing';
  return `${version.isDelete ? 'delete' : 'put'}@${version.timestampMs}`;
}

function compare(verb: string, siblings: readonly Sibling[], { version }: model.ModelReplica): string | undefined {
  const versions = siblings.map(({ value, writtenUs }) => ({ isDelete: !value, timestampMs: writtenUs / 1000 }));
  const actual = versions.map(versionName).join() || 'nothing';
  return actual === versionName(version) ? undefined : `${verb} ${actual} instead of ${versionName(version)}`;
}

/** Applies each operation to the real code and to the model. Results are cached, because most operations recur. */
class Replicas {
  readonly #all = new Map<string, Replica>();
  readonly #renamed = new Map<string, Replica>();
  readonly #requests = new Map<string, readonly [own: Replica, peer: Replica]>();
  readonly #messages = new Map<Replica, readonly Message[]>();
  readonly #deliveries = new Map<string, ReadonlyMap<Replica, string>>();

  of(actor: string, disk: real.Disk, expected: model.ModelReplica, wrongResponse?: string): Replica {
    const mismatch = wrongResponse ?? compare('stores', real.storedSet(disk)?.siblings ?? [], expected);
    const records = [...disk].map(([name, bytes]) => name + hexOf(bytes)).sort();
    const seen = expected.seen.map(({ writer, timestampMs }) => `${writer}@${timestampMs}`);
    const purges = expected.purges.map(({ timestampMs, untilMs }) => `${timestampMs}<${untilMs}`);
    const contents = `${records} ${seen} ${purges} ${mismatch}`;
    return this.#all.getOrInsertComputed(contents, () => ({ id: this.#all.size, actor, disk, expected, mismatch }));
  }

  empty(actor: string): Replica {
    return this.#renamed.getOrInsertComputed(actor, () =>
      this.of(actor, real.withActor(new Map(), actor), model.EMPTY_REPLICA),
    );
  }

  renamed({ id, disk, expected }: Replica, actor: string): Replica {
    return this.#renamed.getOrInsertComputed(`${id} ${actor}`, () =>
      this.of(actor, real.withActor(disk, actor), expected),
    );
  }

  write(own: Replica, peer: Replica, request: Omit<model.ModelWrite, 'writer'>) {
    return this.#requests.getOrInsertComputed(`${own.id} ${peer.id} ${versionName(request)}`, () => {
      const write = { ...request, writer: own.actor };
      const { disk, sent } = real.coordinate(own.disk, write);
      const expected = model.write(own.expected, write);
      const replicated = this.of(peer.actor, real.receive(peer.disk, sent), model.receive(peer.expected, expected));
      return [this.of(own.actor, disk, expected), replicated] as const;
    });
  }

  read(own: Replica, peer: Replica) {
    return this.#requests.getOrInsertComputed(`${own.id} ${peer.id}`, () => {
      const { disk, sent, reply } = real.read(own.disk, peer.disk);
      const merged = model.merge(own.expected, peer.expected);
      const wrongResponse = reply?.outcome === 'ok' ? compare('returns', reply.siblings ?? [], merged) : 'fails';

      // Read repair skips a replica that is up to date, which then does not learn of its peer's purges.
      const repaired = (before: Replica, after: real.Disk): Replica => {
        const isSkipped = real.storedSet(before.disk) === real.storedSet(after);
        const { purges } = isSkipped ? before.expected : model.receive(before.expected, merged);
        return this.of(before.actor, after, { ...merged, purges }, wrongResponse);
      };
      return [repaired(own, disk), repaired(peer, real.receive(peer.disk, sent))] as const;
    });
  }

  /** Returns each distinct result of sending one replica's versions to another, with a path that leads to it. */
  deliver(from: Replica, to: Replica): ReadonlyMap<Replica, string> {
    const source = this.renamed(from, 'c');
    return this.#deliveries.getOrInsertComputed(`${source.id} ${to.id}`, () => {
      const withRecord = model.receive(to.expected, source.expected);
      const withoutRecord = model.receive(to.expected, { ...source.expected, purges: [] });
      const results = this.#messages
        .getOrInsertComputed(source, () => real.messagesFrom(source.disk))
        .map((message) => {
          const expected = message.kind === 'DeliverHint' ? withoutRecord : withRecord;
          return [this.of(to.actor, real.receive(to.disk, [message]), expected), message.kind] as const;
        });
      return new Map(results);
    });
  }
}
