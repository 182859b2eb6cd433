// A membership table after a gossip message, and the nodes that are suspected later (rules 22, 23).
import { pick, type RandomStream } from '#base/random.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { isNewer, isOverdue } from '#store/protocol/membership/membership-row.ts';
import { answerText, clockValues, counterIn, sorted } from '../../answers';
import { NO_REPAIR, upTo } from '../../clusters';
import { firstDifference } from '../../marking';
import { type Choices, defineKind, type Problem } from '../../problem';

/** What A and B know about a peer. Times are in seconds, and the peer's heartbeat at time t is t − `offset`. */
interface Peer {
  readonly name: string;
  readonly offset: number;
  readonly heardByA: number;
  readonly heardByB: number;
}

interface Numbers {
  /** B comes first. */
  readonly peers: readonly Peer[];
  readonly checkedAt: number;
}

const NOW = 16;
const TIMEOUT = 10;
/** When A last heard from B. B learns everything else afterwards, so that message carries only its own heartbeat. */
const FIRST_MESSAGE = 7;

function generate(random: RandomStream): Numbers {
  const kinds = random.sample(['newer', 'older', pick(random, ['equal', 'equal', 'newer', 'older'])], 3);
  const others = ['C', 'D', 'E'].map((name, i) => {
    const [early = 0, late = 0] = random
      .sample(upTo(8), 2)
      .map((step) => FIRST_MESSAGE + 1 + step)
      .sort((a, b) => a - b);
    const heardByA = kinds[i] === 'newer' ? early : late;
    return { name, offset: random.integer(0, 5), heardByA, heardByB: kinds[i] === 'older' ? early : late };
  });
  // No row is checked exactly at its timeout, where a message delay would decide the answer.
  const times = [21, 22, 23, 24, 25].filter((time) => others.every(({ heardByA }) => time - heardByA !== TIMEOUT));
  const sender = { name: 'B', offset: random.integer(0, 5), heardByA: FIRST_MESSAGE, heardByB: NOW };
  return { peers: [sender, ...others], checkedAt: pick(random, times.slice(-2)) };
}

function questionOf(asks: Choices['asks']): string {
  if (!asks('heartbeats') && !asks('times')) return 'Whom does A suspect later?';
  return `What is in A’s table${asks('suspects') ? ', and whom does A suspect later' : ''}?`;
}

