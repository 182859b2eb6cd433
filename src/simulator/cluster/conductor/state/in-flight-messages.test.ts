// What happens to in-flight messages when nodes go down and links are cut.
import { describe, expect, it } from 'vitest';
import { cut, expectSync, heal, kill, kinds, openRun, putInProgress, runTo, start } from '../../testing/scripts';
import { LAB } from '../../wire/lab-event';

const SECOND = 1_000_000;

describe('when nodes die or links are cut', () => {
  it('killing a node immediately drops the messages in flight to it', () => {
    const run = putInProgress(3_000);
    const flying = kinds(run.takeEvents(), 'MessageSent').filter(({ type }) => type !== 'Gossip');
    expect(flying.length).toBeGreaterThan(0);
    const victim = flying[0]?.to ?? '';
    expectSync(run.apply([kill(victim)]));
    const lost = kinds(run.takeEvents(), 'MessageLost');
    expect(lost.every(({ to, because, at }) => to === victim && because === 'dead' && at === run.now)).toBe(true);
    expect(lost.map(({ id }) => id)).toContain(flying[0]?.id);
  });

  it('a message sent to a dead node is traced as lost at the time it would have arrived', () => {
    const run = openRun();
    runTo(run, SECOND);
    expectSync(run.apply([kill('n2')]));
    run.takeEvents();
    runTo(run, 3 * SECOND);
    const events = run.takeEvents();
    const sent = new Map(kinds(events, 'MessageSent').map((event) => [event.id, event]));
    const lost = kinds(events, 'MessageLost').filter(({ to }) => to === 'n2');
    expect(lost.length).toBeGreaterThan(0);
    for (const { id, at, node, because } of lost) {
      expect([at, node, because]).toEqual([sent.get(id)?.due, LAB, 'dead']);
    }
  });

  it('an in-flight message is lost only if its link is still cut when it should arrive', () => {
    for (const healedInTime of [false, true]) {
      const run = putInProgress(3_000);
      const message = kinds(run.takeEvents(), 'MessageSent').find(({ type }) => type !== 'Gossip');
      const link = `n1>${message?.to ?? ''}`;
      expectSync(run.apply([cut(link)]));
      if (healedInTime) {
        runTo(run, (message?.due ?? 0) - 1);
        expectSync(run.apply([heal(link)]));
      }
      runTo(run, (message?.due ?? 0) + 1);
      const events = run.takeEvents();
      const end = events.find(
        (event) => (event.kind === 'MessageLost' || event.kind === 'MessageDelivered') && event.id === message?.id,
      );
      expect(end).toMatchObject(
        healedInTime ? { kind: 'MessageDelivered' } : { kind: 'MessageLost', because: 'cut', node: message?.to },
      );
    }
  });

  it('a message sent over a cut link is lost immediately', () => {
    const run = openRun();
    expectSync(run.apply([cut('n1>n2', 'n1>n3', 'n1>n4', 'n1>n5')]));
    runTo(run, 2 * SECOND);
    const events = run.takeEvents();
    const sent = kinds(events, 'MessageSent').filter(({ node }) => node === 'n1');
    const lost = new Map(kinds(events, 'MessageLost').map((event) => [event.id, event]));
    expect(sent.length).toBeGreaterThan(0);
    for (const { id, at, due } of sent) {
      expect(lost.get(id)).toMatchObject({ at, because: 'cut' });
      expect(due).toBeGreaterThan(at);
    }
  });

  it('a link stays cut after its sender restarts, so messages over it are lost immediately', () => {
    const run = openRun();
    expectSync(run.apply([cut('n1>n2'), kill('n1'), start('n1')]));
    runTo(run, 5 * SECOND);
    const lost = kinds(run.takeEvents(), 'MessageLost').filter(({ from, to }) => from === 'n1' && to === 'n2');
    expect(lost.length).toBeGreaterThan(0);
    expect(lost.every(({ node, because }) => node === 'n1' && because === 'cut')).toBe(true);
  });
});
