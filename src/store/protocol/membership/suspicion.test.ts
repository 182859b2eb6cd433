// Tests failure detection one message at a time. As in hashicorp/memberlist, stale messages are ignored, each
// confirmation counts once, and a suspected node refutes the suspicion.
import { describe, expect, it } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import type { ProtocolEvent } from '../events';
import type { Message } from '../messages';
import type { ProtocolNode } from '../node';
import type { Output } from '../outputs';
import { initialConfiguration, versionOf } from '../ring/configuration';
import { settingsFrom } from '../settings';
import { freshNode } from '../testing/fresh-node';
import type { Gossip } from './gossip-messages';

const SECOND_US = 1_000_000;
const SETTINGS = settingsFrom({});
const RING = versionOf(initialConfiguration(SETTINGS));

const gossipOf = (table: Gossip['table']): Message => ({ kind: 'Gossip', table, ring: RING });

/** Node n1 of a five-node cluster. Methods deliver messages to it at a given time in seconds. */
class TestNode {
  readonly outputs: Output[] = [];
  readonly #node: ProtocolNode;

  constructor() {
    this.#node = freshNode('n1', { settings: SETTINGS });
    this.outputs.push(...this.#node.start(labTime(0)));
  }

  receive(atS: number, from: string, message: Message): this {
    return this.#take(atS, { kind: 'Message', from: nodeId(from), message });
  }

  ticks(atS: number): this {
    return this.#take(atS, { kind: 'Timer', timer: { kind: 'GossipTick' } });
  }

  /** Delivers gossip from n2 with new heartbeats for all peers except n5. */
  othersLive(atS: number): this {
    const table = ['n2', 'n3', 'n4'].map((node) => row(node, 100 + atS));
    return this.receive(atS, 'n2', gossipOf(table));
  }

  events<K extends ProtocolEvent['kind']>(kind: K): Extract<ProtocolEvent, { readonly kind: K }>[] {
    return this.outputs.flatMap((output) =>
      output.kind === 'Event' && output.event.kind === kind
        ? [output.event as Extract<ProtocolEvent, { readonly kind: K }>]
        : [],
    );
  }

  tables(): readonly (readonly string[])[] {
    return this.outputs.flatMap((output) =>
      output.kind === 'Send' && output.message.kind === 'Gossip'
        ? [output.message.table.filter(({ down }) => down).map(({ node }) => node)]
        : [],
    );
  }

  #take(atS: number, input: Parameters<ProtocolNode['step']>[0]): this {
    this.outputs.push(...this.#node.step(input, labTime(atS * SECOND_US), atS * 1000));
    return this;
  }
}

const row = (node: string, heartbeat: number, incarnation = 1) => ({
  node: nodeId(node),
  incarnation,
  heartbeat,
  down: false,
});

const confirm = (heartbeat: number, incarnation = 1): Message => ({
  kind: 'AnswerSuspicion',
  suspect: nodeId('n5'),
  incarnation,
  heartbeat,
  confirms: true,
});

const lifeOf5 = (heartbeat: number): Message => gossipOf([row('n5', heartbeat)]);

/** Returns a node that received n5's last heartbeat at 1 s and started to suspect n5 at 7 s. */
const nodeWithSuspicion = (): TestNode => {
  const seen = new TestNode().receive(1, 'n2', lifeOf5(10));
  for (const atS of [1, 2, 3, 4, 5, 6, 7]) seen.othersLive(atS);
  return seen.ticks(7);
};

describe('the failure detector (rule 23)', () => {
  it('marks a silent node down after two confirmations and gossips that status', () => {
    const seen = nodeWithSuspicion();
    expect(seen.events('NodeSuspected').map(({ of }) => of)).toEqual(['n5']);
    seen.receive(7, 'n2', confirm(10));
    expect(seen.events('NodeDeclaredDown')).toEqual([]);
    seen.receive(7, 'n3', confirm(10));
    expect(seen.events('NodeDeclaredDown')).toMatchObject([{ of: 'n5', confirmers: ['n2', 'n3'] }]);
    expect(seen.tables().at(-1)).toEqual(['n5']);
  });

  it('counts a duplicate confirmation once', () => {
    const seen = nodeWithSuspicion()
      .receive(7, 'n2', confirm(10))
      .receive(7, 'n2', confirm(10))
      .receive(7, 'n2', confirm(10));
    expect(seen.events('SuspicionConfirmed')).toHaveLength(1);
    expect(seen.events('NodeDeclaredDown')).toEqual([]);
  });

  it('marks a node down with fewer confirmations if the other peers that could confirm have also failed', () => {
    const seen = nodeWithSuspicion().receive(7, 'n2', confirm(10));
    for (let atS = 8; atS <= 25; atS++)
      seen
        .receive(atS, 'n2', gossipOf([row('n2', 100 + atS)]))
        .ticks(atS)
        .receive(atS, 'n2', confirm(10));
    expect(seen.events('NodeDeclaredDown')).toMatchObject([{ of: 'n5', confirmers: ['n2'] }]);
    expect(seen.events('SuspicionConfirmed').map(({ needed }) => needed)).toEqual([2, 1]);
  });

  it('ignores confirmations that predate a newer heartbeat', () => {
    const seen = nodeWithSuspicion().receive(8, 'n2', lifeOf5(11));
    expect(seen.events('NodeSeenUp')).toHaveLength(1);
    for (const atS of [8, 9, 10, 11, 12, 13, 14]) seen.othersLive(atS);
    seen.ticks(14);
    expect(seen.events('NodeSuspected')).toHaveLength(2);
    // Delayed responses to the confirmation request sent at 7 s, when n5's latest heartbeat was 10.
    seen.receive(14, 'n2', confirm(10)).receive(14, 'n3', confirm(10));
    expect(seen.events('NodeDeclaredDown')).toEqual([]);
    seen.receive(14, 'n2', confirm(11)).receive(14, 'n3', confirm(11));
    expect(seen.events('NodeDeclaredDown')).toHaveLength(1);
  });

  it('gossips the down status of a node that never sent a heartbeat', () => {
    const seen = new TestNode();
    for (const atS of [1, 2, 3, 4, 5, 6]) seen.othersLive(atS);
    seen.ticks(6).receive(6, 'n2', confirm(0, 0)).receive(6, 'n3', confirm(0, 0));
    expect(seen.events('NodeDeclaredDown')).toMatchObject([{ of: 'n5', incarnation: 0 }]);
    expect(seen.tables().at(-1)).toEqual(['n5']);
  });
});

describe('a node that hears it is suspected (rule 24)', () => {
  const asked = (incarnation: number): Message => ({
    kind: 'AskSuspicion',
    suspect: nodeId('n1'),
    incarnation,
    heartbeat: 0,
  });
  const written = ({ outputs }: TestNode): number => outputs.filter(({ kind }) => kind === 'Write').length;

  it('raises its incarnation only once, and ignores suspicions about its older incarnations', () => {
    expect(written(new TestNode().receive(1, 'n2', asked(1)).receive(1, 'n3', asked(1)))).toBe(1);
    expect(written(new TestNode().receive(1, 'n2', asked(0)))).toBe(0);
  });
});

describe('a peer that is marked down again at a higher incarnation (rules 23, 24)', () => {
  it('stays marked down until gossip shows an even higher incarnation', () => {
    const verdict = (incarnation: number) => ({ ...row('n5', 3, incarnation), down: true });
    const seen = new TestNode()
      .receive(1, 'n2', gossipOf([verdict(1)]))
      .receive(2, 'n3', gossipOf([verdict(3)]))
      .receive(3, 'n4', gossipOf([row('n5', 9, 2)]))
      .receive(4, 'n4', gossipOf([row('n5', 9, 3)]));
    expect(seen.events('VerdictLearned').map(({ incarnation, from }) => [incarnation, from])).toEqual([
      [1, 'n2'],
      [3, 'n3'],
    ]);
    expect(seen.events('NodeSeenUp')).toEqual([]);
    seen.receive(5, 'n4', gossipOf([row('n5', 1, 4)]));
    expect(seen.events('NodeSeenUp').map(({ of, incarnation }) => [of, incarnation])).toEqual([['n5', 4]]);
  });
});
