// The table of alternative settings that are tried on a run, with their usual prices.

import { LabError } from '../../base/lab-error';
import { joinWithAnd } from '../../base/text/format-list';
import type { Command } from '../../cluster/conductor/commands/command';
import { endOfRun, type Run } from '../../lab/runs/run-file';
import { checkQuorum, type QuorumLevel, type QuorumOptions, resolveQuorum } from '../../protocol/quorum-levels';
import { type Settings, settingsFrom } from '../../protocol/settings';
import { timeSpanText } from '../../trace/text/units';
import { checkDesign, isSame } from '../comparison/designs';
import type { Question } from './question';
import type { Variation } from './replay';

export interface Change extends Variation {
  readonly name: string;
  /** What it usually costs. Undefined for a fault that is left out. */
  readonly price?: string;
}

/** Changes of one setting, nearest first. They are tried until one helps. */
export type Ladder = readonly Change[];

type Alternative = readonly [name: string, config: Partial<Settings>, price: string];

/** The price of raising each option, and of lowering it. */
const QUORUM_PRICES = {
  r: ['reads wait for more replicas, and tolerate fewer failures', 'a read is more likely to miss a write'],
  w: [
    'writes wait for more replicas, and tolerate fewer failures',
    'an acknowledged write is easier to lose, and reads can miss it',
  ],
  pr: ['reads fail while too few home replicas are reachable', 'a fallback without the value can answer a read'],
  pw: ['writes fail while too few home replicas are reachable', 'a read can miss a write that only fallbacks hold'],
} as const;

const DEFAULTS = settingsFrom({});
const span = (ms: number): string => timeSpanText(1000 * ms);

/** Each entry is a ladder. An alternative that the run already has is skipped. */
function alternatives(s: Settings, hasSucceeded: boolean, runMs: number): readonly (readonly Alternative[])[] {
  const { n, hintWindowMs, tombstoneGraceMs } = DEFAULTS;
  const only = (applies: boolean, ...alternative: Alternative) => (applies ? [alternative] : []);
  const isAp = s.consistency === 'ap';

  const antiEntropyIntervalMs = s.antiEntropyIntervalMs / 4;
  const fasterRepair = `anti-entropy ${s.antiEntropy ? '' : 'on, '}every ${span(antiEntropyIntervalMs)}`;
  const suspectAfterMs = 10 * s.suspectAfterMs;
  const maySuspect = !hasSucceeded && s.suspectAfterMs < runMs;

  return [
    only(isAp, 'sloppy quorum (hinted handoff on)', { hintedHandoff: true }, QUORUM_PRICES.pw[1]),
    only(isAp, 'strict quorum (hinted handoff off)', { hintedHandoff: false }, 'fewer failures are tolerated'),
    [
      ...only(true, 'keep siblings', { conflicts: 'siblings' }, 'clients must merge siblings'),
      ...only(hasSucceeded, 'merge on read', { conflicts: 'merge' }, 'a merge can undo a removal'),
    ],
    only(hasSucceeded, 'last-write-wins', { conflicts: 'last-write-wins' }, 'concurrent writes are discarded'),
    only(true, 'read repair on', { readRepair: true }, 'reads cause extra writes'),
    [
      ...only(true, 'anti-entropy on', { antiEntropy: true }, 'replicas keep comparing their data'),
      ...only(hasSucceeded, fasterRepair, { antiEntropy: true, antiEntropyIntervalMs }, 'more background traffic'),
    ],
    only(s.hintWindowMs < hintWindowMs, 'hints last 3 hours', { hintWindowMs }, 'more disk space'),
    only(s.tombstoneGraceMs < tombstoneGraceMs, 'tombstones last 10 days', { tombstoneGraceMs }, 'more disk space'),
    only(true, 'purges wait for confirmation', { tombstoneReap: 'confirmed' }, 'one unreachable node blocks purging'),
    only(true, 'cp mode', { consistency: 'cp', conflicts: 'siblings' }, 'requests are slower, and need a majority'),
    only(true, 'ap mode', { consistency: 'ap' }, 'reads can be stale, and writes can conflict'),
    (hasSucceeded ? [10] : [10, 100]).map((factor) => [
      `timeouts ${factor} times as long`,
      { replicaTimeoutMs: factor * s.replicaTimeoutMs, requestTimeoutMs: factor * s.requestTimeoutMs },
      'clients wait longer when a node has failed',
    ]),
    only(maySuspect, `suspect a node after ${span(suspectAfterMs)}`, { suspectAfterMs }, 'failures are detected later'),
    only(true, 'any replica coordinates', { replication: 'peer-to-peer' }, 'no single node orders the writes'),
    only(true, 'unlimited service rate', { serviceRate: null }, 'faster nodes cost more'),
    only(true, `N=${n}`, { n }, s.n < n ? 'more disk space and messages' : 'fewer copies of each key'),
  ];
}

/** The nodes and their placement stay, and R and W have their own ladders. */
const NOT_RESET = [
  'nodes',
  'placement',
  'tokensPerNode',
  'partitions',
  'tokenRange',
  'keyTokens',
  'replicasPerDc',
  'r',
  'w',
  'mergeCall',
  'mergeImports',
];

