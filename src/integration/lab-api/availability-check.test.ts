// The availability check on real runs: each cause of a failure, and the faults that must not excuse one.
import { describe, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { failedRequests } from '#simulator/checks/availability/failed-requests.ts';
import { checkRun } from '#simulator/checks/check-registry.ts';
import { evaluateGuarantees } from '#simulator/checks/guarantee-status.ts';
import { affectsGuarantees } from '#simulator/checks/relevant-events.ts';
import type { FailureCause } from '#simulator/checks/trace-model/check-reasons.ts';
import { runFromTrace } from '#simulator/checks/trace-model/run.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { orderedRing } from '../testing/queries';

type Step = (lab: ObservableLab) => Promise<unknown>;

function step<Name extends 'kill' | 'start' | 'cut' | 'partition' | 'runFor' | 'setLink' | 'setDisk' | 'put' | 'get'>(
  name: Name,
  ...args: Parameters<ObservableLab[Name]>
): Step {
  return (lab) => Reflect.apply(lab[name], lab, args);
}

const put = (via: string): Step => step('put', 'k', 'v', { via });
const get = (via: string): Step => step('get', 'k', { via });
const burst: Step = (lab) => Promise.all(Array.from({ length: 20 }, () => put('n1')(lab)));

const readRepeatedly: Step = async (lab) => {
  for (let i = 0; i < 50; i++) await get('n1')(lab);
};

const killDuringPut =
  (node: string): Step =>
  async (lab) => {
    await lab.pause();
    const written = put('n5')(lab);
    await lab.runFor(50);
    await lab.kill(node);
    await lab.runFor(2000);
    await written;
  };

const putWithOldContext: Step = async (lab) => {
  const { context = '' } = await lab.put('k', 'first');
  await lab.put('k', 'second');
  await lab.put('k', 'third', { context });
};

const STRICT = { hintedHandoff: false, r: 3, w: 3 };
const RESTART = [step('kill', 'n2'), step('runFor', 8000), step('start', 'n2')];
const CP = { consistency: 'cp' } as const;
const EVEN_LINKS = { link: { latency: { minMs: 20, maxMs: 20 } } };
const HASTY_GOSSIP = { ...STRICT, fanout: 1, gossipIntervalMs: 100 };

type Scene = [config: SettingsInput, steps: Step[]];

/** For each cause: a run whose failures it explains, and a nearly equal one in which it must explain none. */
const PAIRS: Record<Exclude<FailureCause, 'unexplained' | 'ring-change'>, [excused: Scene, outside: Scene]> = {
  'entry-down': [
    [{}, [step('kill', 'n1'), get('n1')]],
    [{}, [step('kill', 'n2'), get('n1')]],
  ],
  'no-quorum': [
    [{}, [step('partition', [['n1']]), get('n1')]],
    [{}, [step('partition', [['n1', 'n2']]), get('n1')]],
  ],
  'no-home-quorum': [
    [{}, [step('kill', 'n2'), step('kill', 'n3'), step('get', 'k', { pr: 2 })]],
    [{}, [step('kill', 'n2'), step('kill', 'n4'), step('get', 'k', { pr: 2 })]],
  ],
  conflict: [
    [CP, [putWithOldContext]],
    [CP, [put('n1'), put('n1')]],
  ],
  'coordinator-lost': [
    [EVEN_LINKS, [killDuringPut('n1')]],
    [EVEN_LINKS, [killDuringPut('n2')]],
  ],
  'coordinator-unreachable': [
    [CP, [step('kill', 'n1'), put('n5')]],
    [CP, [step('kill', 'n2'), put('n5')]],
  ],
  'partial-partition': [
    [STRICT, [step('cut', 'n1', 'n2'), put('n5')]],
    [STRICT, [step('cut', 'n1', 'n4'), put('n5')]],
  ],
  'slow-or-lossy': [
    [STRICT, [step('setDisk', 'n2', { latency: 200 }), get('n1')]],
    [STRICT, [step('setDisk', 'n2', { latency: 23 }), get('n1')]],
  ],
  recovery: [
    [STRICT, [...RESTART, get('n1')]],
    [STRICT, [...RESTART, step('runFor', 3000), get('n1')]],
  ],
  'false-suspicion': [
    [{ ...HASTY_GOSSIP, suspectAfterMs: 110 }, [readRepeatedly]],
    [{ ...HASTY_GOSSIP, suspectAfterMs: 2000 }, [readRepeatedly]],
  ],
  overload: [
    [{ serviceRate: 10 }, [burst]],
    [{ serviceRate: 100 }, [burst]],
  ],
  deadline: [
    [{ requestTimeoutMs: 100 }, [step('partition', [['n4', 'n5']]), put('n5')]],
    [{ requestTimeoutMs: 1000 }, [step('partition', [['n4', 'n5']]), put('n5')]],
  ],
};

async function traceOf(config: SettingsInput, steps: readonly Step[]): Promise<readonly LabEvent[]> {
  const lab = await create({ ...orderedRing(5), ...config }, { seed: 1 });
  for (const run of steps) await run(lab);

  const events = lab.events();
  await lab.close();
  return events;
}

const causesIn = (events: readonly LabEvent[]) => [
  ...new Set(failedRequests(runFromTrace(events)).map(({ cause }) => cause)),
];
const verdictOn = (events: readonly LabEvent[]) => checkRun(events).find(({ check }) => check === 'availability');
const stateOnPage = (events: readonly LabEvent[]) =>
  evaluateGuarantees(events.filter(affectsGuarantees)).find(({ name }) => name === 'available')?.state;

/** Plants a bug: the responses fail, or only those to the given request. */
const withFailedResponses = (events: readonly LabEvent[], request?: string): readonly LabEvent[] =>
  events.map((event) =>
    event.kind === 'RequestAnswered' && (request ?? event.request) === event.request
      ? { ...event, outcome: 'failed' }
      : event,
  );

function expectBroken(events: readonly LabEvent[]): void {
  expect(causesIn(events)).toEqual(['unexplained']);
  expect(verdictOn(events)).toMatchObject({ kind: 'must', ok: false });
  expect(stateOnPage(events)).toBe('broken');
}

describe('the availability check (rule 46)', () => {
  it.each<[FailureCause, SettingsInput, Step[]]>([
    ['entry-down', {}, [step('kill', 'n1'), get('n1')]],
    ['no-quorum', { consistency: 'cp' }, [step('partition', [['n1', 'n4']]), get('n1')]],
    ['no-quorum', { consistency: 'ca' }, [step('cut', 'n2', 'n1', { oneWay: true }), get('n1')]],
    ['no-quorum', { replication: 'primary-secondary' }, [step('kill', 'n1'), put('n2')]],
    ['no-home-quorum', {}, [step('kill', 'n2'), step('get', 'k', { pr: 3 })]],
  ])('demands nothing of a request with %s in %j', async (cause, config, steps) => {
    const events = await traceOf(config, steps);

    expect(causesIn(events)).toEqual([cause]);
    expect(verdictOn(events)).toMatchObject({ ok: true, examined: 0 });
  });

  it.each(Object.entries(PAIRS))(
    'accepts the cause %s, and no failure just outside it',
    { tags: 'long' },
    async (cause, [near, far]) => {
      const excused = await traceOf(...near);
      const isOwed = !['entry-down', 'no-quorum', 'no-home-quorum', 'conflict'].includes(cause);
      expect(causesIn(excused)).toEqual([cause]);
      expect(verdictOn(excused)).toMatchObject(isOwed ? { kind: 'report', ok: false } : { ok: true });
      if (isOwed) expect(stateOnPage(excused)).toBe('exempt');

      const outside = await traceOf(...far);
      expect(verdictOn(outside)).toMatchObject({ kind: 'must', ok: true });
      expectBroken(withFailedResponses(outside));
    },
  );

  it('accepts a lossy link as a cause', async () => {
    const events = await traceOf(STRICT, [step('setLink', 'n1', 'n2', { loss: 1 }), get('n1')]);
    expect(causesIn(events)).toEqual(['slow-or-lossy']);
  });

  it('accepts a ring change only for a request during which its node switched rings', async () => {
    const events = await traceOf({}, [(lab) => lab.addNode({ id: 'n6', tokens: [500] }), readRepeatedly]);
    const switchedAt = events.find(({ kind, node }) => kind === 'RingAdopted' && node === 'n1')?.at ?? 0;
    const responses = events.filter((event) => event.kind === 'RequestAnswered');

    const during = responses.find(({ at }) => at >= switchedAt);
    expect(causesIn(withFailedResponses(events, during?.request))).toEqual(['ring-change']);
    expectBroken(withFailedResponses(events, responses.at(-1)?.request));
  });

  it.each<[string, SettingsInput, Step[]]>([
    ['a dead minority in cp', { consistency: 'cp' }, [step('kill', 'n2'), put('n1')]],
    ['a lossy link to a spare node', { r: 3 }, [step('setLink', 'n1', 'n2', { loss: 1 }), get('n1')]],
    ['the recovery of a spare node', {}, [...RESTART, get('n1')]],
  ])('does not accept %s as an excuse', async (_, config, steps) => {
    const events = await traceOf(config, steps);
    expect(verdictOn(events)).toMatchObject({ kind: 'must', ok: true });
    expectBroken(withFailedResponses(events));
  });

  it.each([
    [14_900, 'recovery'],
    [15_100, 'unexplained'],
  ])('counts a node that is still marked down %i ms after its restart as %s', async (ms, cause) => {
    const events = await traceOf(STRICT, [...RESTART, step('runFor', ms), get('n1')]);

    expect(causesIn(withFailedResponses(events.filter(({ kind }) => kind !== 'NodeSeenUp')))).toEqual([cause]);
  });

  it('does not excuse forwarding a cp write to a node that is already marked down', async () => {
    const events = await traceOf({ consistency: 'cp' }, [step('kill', 'n1'), step('runFor', 8000), put('n5')]);
    const misrouted = events.map((event) =>
      event.kind === 'RequestForwarded' ? { ...event, to: nodeId('n1') } : event,
    );

    expect(causesIn(withFailedResponses(misrouted))).toEqual(['unexplained']);
  });

  it('reports a request that a running node never responds to', async () => {
    const events = await traceOf({}, [get('n1'), step('runFor', 4000)]);
    const unanswered = events.filter(({ kind }) => kind !== 'RequestAnswered');

    expect(verdictOn(unanswered)?.violations[0]?.message).toContain('got no response');
    expect(verdictOn(unanswered.filter(({ at }) => at < 1_000_000))?.ok).toBe(true);
  });
});
