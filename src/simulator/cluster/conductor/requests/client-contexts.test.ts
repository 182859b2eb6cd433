// A put's context is logged as a reference to the response that supplied it. A replay with other settings or another
// seed uses that response's new context, so it never overwrites versions that the client has not read (rules 8, 9).
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { labTime, requestId } from '#base/ids.ts';
import { prepareBoot } from '#store/protocol/boot.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import type { Clock } from '#store/protocol/versions/clock.ts';
import { InProcessExecutor } from '../../executors/in-process-executor';
import { by, expectSync, get, kill, openRun, put, runOptions, runTo } from '../../testing/scripts';
import type { LabEvent } from '../../wire/lab-event';
import type { Command, GivenContext, LoggedCommand } from '../commands/command';
import { runLog } from '../replay/run-log';
import type { ClusterRun } from '../run/cluster-run';

const SECOND = 1_000_000;

type EventOf<Kind extends LabEvent['kind']> = Extract<LabEvent, { readonly kind: Kind }>;

function apply(run: ClusterRun, ...commands: Command[]): void {
  expectSync(run.checkCanApply(commands));
  expectSync(run.apply(commands));
}

/** Applies each command after the previous request has ended, and returns all events. */
function oneByOne(run: ClusterRun, commands: readonly Command[]): LabEvent[] {
  for (const command of commands) {
    apply(run, command);
    while (run.working) runTo(run, run.now + 1000);
  }
  return run.takeEvents();
}

function replay(log: readonly LoggedCommand[], config: SettingsInput, seed: number): readonly LabEvent[] {
  const events: LabEvent[] = [];
  const until = labTime((log.at(-1)?.at ?? 0) + 5 * SECOND);
  const executor = new InProcessExecutor({ boot: prepareBoot });
  expectSync(runLog(runOptions(config, seed), executor, log, until, { events: (fresh) => events.push(...fresh) }));
  return events;
}

const received = (events: readonly LabEvent[]): EventOf<'RequestReceived'>[] =>
  events.filter((event) => event.kind === 'RequestReceived');

const answerTo = (events: readonly LabEvent[], request: string): EventOf<'RequestAnswered'> | undefined =>
  events.filter((event) => event.kind === 'RequestAnswered').find((event) => event.request === request);

const contextOf = (events: readonly LabEvent[], request: string): Clock | undefined =>
  received(events).find((event) => event.request === request)?.context;

describe('a named client', () => {
  it('puts with the context from its latest get or put', () => {
    const run = openRun(runOptions());
    const events = oneByOne(run, [
      by('phone', put(1, 'cart', 'milk')),
      by('laptop', put(2, 'cart', 'bread')),
      by('phone', put(3, 'cart', 'milk, eggs')),
      by('laptop', get(4, 'cart')),
      by('laptop', put(5, 'cart', 'all')),
    ]);
    expect(received(events).map(({ client }) => client)).toEqual(['phone', 'laptop', 'phone', 'laptop', 'laptop']);
    expect(contextOf(events, 'r1')).toBeUndefined();
    expect(contextOf(events, 'r2')).toBeUndefined(); // the laptop has read nothing
    expect(contextOf(events, 'r3')).toEqual(answerTo(events, 'r1')?.context);
    expect(contextOf(events, 'r5')).toEqual(answerTo(events, 'r4')?.context);
    const values = (request: string) =>
      answerTo(events, request)
        ?.siblings?.map(({ value }) => value?.preview)
        .sort();
    expect(values('r4')).toEqual(['bread', 'milk, eggs']);
    expect(values('r5')).toEqual(['all']);
  });

  it('keeps its context after a failed request', () => {
    const run = openRun(runOptions({ nodes: 3 }));
    const events = oneByOne(run, [
      by('phone', put(1, 'cart', 'milk', 'n1')),
      kill('n2'),
      kill('n3'),
      by('phone', get(2, 'cart', 'n1')),
      by('phone', put(3, 'cart', 'eggs', 'n1')),
    ]);
    expect(answerTo(events, 'r2')?.outcome).toBe('failed');
    expect(contextOf(events, 'r3')).toEqual(answerTo(events, 'r1')?.context);
  });
});

const putWith = (number: number, key: string, context: GivenContext): Command => ({
  kind: 'Request',
  request: { request: requestId(`r${number}`), op: 'put', key, value: { type: 'string', text: 'eggs' }, context },
  via: undefined,
});

