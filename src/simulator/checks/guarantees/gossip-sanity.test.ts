// Passing and failing traces for the gossip check (rules 22–24).
import { describe, expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import type { EventBody, RingChange } from '../../trace/events/event';
import { msg, node, type TraceBuilder } from '../../trace/testing/trace-builder';
import { opened, violationMessages, violationsIn } from '../testing/run-check';
import { checkGossipSanity } from './gossip-sanity';

const of = node('n3');
const started = (subject: string, incarnation = 1): EventBody => ({
  kind: 'NodeStarted',
  subject: node(subject),
  incarnation,
  freshDisk: incarnation === 1,
});
const raised = (incarnation: number, heartbeat: number): EventBody => ({
  kind: 'HeartbeatRaised',
  incarnation,
  heartbeat,
});
const heard = (incarnation: number, heartbeat: number): EventBody => ({
  kind: 'MembershipMerged',
  from: node('n2'),
  rose: [[of, incarnation, heartbeat]],
});
const suspected: EventBody = { kind: 'NodeSuspected', of, lastRoseAt: 0 };
const confirmed = (by: string, count: number): EventBody => ({
  kind: 'SuspicionConfirmed',
  of,
  by: node(by),
  count,
  needed: 2,
});
const declared = (...confirmers: string[]): EventBody => ({
  kind: 'NodeDeclaredDown',
  of,
  incarnation: 1,
  confirmers: confirmers.map(node),
});
const doubt: EventBody = { kind: 'SelfDoubted', lastHeardAt: 0 };

const fourStartedNodes = (): TraceBuilder => {
  const trace = opened();
  for (const name of ['n1', 'n2', 'n3', 'n4']) trace.by('lab', started(name));
  return trace.by('n3', raised(1, 1)).by('n3', raised(1, 2)).by('n1', heard(1, 1)).by('n1', heard(1, 2));
};
const markedDown = (): TraceBuilder =>
  fourStartedNodes()
    .by('n1', suspected)
    .by('n1', confirmed('n2', 1))
    .by('n1', confirmed('n4', 2))
    .by('n1', declared('n2', 'n4'));

describe('checkGossipSanity (rules 22–24)', () => {
  it('allows a repeated heartbeat from a node whose removal from the ring was undone (swarm seed 565)', () => {
    const adopted = (epoch: number, changes: readonly RingChange[]): EventBody => ({
      kind: 'RingAdopted',
      term: 0,
      epoch,
      claimant: node('n1'),
      changes,
      change: undefined,
      queue: [],
    });
    const trace = fourStartedNodes()
      .by('n1', adopted(1, [{ kind: 'remove', node: of }]))
      .by('n1', adopted(2, []))
      .by('n1', heard(1, 2));
    expect(violationsIn(trace, checkGossipSanity)).toEqual([]);
    expect(
      violationsIn(fourStartedNodes().by('n1', adopted(2, [])).by('n1', heard(1, 2)), checkGossipSanity),
    ).toHaveLength(1);
  });

  it('passes when a suspected node is marked down, refutes the suspicion and is marked up again', () => {
    const trace = markedDown()
      .by('n4', { kind: 'VerdictLearned', of, incarnation: 1, from: node('n1') })
      .by('n3', { kind: 'SuspicionRefuted', incarnation: 2, heardFrom: node('n1') })
      .by('n3', raised(2, 3))
      .by('n1', { kind: 'NodeSeenUp', of, incarnation: 2, was: 'down' })
      .by('n1', heard(2, 3))
      .by('lab', { kind: 'NodeKilled', subject: of })
      .by('lab', started('n3', 3))
      .by('n3', raised(3, 1));
    expect(violationMessages(trace, checkGossipSanity)).toEqual([]);
  });

  it.each<[string, TraceBuilder, string]>([
    [
      'a heartbeat counter that does not increase',
      fourStartedNodes().by('n3', raised(1, 2)),
      'n3 regressed from incarnation 1, heartbeat 2 to incarnation 1',
    ],
    [
      'a node that restarts with an incarnation that it has already used',
      fourStartedNodes().by('lab', started('n3', 1)),
      'n3 started with incarnation 1, but had 1',
    ],
    [
      'an outdated heartbeat that is accepted as newer',
      fourStartedNodes().by('n1', heard(1, 1)),
      'n1 accepted gossip about n3 (incarnation 1, heartbeat 1) as newer, but already knew incarnation 1',
    ],
    [
      'a heartbeat that was never issued',
      fourStartedNodes().by('n1', heard(1, 9)),
      'n1 received gossip about n3 (incarnation 1, heartbeat 9), but n3 had only reached',
    ],
    [
      'a node that is declared down without being suspected first',
      fourStartedNodes().by('n1', declared('n2')),
      'n1 declared n3 down without having suspected it',
    ],
    [
      'a node that is declared down with only one of two required confirmations',
      fourStartedNodes().by('n1', suspected).by('n1', confirmed('n2', 1)).by('n1', declared('n2', 'n2')),
      'n1 declared n3 down with 1 of 2 confirmations',
    ],
    [
      'a node that is named as a confirmer but sent no confirmation',
      fourStartedNodes().by('n1', suspected).by('n1', confirmed('n2', 2)).by('n1', declared('n2', 'n4')),
      'n1 declared n3 down and lists n4 as a confirmer, but n4 never confirmed',
    ],
    [
      'an isolated node that declares another node down',
      fourStartedNodes()
        .by('n1', suspected)
        .by('n1', confirmed('n2', 1))
        .by('n1', confirmed('n4', 2))
        .by('n1', doubt)
        .by('n1', declared('n2', 'n4')),
      'n1 declared n3 down while it considered itself isolated',
    ],
    [
      'a down status learned from a peer that never had that status',
      markedDown().by('n4', { kind: 'VerdictLearned', of, incarnation: 1, from: node('n2') }),
      'n4 learned from n2 that n3 is down (incarnation 1), which n2 had never marked down',
    ],
    [
      'a node that is marked up again without a higher incarnation',
      markedDown().by('n1', { kind: 'NodeSeenUp', of, incarnation: 1, was: 'down' }),
      'n1 sees n3 up again with incarnation 1, although it marked incarnation 1 down',
    ],
    [
      'a refutation without a higher incarnation',
      fourStartedNodes().by('n3', { kind: 'SuspicionRefuted', incarnation: 1, heardFrom: node('n1') }),
      'n3 refuted a suspicion with incarnation 1, but already had incarnation 1',
    ],
  ])('catches %s', (_what, trace, message) => {
    expect(violationMessages(trace, checkGossipSanity)[0]).toContain(message);
  });

  it('catches a confirmation sent by a node that considered itself isolated', () => {
    const trace = fourStartedNodes()
      .by('n1', suspected)
      .by('n2', doubt)
      .at(4)
      .by('n2', {
        kind: 'MessageSent',
        id: msg('m1'),
        to: node('n1'),
        type: 'AnswerSuspicion',
        due: labTime(0),
        key: undefined,
        request: undefined,
        copyOf: undefined,
      });
    trace
      .by('n1', { kind: 'MessageDelivered', id: msg('m1'), from: node('n2'), type: 'AnswerSuspicion' })
      .by('n1', confirmed('n2', 1));
    expect(violationsIn(trace, checkGossipSanity)).toEqual([
      { at: 4000, node: 'n1', message: 'n2 confirmed to n1 that n3 is silent, but considered itself isolated' },
    ]);
  });
});
