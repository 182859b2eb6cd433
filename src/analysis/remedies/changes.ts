// The table of alternative settings that are tried on a run, with their usual prices.

import type { NodeId } from '../../base/ids';
import { LabError } from '../../base/lab-error';
import { joinWithAnd } from '../../base/text/format-list';
import type { Command } from '../../cluster/conductor/commands/command';
import { endOfRun, type Run } from '../../lab/runs/run-file';
import { checkQuorum, type QuorumLevel, type QuorumOptions, resolveQuorum } from '../../protocol/quorum-levels';
import { type Settings, settingsFrom } from '../../protocol/settings';
import { designName } from '../../trace/text/shared-text';
import { countText, timeSpanText } from '../../trace/text/units';
import { checkDesign, isSame } from '../comparison/designs';
import type { Variation } from './experimenter';
import type { Goal } from './goals';
import type { Question } from './question';
import { hasFallbacks } from './rules';

export interface Change extends Variation {
  readonly name: string;
  /** The fault that it leaves out, if it is no change of settings. */
  readonly fault?: string;
  /** How to name that fault together with others of its kind: "crashes of", and its nodes. */
  readonly plural?: { readonly name: string; readonly nodes: readonly NodeId[] } | undefined;
  /** Whether it leaves out several faults, which are all that the run has. */
  readonly isEveryFault?: boolean | undefined;
  /** What follows from the new settings in any run. */
  readonly price?: string;
  /** Whether it changes which replicas a request waits for, so that quorum arithmetic describes it. */
  readonly isQuorum?: boolean;
  /** What its `action` must achieve. */
  readonly goal?: Goal;
}

/** Related changes, nearest first. They are tried until one prevents the anomaly. */
export type Ladder = readonly Change[];

type Alternative = readonly [name: string, config: Partial<Settings>, price: string];

const DEFAULTS = settingsFrom({});
const BUILT_IN_MERGE = { mergeFunction: undefined, mergeCall: undefined, mergeImports: undefined };
const STRICT = 'strict quorum';
const STRICT_PRICE = 'requests fail if too few home replicas respond';
const SLOPPY_PRICE = 'quorums with fallbacks need not overlap, so reads can be stale';
const MERGE_PRICE = 'numbers merge as counters, and conflicting edits stay siblings';
const PURGE: Alternative = [
  'purges wait for confirmation',
  { tombstoneReap: 'confirmed' },
  'one unreachable node blocks purging',
];

export const majorityOf = (n: number): number => Math.floor(n / 2) + 1;

const span = (ms: number): string => timeSpanText(1000 * ms);

