import { describe, expect, it } from 'vitest';
import { labTime, messageId, nodeId } from '#base/ids.ts';
import type { MessageView } from '#simulator/trace/views/views.ts';
import { nextInFlightTime, spriteOf, spritesAt } from './message-sprites';

const flight = (end: MessageView['end'] = undefined): MessageView => ({
  id: messageId('n1>n2#1'),
  from: nodeId('n1'),
  to: nodeId('n2'),
  type: 'ReplicatePut',
  sentAt: labTime(1000),
  due: labTime(11_000),
  key: 'k',
  request: undefined,
  copy: false,
  end,
});
const ended = (at: number, how: NonNullable<MessageView['end']>['how']) => flight({ at: labTime(at), how });
const at = (time: number, cut?: number) => ({ at: time, lingerUs: 4000, steps: false, cutSince: () => cut });

describe('a message on the ring', () => {
  it('moves in proportion to the time since it was sent', () => {
    expect(spriteOf(flight(), at(999))).toBeUndefined();
    expect(spriteOf(flight(), at(1000))).toMatchObject({ along: 0, phase: 'flying' });
    expect(spriteOf(flight(), at(6000))?.along).toBeCloseTo(0.5);
    expect(spriteOf(flight(), at(20_000))).toMatchObject({ along: 1, phase: 'flying' });
  });

  it('has the same position whether or not its outcome is in the trace yet', () => {
    expect(spriteOf(ended(11_000, 'delivered'), at(6000))).toEqual({
      ...spriteOf(flight(), at(6000)),
      flight: ended(11_000, 'delivered'),
    });
  });

  it('is drawn in a paused lesson only if it is a write in flight, or the step’s own flight or delivered hint', () => {
    const still = (message: MessageView, time: number, stepStart = 0) =>
      spritesAt({ inFlight: new Map(), ended: [message] }, { ...at(time), stepStart }).map(({ phase }) => phase);
    const put = ended(11_000, 'delivered');
    expect([still(put, 6000), still(put, 11_001), still(put, 6000, 2000)]).toEqual([['flying'], [], ['flying']]);
    expect(still({ ...put, type: 'DeliverHint' }, 6000, 2000)).toEqual([]);
    expect(still({ ...put, type: 'Gossip' }, 6000)).toEqual([]);
    expect(still({ ...put, type: 'DeliverHint' }, 9_000_000)).toEqual(['arrived']);
  });

  it('needs animation frames only while in flight, and none if it is too fast to see', () => {
    const messages = { inFlight: new Map(), ended: [ended(11_000, 'delivered')] };
    expect([0, 6000, 11_000].map((time) => nextInFlightTime(messages, time, 0))).toEqual([1000, 6000, Infinity]);
    expect(nextInFlightTime(messages, 6000, 33_000)).toBe(Infinity);
  });

  it('leaves a fading trail when it has arrived', () => {
    expect(spriteOf(ended(11_000, 'delivered'), at(12_000))).toMatchObject({ phase: 'arrived', strength: 0.75 });
    expect(spriteOf(ended(11_000, 'delivered'), at(15_000))).toBeUndefined();
  });

  it('stops at the marker of a cut link, or stops where it is if it has already passed the marker', () => {
    expect(spriteOf(flight(), at(10_000, 500))?.along).toBeCloseTo(0.45);
    expect(spriteOf(flight(), at(10_000, 8000))?.along).toBeCloseTo(0.7);
    expect(spriteOf(ended(11_000, 'cut'), at(12_000, 8000))).toMatchObject({ phase: 'lost', along: 0.7 });
  });

  it('stops only in the direction that is cut', () => {
    const cutFrom = (node: string) => ({
      ...at(10_000),
      cutSince: (from: string) => (from === node ? 500 : undefined),
    });
    expect(spriteOf(flight(), cutFrom('n1'))?.along).toBeCloseTo(0.45);
    expect(spriteOf(flight(), cutFrom('n2'))?.along).toBeCloseTo(0.9);
  });

  it('travels part of the link even if it was dropped at send time', () => {
    expect(spriteOf(ended(1000, 'cut'), at(3000, 500))).toMatchObject({ phase: 'flying', along: 0.2 });
    expect(spriteOf(ended(1000, 'cut'), at(6000, 500))).toMatchObject({ phase: 'lost', along: 0.45 });
    expect(spriteOf(ended(1000, 'loss'), at(8000))).toMatchObject({ phase: 'lost', along: 0.6 });
  });

  it('leaves no cross on a link that has healed', () => {
    expect(spriteOf(ended(1000, 'cut'), at(6000))).toBeUndefined();
  });

  it('is shown as lost at the point it had reached when the receiver died', () => {
    expect(spriteOf(ended(3000, 'dead'), at(3000))).toMatchObject({ phase: 'lost', along: 0.2, strength: 1 });
  });

  it('jumps between the start, middle and end of the link when motion is reduced', () => {
    const shown = [1500, 3000, 5000, 7000, 9000, 10_900].map(
      (time) => spriteOf(flight(), { ...at(time), steps: true })?.along,
    );
    expect(new Set(shown.map((along) => along?.toFixed(1)))).toEqual(new Set(['0.1', '0.4', '0.5', '0.8', '0.9']));
  });

  it('is skipped once it has faded', () => {
    const old = { ...ended(11_000, 'delivered'), id: messageId('old') };
    const recent = {
      ...ended(2_000_000, 'delivered'),
      id: messageId('recent'),
      sentAt: labTime(1_990_000),
      due: labTime(2_000_000),
    };
    const sights = spritesAt({ inFlight: new Map(), ended: [old, recent] }, at(2_001_000));
    expect(sights.map((sprite) => sprite.flight.id)).toEqual(['recent']);
  });
});

describe('a thousand messages on one link', () => {
  const many = Array.from({ length: 1000 }, (_, i) => ({
    ...flight(),
    id: messageId(`n1>n2#${i}`),
    sentAt: labTime(10 * i),
    due: labTime(10 * i + 10_000),
  }));
  const back = { ...flight(), id: messageId('n2>n1#1'), from: nodeId('n2'), to: nodeId('n1') };
  const lost = { ...ended(9000, 'dead'), id: messageId('n1>n2#lost') };
  const messages = { inFlight: new Map([...many, back].map((one) => [one.id, one])), ended: [lost] };

  it('are drawn as a small sample that still includes lost messages, the reverse link and the selected message', () => {
    const ids = spritesAt(messages, { ...at(11_500), selected: 'n1>n2#777' }).map((sprite) => sprite.flight.id);
    expect(ids).toEqual(expect.arrayContaining([back.id, lost.id, 'n1>n2#777']));
    expect(ids.length).toBeGreaterThan(10);
    expect(ids.length).toBeLessThan(20);
  });
});