describe('the command log', () => {
  it('records a put’s context as a reference to the response that returned it, or literally if no response did', () => {
    const run = openRun(runOptions());
    const first = oneByOne(run, [put(1, 'cart', 'milk'), get(2, 'cart')]);
    const clock = answerTo(first, 'r2')?.context;
    const strange: Clock = [{ actor: 'n1', counter: 99, timeMs: 3 }];
    const events = oneByOne(run, [putWith(3, 'cart', clock), putWith(4, 'cart', strange)]);
    expect(run.log.slice(-2).map(({ command }) => command)).toEqual([
      putWith(3, 'cart', { answer: requestId('r2') }),
      putWith(4, 'cart', strange),
    ]);
    expect(contextOf(events, 'r3')).toEqual(clock);
    expect(contextOf(events, 'r4')).toEqual(strange);
  });

  it('replays a put without a context if the referenced response never arrived or was for another key', () => {
    const answer = requestId('r1');
    const log = [
      put(1, 'cart', 'milk'),
      putWith(2, 'list', { answer }),
      putWith(3, 'cart', { answer: requestId('r0') }),
    ];
    const events = replay(
      log.map((command, i) => ({ at: labTime(i * SECOND), command })),
      {},
      1,
    );
    expect(received(events).map(({ context }) => context)).toEqual([undefined, undefined, undefined]);
  });
});

describe('a log replayed with another seed or other settings', () => {
  const others: readonly SettingsInput[] = [
    {},
    { w: 1, r: 1 },
    { w: 3 },
    { consistency: 'cp' },
    { link: { latency: { minMs: 20, maxMs: 400 } }, replicaTimeoutMs: 900, requestTimeoutMs: 4000 },
  ];
  const step = fc.record({
    client: fc.constantFrom('phone', 'laptop', undefined),
    op: fc.constantFrom('get', 'put'),
    key: fc.constantFrom('x', 'y'),
    via: fc.constantFrom('n1', 'n3', undefined),
    pauseMs: fc.constantFrom(0, 0, 3, 50),
  });

  /** Runs the steps. A put without a client name sends the last context returned for its key, as a script would. */
  function programs(steps: readonly (typeof step extends fc.Arbitrary<infer Step> ? Step : never)[]): ClusterRun {
    const run = openRun(runOptions());
    const last = new Map<string, Clock>();
    steps.forEach(({ client, op, key, via, pauseMs }, i) => {
      const asked = op === 'get' ? get(i, key, via) : put(i, key, `v${i}`, via);
      if (client !== undefined) apply(run, by(client, asked));
      else if (op === 'put') apply(run, putWith(i, key, last.get(key)));
      else apply(run, asked);
      while (!run.isAnswered(requestId(`r${i}`))) runTo(run, run.now + 500);
      for (const { reply } of run.takeReplies()) {
        if (client === undefined && reply.request === `r${i}`) last.set(key, reply.context);
      }
      runTo(run, run.now + pauseMs * 1000);
    });
    return run;
  }

  it('preserves each client’s request order and uses the contexts received in the replay', {
    tags: 'long',
  }, async () => {
    await fc.assert(
      fc.property(
        fc.array(step, { minLength: 4, maxLength: 12 }),
        fc.constantFrom(...others),
        fc.nat(99),
        (steps, config, seed) => {
          const { log } = programs(steps);
          const events = replay(log, config, seed);
          const shown = new Map<string, Clock>();
          const busy = new Map<string, string>();
          const clients = new Map<string, string>();
          const given: [string, Clock][] = [];
          for (const event of events) {
            if (event.kind === 'RequestReceived') {
              const { client, request, key, context } = event;
              if (client === undefined) {
                if (context !== undefined) expect(given).toContainEqual([key, context]);
                continue;
              }
              expect(busy.get(client)).toBeUndefined();
              busy.set(client, request);
              clients.set(request, client);
              const known = shown.get(`${client} ${key}`) ?? [];
              if (event.op === 'put') expect(context ?? []).toEqual(known);
            }
            if (event.kind === 'RequestAnswered') {
              given.push([event.key, event.context]);
              const client = clients.get(event.request);
              if (client === undefined) continue;
              busy.delete(client);
              if (event.siblings !== undefined) shown.set(`${client} ${event.key}`, event.context);
            }
          }
          expect(received(events)).toHaveLength(steps.length);
        },
      ),
      { numRuns: 12 },
    );
  });
});