/** Each entry is a ladder. An alternative that the run already has is skipped. */
function alternatives({ run, hasSucceeded }: Question) {
  const { settings: s } = run;
  const { hintLimit, hintWindowMs, tombstoneGraceMs, clockLimit } = DEFAULTS;
  const only = (applies: boolean, ...alternative: Alternative) => (applies ? [alternative] : []);
  const isAp = s.consistency === 'ap';
  const modeName = (consistency: Settings['consistency']) => designName({ ...s, consistency });

  const antiEntropyIntervalMs = s.antiEntropyIntervalMs / 4;
  const fasterRepair = `anti-entropy ${s.antiEntropy ? '' : 'on, '}every ${span(antiEntropyIntervalMs)}`;
  const suspectAfterMs = 10 * s.suspectAfterMs;
  const maySuspect = !hasSucceeded && s.suspectAfterMs < endOfRun(run) / 1000;

  // A majority of the next odd N tolerates one more failure.
  const n = Math.min(DEFAULTS.n, s.nodes.length);
  const majority = Math.ceil(s.n / 2) + 1;
  const larger = {
    n: 2 * majority - 1,
    ...(s.r + s.w > s.n && { r: Math.max(s.r, majority), w: Math.max(s.w, majority) }),
  };
  const copies = (count: number) => `each key is stored ${count} times instead of ${s.n}`;

  return {
    sloppy: only(isAp, 'sloppy quorum (hinted handoff on)', { hintedHandoff: true }, SLOPPY_PRICE),
    dotted: only(
      true,
      'dotted version vectors',
      { versioning: 'dotted' },
      'each sibling stores the ID of its write (a dot)',
    ),
    clockLimit: only(
      s.clockLimit < clockLimit,
      `a clock limit of ${clockLimit}`,
      { clockLimit },
      'clocks can take more space',
    ),
    siblings: only(true, 'keep siblings', { conflicts: 'siblings' }, 'clients must merge siblings'),
    builtInMerge: only(hasSucceeded, 'the built-in merge', BUILT_IN_MERGE, MERGE_PRICE),
    merge: only(hasSucceeded, 'merge on read', { conflicts: 'merge' }, MERGE_PRICE),
    lastWriteWins: only(
      hasSucceeded,
      'last-write-wins',
      { conflicts: 'last-write-wins' },
      'concurrent writes are discarded',
    ),
    readRepair: only(true, 'read repair on', { readRepair: true }, 'reads can cause extra writes'),
    antiEntropy: [
      ...only(true, 'anti-entropy on', { antiEntropy: true }, 'replicas keep comparing their data'),
      ...only(hasSucceeded, fasterRepair, { antiEntropy: true, antiEntropyIntervalMs }, 'more background traffic'),
    ],
    hintWindow: only(s.hintWindowMs < hintWindowMs, 'hints last 3 hours', { hintWindowMs }, 'more disk space'),
    hintLimit: only(s.hintLimit < hintLimit, `a hint limit of ${hintLimit}`, { hintLimit }, 'more disk space'),
    grace: only(
      s.tombstoneGraceMs < tombstoneGraceMs,
      'tombstones last 10 days',
      { tombstoneGraceMs },
      'more disk space',
    ),
    purge: [PURGE],
    cp: only(
      true,
      `${modeName('cp')} (cp)`,
      { consistency: 'cp', conflicts: 'siblings' },
      'writes take two round trips, and requests fail without a majority',
    ),
    ap: only(true, `${modeName('ap')} (ap)`, { consistency: 'ap' }, 'reads can be stale, and writes can conflict'),
    timeouts: (hasSucceeded ? [10] : [10, 100]).map(
      (factor): Alternative => [
        `timeouts ${factor} times as long`,
        { replicaTimeoutMs: factor * s.replicaTimeoutMs, requestTimeoutMs: factor * s.requestTimeoutMs },
        'clients can wait longer when a node has failed',
      ],
    ),
    suspicion: only(
      maySuspect,
      `suspect a node after ${span(suspectAfterMs)}`,
      { suspectAfterMs },
      'failures are detected later',
    ),
    peerToPeer: only(
      true,
      'any replica coordinates',
      { replication: 'peer-to-peer' },
      'no single node orders the writes',
    ),
    serviceRate: only(true, 'unlimited service rate', { serviceRate: null }, 'faster nodes cost more'),
    usualN: only(true, `N=${n}`, { n }, copies(n)),
    largerN: only(!hasSucceeded && s.n >= DEFAULTS.n, `N=${larger.n}`, larger, copies(larger.n)),
  };
}

export type AlternativeName = keyof ReturnType<typeof alternatives>;

export const alternativeChanges = (question: Question, name: AlternativeName): Ladder =>
  alternatives(question)[name].flatMap((each) => changeFor(question.run, each));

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
export function settingChanges(question: Question, isResurrected: boolean): readonly Ladder[] {
  const { run } = question;
  const [r = [], w = [], pr = [], pw = []] = OPTIONS.map((option) => quorumLadder(question, option));
  const strict = changeFor(run, [`${STRICT} (hinted handoff off)`, { hintedHandoff: false }, STRICT_PRICE]);
  const overlapping = overlapChanges(question);
  const options = [
    [run.settings.consistency === 'ap' ? strict : [], overlapping.strict].flat(),
    overlapping.majorities,
    r,
    w,
    pr,
    [...pw, ...overlapping.home],
    isResurrected ? [...r.slice(0, 1), ...overlapping.majorities, ...overlapping.home].flatMap(withConfirmedPurge) : [],
  ];
  const table = Object.values(alternatives(question)).map((ladder) => ladder.flatMap((each) => changeFor(run, each)));

  const changed = (Object.keys(run.settings) as (keyof Settings)[]).filter(
    (name) => !NOT_RESET.includes(name) && !isSame(run.settings[name], DEFAULTS[name]),
  );
  const resets = changed
    .flatMap((name) => {
      const value = DEFAULTS[name];
      const text =
        value === undefined || typeof value === 'object' ? `the default ${name}` : `${name}: ${value} (the default)`;
      return changeFor(run, [text, { [name]: value }, '']);
    })
    .filter(({ settings }) => ![strict, ...table].flat().some((other) => isSame(other.settings, settings)));

  return [...options, ...table, ...resets.map((change) => [change])].filter(({ length }) => length > 0);
}