/** Returns the changes of settings for this question, the most instructive first. */
export function settingChanges(question: Question): readonly Ladder[] {
  const { run, hasSucceeded } = question;
  const options = (['r', 'w', 'pr', 'pw'] as const).map((option) => quorumLadder(question, option));
  const table = alternatives(run.settings, hasSucceeded, endOfRun(run) / 1000).map((ladder) =>
    ladder.flatMap((each) => changeFor(run, each)),
  );

  const changed = (Object.keys(run.settings) as (keyof Settings)[]).filter(
    (name) => !NOT_RESET.includes(name) && !isSame(run.settings[name], DEFAULTS[name]),
  );
  const resets = changed
    .flatMap((name) => {
      const value = DEFAULTS[name];
      const text =
        value === undefined || typeof value === 'object' ? `the default ${name}` : `${name}: ${value} (the default)`;
      return changeFor(run, [text, { [name]: value }, `gives up what this run’s ${name} was chosen for`]);
    })
    .filter(({ settings }) => !table.flat().some((other) => isSame(other.settings, settings)));

  return [...options, ...table, ...resets.map((change) => [change])].filter(({ length }) => length > 0);
}

/** Returns nothing if the alternative is impossible or changes nothing. A mode names what else it has to change. */
function changeFor(run: Run, [name, config, price]: Alternative): Change | [] {
  const check = checkDesign(run, { config });
  if (!check.accepted || isSame(check.settings, run.settings)) return [];

  const { settings } = check;
  const isRaised = (option: 'r' | 'w') =>
    settings[option] !== run.settings[option] ||
    run.commands.some(({ command }) => !isAllowed(settings, { [option]: quorumOf(command)?.[option] }));
  const needs = [
    ...(['r', 'w'] as const).filter(isRaised).map((option) => `${option.toUpperCase()}≥${settings[option]}`),
    ...(config.consistency && settings.conflicts !== run.settings.conflicts ? [`no ${run.settings.conflicts}`] : []),
  ];
  const edit = editQuorums(({ r, w }) => ({
    r: isAllowed(settings, { r }) ? r : undefined,
    w: isAllowed(settings, { w }) ? w : undefined,
  }));
  return { name: needs.length > 0 ? `${name}, with ${joinWithAnd(needs)}` : name, price, settings, edit };
}

/** Lowers the quorum of an unsuccessful request, and otherwise raises it. Requests already beyond a level keep theirs. */
function quorumLadder(question: Question, option: keyof QuorumOptions): Ladder {
  const { run, request, hasSucceeded } = question;
  const { n, replicasPerDc, consistency, hintedHandoff, nodes } = run.settings;
  const isPlain = option === 'r' || option === 'w';
  const isForReads = option === 'r' || option === 'pr';
  const asked = run.commands
    .map(({ command }) => command)
    .find((each) => each.kind === 'Request' && each.request.request === request);
  const isRead = asked?.kind === 'Request' && asked.request.op === 'get';
  const hasFallbacks = consistency === 'ap' && hintedHandoff && nodes.length > n;
  if (hasSucceeded ? !isPlain && !hasFallbacks : isRead !== isForReads) return [];

  const sizeOf = (level: QuorumLevel) => resolveQuorum(run.settings, 'get', { r: level }, nodes[0]?.dc).needed;
  const isBeyond = (level: QuorumLevel, other: QuorumLevel) =>
    hasSucceeded
      ? sizeOf(level) > sizeOf(other)
      : sizeOf(level) < sizeOf(other) || (level === 'quorum' && other === 'each_quorum');
  const unset = isPlain ? run.settings[option] : 0;
  const own = asked && quorumOf(asked)?.[option];
  const current = own ?? (isPlain && hasSucceeded ? question[option] : undefined) ?? unset;
  // A PR above R would also raise R.
  const plainSize = isForReads ? (question.r ?? run.settings.r) : (question.w ?? run.settings.w);

  const levels: readonly QuorumLevel[] = replicasPerDc
    ? [0, 1, 'local_quorum', 'quorum', 'each_quorum', 'all']
    : Array.from({ length: n + 1 }, (_, i) => i);
  return (hasSucceeded ? levels : levels.toReversed()).flatMap((level): Change | [] => {
    if (!isBeyond(level, current) || (!isPlain && hasSucceeded && sizeOf(level) > plainSize)) return [];

    const isClusterWide = isPlain && typeof level === 'number' && isBeyond(level, unset);
    const check = checkDesign(run, { config: isClusterWide ? { [option]: level } : {} });
    if (!check.accepted || !isAllowed(check.settings, { [option]: level })) return [];

    return {
      name: `${option.toUpperCase()}=${level}`,
      price: QUORUM_PRICES[option][hasSucceeded ? 0 : 1],
      settings: check.settings,
      edit: editQuorums((given) =>
        isBeyond(level, given[option] ?? (isClusterWide ? level : unset)) ? { [option]: level } : {},
      ),
    };
  });
}

function quorumOf(command: Command): QuorumOptions | undefined {
  if (command.kind === 'Load') return command.plan.quorum;
  return command.kind === 'Request' ? command.request.quorum : undefined;
}

const editQuorums =
  (change: (given: QuorumOptions) => QuorumOptions) =>
  (command: Command): Command => {
    const given = quorumOf(command) ?? {};
    const quorum = { ...given, ...change(given) };
    if (command.kind === 'Load') return { ...command, plan: { ...command.plan, quorum } };
    return command.kind === 'Request' ? { ...command, request: { ...command.request, quorum } } : command;
  };

function isAllowed(settings: Settings, quorum: QuorumOptions): boolean {
  try {
    checkQuorum(settings, quorum);
    return true;
  } catch (thrown) {
    if (thrown instanceof LabError) return false;
    throw thrown;
  }
}
