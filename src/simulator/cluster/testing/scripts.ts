// Shared test helpers: settings, commands and seeded random command logs.
import { labTime, nodeId, requestId } from '#base/ids.ts';
import { isPromise } from '#base/maybe-promise.ts';
import { type RandomStream, randomStream } from '#base/random.ts';
import { prepareBoot } from '#store/protocol/boot.ts';
import { type Settings, type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import { valueFrom } from '#store/protocol/value.ts';
import type { Command, Link, LoggedCommand, RequestCommand } from '../conductor/commands/command';
import { ClusterRun } from '../conductor/run/cluster-run';
import { newClusterOptions, type RunOptions } from '../conductor/run/cluster-state';
import { InProcessExecutor } from '../executors/in-process-executor';
import type { LabEvent } from '../wire/lab-event';

export const runOptions = (config: SettingsInput = {}, seed = 1): RunOptions =>
  newClusterOptions(settingsFrom(config), seed, true);

/** Opens an in-process run. Its start-up events stay buffered for the next `takeEvents` call. */
export function openRun(options = runOptions(), log: readonly LoggedCommand[] = [], boot = prepareBoot): ClusterRun {
  const run = new ClusterRun(options, new InProcessExecutor({ boot }), log);
  expectSync(run.open());
  return run;
}

/** Returns a boot function whose nodes run the real protocol but throw after a random 1 to 2 × `steps` steps. */
export const crashingBoot =
  (steps: number): typeof prepareBoot =>
  (spec) => {
    const { node, writes, freshDisk } = prepareBoot(spec);
    let left = randomStream(spec.incarnation, `life of ${spec.self}`).integer(1, 2 * steps);
    const step: typeof node.step = (input, ...times) => {
      // The host may skip a finished request's timeout, so it must not bring the crash closer.
      const isStale = input.kind === 'Timer' && 'request' in input.timer && node.isOver(input.timer.request);
      if (!isStale && left-- === 0) throw new Error('a step too many');
      return node.step(input, ...times);
    };
    return { writes, freshDisk, node: { ...node, step } };
  };

export function expectSync<T>(result: T | PromiseLike<T>): T {
  if (isPromise(result)) throw new Error('broken test: this answer should be immediate');
  return result as T;
}

export function runTo(run: ClusterRun, timeUs: number): void {
  while (expectSync(run.advance(labTime(timeUs))));
}

/** Returns a run in which request `r1`, a put of `cart` through n1, was sent `us` µs ago. */
export function putInProgress(us: number): ClusterRun {
  const run = openRun();
  runTo(run, 1_000_000);
  run.takeEvents();
  expectSync(run.apply([put(1, 'cart', 'milk', 'n1')]));
  runTo(run, 1_000_000 + us);
  return run;
}

export const kinds = <K extends LabEvent['kind']>(
  events: readonly LabEvent[],
  kind: K,
): Extract<LabEvent, { kind: K }>[] =>
  events.filter((event): event is Extract<LabEvent, { kind: K }> => event.kind === kind);

export const put = (number: number, key: string, value: unknown, via?: string): Command => ({
  kind: 'Request',
  request: { request: requestId(`r${number}`), key, op: 'put', value: valueFrom(value), context: undefined },
  via: via === undefined ? undefined : nodeId(via),
});

export const get = (number: number, key: string, via?: string): Command => ({
  kind: 'Request',
  request: { request: requestId(`r${number}`), key, op: 'get' },
  via: via === undefined ? undefined : nodeId(via),
});

/** Assigns a request to a named client. A write uses that client's last context. */
export function by(client: string, command: Command): RequestCommand {
  if (command.kind !== 'Request') throw new Error('broken test: a client asks for something');
  const { request } = command;
  return { ...command, request: { ...request, client, ...(request.op === 'get' ? {} : { context: 'known' }) } };
}

export const kill = (node: string): Command => ({ kind: 'Kill', node: nodeId(node) });
export const start = (node: string): Command => ({ kind: 'Start', node: nodeId(node) });
export const wipe = (node: string): Command => ({ kind: 'Wipe', node: nodeId(node) });
export const pause = (node: string): Command => ({ kind: 'PauseNode', node: nodeId(node) });
export const resume = (node: string): Command => ({ kind: 'ResumeNode', node: nodeId(node) });
export const setDisk = (node: string, minMs: number, maxMs: number): Command => ({
  kind: 'SetDisk',
  node: nodeId(node),
  latency: { minMs, maxMs },
});
const load = (number: number, random: RandomStream): Command => ({
  kind: 'Load',
  plan: {
    load: requestId(`load${number}`),
    ...(random.chance(0.5) ? { clients: 4, perSecond: undefined } : { clients: undefined, perSecond: 60 }),
    durationMs: random.integer(1, 700),
    reads: 0.3,
    blind: random.chance(0.5),
    keys: 5,
    prefix: 'k',
    skew: random.chance(0.5) ? 'zipf' : 'uniform',
    valueBytes: 30,
    via: random.chance(0.5) ? undefined : [nodeId('n2'), nodeId('n1')],
    trace: (['all', 'counts', 3] as const)[random.integer(0, 2)] ?? 'all',
  },
});
const setClock = (node: string, offsetMs: number): Command => ({
  kind: 'SetClock',
  node: nodeId(node),
  offsetMs,
  driftPpm: undefined,
});
export const cut = (...links: string[]): Command => ({ kind: 'Cut', links: links.map(linkOf) });
export const heal = (...links: string[]): Command => ({ kind: 'Heal', links: links.map(linkOf) });

/** Parses a link such as `n1>n2`. */
function linkOf(text: string): Link {
  const [from = '', to = ''] = text.split('>');
  return { from: nodeId(from), to: nodeId(to) };
}

/** Generates random requests and faults of every kind over `lengthUs`, some of them simultaneous. */
export function randomLog(seed: number, settings: Settings, commands: number, lengthUs: number): LoggedCommand[] {
  const random = randomStream(seed, 'test log');
  const times = Array.from({ length: commands }, () => random.integer(0, lengthUs)).sort((a, b) => a - b);
  const log: LoggedCommand[] = [];
  times.forEach((at, i) => {
    for (let j = random.integer(1, 3); j > 0; j--) {
      log.push({ at: labTime(at), command: randomCommand(random, settings, 10 * i + j) });
    }
  });
  return log;
}

function randomCommand(random: RandomStream, settings: Settings, number: number): Command {
  const node = (): string => settings.nodes[random.integer(0, settings.nodes.length - 1)]?.id ?? '';
  const [a = '', b = ''] = random.sample(settings.nodes, 2).map(({ id }) => id as string);
  const key = `k${random.integer(1, 5)}`;
  const via = random.chance(0.5) ? node() : undefined;

  switch (random.integer(0, 15)) {
    case 0:
      return kill(node());
    case 1:
    case 2:
      return start(node());
    case 3:
      return random.chance(0.3) ? wipe(node()) : cut(`${a}>${b}`);
    case 4:
      return heal(`${a}>${b}`, `${b}>${a}`);
    case 5: {
      const link = { latency: { minMs: 2, maxMs: 30 }, loss: 0.1, duplicate: 0.2 };
      return { kind: 'SetLink', links: [linkOf(`${a}>${b}`)], settings: link };
    }

    case 10:
      return pause(node());
    case 11:
      return resume(node());
    case 12:
      return setDisk(node(), 0.5, random.integer(1, 20));
    case 13:
      return setClock(node(), random.integer(-5000, 5000));

    case 14:
      return load(number, random);
    case 15:
      return { kind: 'StopLoad', load: requestId(`load${number - random.integer(0, 100)}`) };
    case 6:
    case 7:
      return get(number, key, via);
    default: {
      const command = put(number, key, `v${number}`, via);
      // Send odd-numbered puts from the client `phone`, without waiting for its earlier responses.
      return number % 2 === 0 ? command : { ...by('phone', command), meanwhile: true };
    }
  }
}

/** Describes the first difference between two traces. Empty if they are equal. */
export function firstDifference(a: readonly LabEvent[], b: readonly LabEvent[]): string {
  for (let i = 0; i < Math.max(a.length, b.length); i++) {
    const left = JSON.stringify(a[i]);
    const right = JSON.stringify(b[i]);
    if (left !== right) return `event ${i}:\n${left}\n${right}`;
  }
  return '';
}