/** A confirmed purge makes a delete last, but only overlapping quorums make every read see it. */
export function withConfirmedPurge({ name, price, settings, ...rest }: Change): Ladder {
  if (settings?.tombstoneReap !== 'grace-only') return [];

  const [purge, config, purgePrice] = PURGE;
  const texts = { name: `${purge}, with ${name}`, price: `${purgePrice}; ${price}` };
  return [{ ...rest, ...texts, settings: { ...settings, ...config } }];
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
  const isQuorum = config.hintedHandoff === false;
  return { name: needs.length > 0 ? `${name}, with ${joinWithAnd(needs)}` : name, price, settings, edit, isQuorum };
}

/** Changes the mode or N together with the quorums, which replace those of the requests. */
export function designChange({ run }: Question, config: Partial<Settings>, price: string): Ladder {
  const check = checkDesign(run, { config });
  if (!check.accepted || isSame(check.settings, run.settings)) return [];

  const { settings } = check;
  const options = (['r', 'w'] as const).filter((option) => option in config);
  const quorums = joinWithAnd(options.map((option) => `${option.toUpperCase()}=${settings[option]}`));
  const design = config.consistency ?? (config.n && `N=${config.n}`);
  const edit = editQuorums(() => Object.fromEntries(options.map((option) => [option, undefined])));
  return [{ name: design ? `${design} with ${quorums}` : quorums, price, settings, edit }];
}

const OPTIONS = ['r', 'w', 'pr', 'pw'] as const;
type Option = (typeof OPTIONS)[number];

const isPlain = (option: Option) => option === 'r' || option === 'w';

const sizeOf = (settings: Settings, level: QuorumLevel): number =>
  resolveQuorum(settings, 'get', { r: level }, settings.nodes[0]?.dc).needed;

/** The quorum of an unsuccessful request is lowered, and otherwise it is raised. */
function isBeyond({ run: { settings }, hasSucceeded }: Question, level: QuorumLevel, other: QuorumLevel): boolean {
  const difference = sizeOf(settings, level) - sizeOf(settings, other);
  const countsAnyDatacenter = level === 'quorum' && (other === 'each_quorum' || other === 'local_quorum');
  return hasSucceeded ? difference > 0 : difference < 0 || countsAnyDatacenter;
}

/** Requests that are already beyond a level keep theirs. Returns nothing if the levels are not allowed. */
function quorumChange(question: Question, levels: QuorumOptions, price: string, config = {}): readonly Change[] {
  const { run } = question;
  const given = Object.entries(levels) as [Option, QuorumLevel][];
  const clusterWide = given.filter(
    ([option, level]) =>
      isPlain(option) && typeof level === 'number' && isBeyond(question, level, run.settings[option]),
  );
  const check = checkDesign(run, { config: { ...config, ...Object.fromEntries(clusterWide) } });
  if (!check.accepted || !isAllowed(check.settings, levels) || given.length === 0) return [];

  const { settings } = check;
  const edit = editQuorums((own) =>
    Object.fromEntries(
      given.filter(([option, level]) =>
        isBeyond(question, level, own[option] ?? (isPlain(option) ? settings[option] : 0)),
      ),
    ),
  );
  const name = joinWithAnd(given.map(([option, level]) => `${option.toUpperCase()}=${level}`));
  return [{ name, price, settings, edit, isQuorum: true }];
}

/** Raises the quorums behind a wrong answer to these levels, or lowers that of an unsuccessful request. */
export function levelChange(question: Question, levels: QuorumOptions): Ladder {
  if (!isAllowed(question.run.settings, levels)) return [];

  const prices = (Object.entries(levels) as [Option, QuorumLevel][]).map((each) => quorumPrice(question, ...each));
  return quorumChange(question, levels, prices.join('; '));
}