function pose({ peers, checkedAt }: Numbers, { asks }: Choices): Problem {
  const rows = peers.map(({ name, offset, heardByA, heardByB }) => {
    const own = heardByA - offset;
    const sent = heardByB - offset;
    const rises = isNewer({ incarnation: 1, heartbeat: sent }, { incarnation: 1, heartbeat: own });
    const since = rises ? NOW : heardByA;
    const isSuspected = isOverdue(since * 1e6, checkedAt * 1e6, TIMEOUT * 1000);
    return { name, own, sent, heardByA, rises, since, isSuspected, merged: rises ? sent : own };
  });

  const names = rows.map(({ name }) => name);
  const merged = clockValues(rows.map((row) => [row.name, row.merged]));
  const risen = rows.flatMap(({ name, rises }) => (rises ? name : []));
  const suspected = rows.flatMap(({ name, isSuspected }) => (isSuspected ? name : []));
  const about = (name: string | undefined, text: (row: (typeof rows)[number]) => string): string =>
    rows.flatMap((row) => (row.name === name ? text(row) : [])).join();
  const show = {
    stage: 'gossip',
    node: 'A',
    hide: ['network', 'detector', 'plot', 'headline', 'caption', ...names.slice(1).map((name) => `row:${name}`)],
    highlight: ['by:A'],
  };

  return {
    question: `At ${NOW} s, A receives gossip from B. ${questionOf(asks)}`,
    rules: [
      'A row’s time is when A last saw its heartbeat increase, on A’s own clock.',
      `A suspects a node whose heartbeat has not increased for ${TIMEOUT} s. No other message arrives, and no node restarts.`,
    ],
    figure: {
      kind: 'tables',
      tables: [
        {
          title: 'A’s table before',
          columns: ['Node', 'Heartbeat', 'Time'],
          rows: rows.map(({ name, own, heardByA }) => [name, own, `${heardByA} s`]),
        },
        { title: 'B’s message', columns: ['Node', 'Heartbeat'], rows: rows.map(({ name, sent }) => [name, sent]) },
      ],
    },
    parts: [
      {
        topic: 'heartbeats',
        label: 'A’s heartbeats after the message',
        format: {
          type: 'clock',
          names,
          entries: sorted(rows.flatMap(({ name, own, sent }) => [`${name}:${own}`, `${name}:${sent}`])),
        },
        expected: merged,
        explain: (given) =>
          about(
            names.find((name) => counterIn(given, name) !== counterIn(merged, name)),
            (row) =>
              `A keeps the larger heartbeat of each node, and neither overwrites nor increments it: for ${row.name}, max(${row.own}, ${row.sent}) = ${row.merged}.`,
          ),
      },
      {
        topic: 'times',
        label: 'Rows whose time changes',
        format: { type: 'set', names },
        expected: risen,
        explain: (given) =>
          about(firstDifference(names, given, risen), ({ name, own, sent, rises }) =>
            rises
              ? `${name}’s heartbeat rises from ${own} to ${sent}, so its time becomes ${NOW} s, whichever node sent it.`
              : `${name}’s heartbeat ${sent} is not larger than ${own}. Old news does not show that ${name} is alive, so its time stays.`,
          ),
      },
      {
        topic: 'suspects',
        label: `Nodes that A suspects at ${checkedAt} s`,
        format: { type: 'set', names },
        expected: suspected,
        explain: (given) =>
          about(
            firstDifference(names, given, suspected),
            ({ name, since, isSuspected }) =>
              `Use the times after the merge. ${name}’s row is from ${since} s, so it is ${checkedAt - since} s old, which is ${isSuspected ? 'more' : 'less'} than ${TIMEOUT} s.`,
          ),
      },
    ],
    config: {
      ...NO_REPAIR,
      nodes: ['A', ...names].map((id) => ({ id })),
      fanout: 4,
      suspectAfterMs: TIMEOUT * 1000,
      disk: { minMs: 0.001, maxMs: 0.001 },
    },
    steps: [
      {
        setup: setupOf(peers),
        say: 'Row A is A’s table, and row B is the message that B has just sent. Each column is one node’s heartbeat. All other gossip is blocked, so B has not heard from A.',
        show,
      },
      {
        do: [{ at: NOW * 1000 + 100 }, { cut: ['B', 'A'] }, { runFor: 1 }],
        say: `A merges B’s message, and has the heartbeats ${answerText({ type: 'clock' }, merged)}. It records a new time only for ${joinWithAnd(risen)}.`,
        show,
      },
      {
        do: [{ at: checkedAt * 1000 + 100 }],
        say: `At ${checkedAt} s, A suspects ${joinWithAnd(suspected) || 'no node'}.`,
        show,
      },
    ],
  };
}

const open = (from: string, to: string) => [{ heal: [from, to] }, { cut: [to, from], oneWay: true }];

// After one second every node has raised its heartbeat once. Pausing it then, and resuming it at a whole second, makes
// it gossip at whole seconds, whatever its random start. All links are cut, except around the chosen messages.
function setupOf(peers: readonly Peer[]): unknown[] {
  const nodes = [{ name: 'A', offset: 0 }, ...peers];
  const messages = peers.flatMap(({ name, heardByA, heardByB }) => [
    { from: name, to: 'A', time: heardByA },
    ...(name === 'B' ? [] : [{ from: name, to: 'B', time: heardByB }]),
  ]);
  const timed = [
    { ms: 1000.01, actions: nodes.map(({ name }) => ({ pauseNode: name })) },
    ...nodes.map(({ name, offset }) => ({ ms: (2 + offset) * 1000 + 1, actions: [{ resumeNode: name }] })),
    ...messages.flatMap(({ from, to, time }) => [
      { ms: time * 1000 - 100, actions: open(from, to) },
      { ms: time * 1000 + 100, actions: [{ cut: [from, to] }] },
    ]),
    { ms: NOW * 1000 - 100, actions: open('B', 'A') },
    // B has raised its heartbeat and sent its table, which has not arrived yet.
    { ms: NOW * 1000 + 1.5, actions: [] },
  ];
  return [
    { partition: nodes.map(({ name }) => [name]) },
    ...timed.sort((a, b) => a.ms - b.ms).flatMap(({ ms, actions }) => [{ at: ms }, ...actions]),
  ];
}

export const GOSSIP_MERGE = defineKind({
  name: 'gossip-merge',
  title: 'Merging gossip',
  chapter: 'failure-detection',
  topics: [
    { name: 'heartbeats', title: 'The heartbeats after the message' },
    { name: 'times', title: 'The rows whose time changes' },
    { name: 'suspects', title: 'The suspected nodes' },
  ],
  generate,
  pose,
});