function quorumLadder(question: Question, option: Option): Ladder {
  const { run, request, hasSucceeded } = question;
  const { settings } = run;
  const isForReads = option === 'r' || option === 'pr';
  const asked = run.commands
    .map(({ command }) => command)
    .find((each) => each.kind === 'Request' && each.request.request === request);
  const isRead = asked?.kind === 'Request' && asked.request.op === 'get';
  if (hasSucceeded ? !isPlain(option) && !hasFallbacks(settings) : isRead !== isForReads) return [];

  const own = asked && quorumOf(asked)?.[option];
  const current = own ?? (isPlain(option) ? (hasSucceeded && question[option]) || settings[option] : 0);
  // A PR above R would also raise R.
  const plainSize = isForReads ? (question.r ?? settings.r) : (question.w ?? settings.w);

  const levels: readonly QuorumLevel[] = settings.replicasPerDc
    ? [0, 1, 'local_quorum', 'quorum', 'each_quorum', 'all']
    : Array.from({ length: settings.n + 1 }, (_, i) => i);
  return (hasSucceeded ? levels : levels.toReversed())
    .filter((level) => isBeyond(question, level, current))
    .filter((level) => isPlain(option) || !hasSucceeded || sizeOf(settings, level) <= plainSize)
    .flatMap((level) => levelChange(question, { [option]: level }));
}

function quorumPrice({ run, hasSucceeded }: Question, option: Option, level: QuorumLevel): string {
  const { settings } = run;
  const size = sizeOf(settings, level);
  if (hasSucceeded) {
    const replicas = countText(
      size,
      `${level === 'local_quorum' ? 'local ' : ''}${isPlain(option) ? '' : 'home '}replica`,
    );
    const awaited = level === 'each_quorum' ? 'a majority in every datacenter' : replicas;
    return `${option.endsWith('r') ? 'reads' : 'writes'} wait for ${awaited}, and fail with fewer`;
  }
  if (!isPlain(option)) return 'fallbacks can fill more of the quorum';

  const other = weakestLevel(run, option === 'r' ? 'w' : 'r');
  const levels = [level, other];
  const overlaps =
    size + sizeOf(settings, other) > settings.n || (levels.includes('each_quorum') && levels.includes('local_quorum'));
  const where = levels.every((each) => each === 'local_quorum') ? ' in another datacenter' : '';
  if (option === 'r') return overlaps ? '' : `reads can miss a write with W=${other}${where}`;

  const place = level === 'local_quorum' ? 'in only one datacenter' : `on only ${countText(size, 'node')}`;
  return `an acknowledged write may be ${place}${overlaps ? '' : `, and reads with R=${other}${where} can miss it`}`;
}

/** The smallest quorum of the run's reads, or of its writes. */
function weakestLevel({ commands, settings }: Run, option: 'r' | 'w'): QuorumLevel {
  const usesIt = (command: Command) =>
    command.kind === 'Load' || (command.kind === 'Request' && (command.request.op === 'get') === (option === 'r'));
  const levels = commands.flatMap(({ command }) =>
    usesIt(command) ? (quorumOf(command)?.[option] ?? settings[option]) : [],
  );
  return [...new Set(levels)].sort((a, b) => sizeOf(settings, a) - sizeOf(settings, b))[0] ?? settings[option];
}

/** The textbook's remedies that need two settings: majorities of home replicas for both reads and writes. */
export function overlapChanges(question: Question): Readonly<Record<'majorities' | 'strict' | 'home', Ladder>> {
  const { settings } = question.run;
  const { r, w = settings.w } = question;
  if (!question.hasSucceeded || r === undefined) return { majorities: [], strict: [], home: [] };

  const majority = majorityOf(settings.n);
  const raised = { ...(r < majority && { r: majority }), ...(w < majority && { w: majority }) };
  const price = `requests wait for ${majority} home replicas, and fail with fewer`;
  const majorities =
    raised.r && raised.w
      ? quorumChange(question, raised, `requests wait for ${majority} replicas, and fail with fewer`)
      : levelChange(question, raised);
  if (!hasFallbacks(settings)) return { majorities, strict: [], home: [] };

  const strict = quorumChange(question, raised, price, { hintedHandoff: false });
  return {
    majorities,
    strict: strict.map((change) => ({ ...change, name: `${STRICT} with ${change.name}` })),
    home: quorumChange(question, { pr: majority, pw: majority }, price),
  };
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
