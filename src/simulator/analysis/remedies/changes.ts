// The changes of settings and quorums with which remedies are replayed, and their usual prices.

import { omitUndefined } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { isSloppy } from '#store/protocol/quorum-kind.ts';
import { checkQuorum, type QuorumLevel, type QuorumOptions, resolveQuorum } from '#store/protocol/quorum-levels.ts';
import { type Settings, settingsFrom } from '#store/protocol/settings.ts';
import type { Command } from '../../cluster/conductor/commands/command';
import type { Run } from '../../lab/runs/run-file';
import { designName } from '../../trace/text/shared-text';
import { countText, timeSpanText } from '../../trace/text/units';
import { type Design, hasOwnQuorums } from '../comparison/comparison';
import { changesFor, checkDesign, isSame } from '../comparison/designs';
import type { Variation } from './experimenter';
import type { Goal } from './goals';
import type { Question } from './question';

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
  /** Its nearest equivalent in Compare, if it changes settings or quorums. */
  readonly design?: Design | undefined;
  /** What its `action` must achieve. */
  readonly goal?: Goal;
}

/** Related changes, nearest first. They are tried until one helps. */
type Ladder = readonly Change[];

type Alternative = readonly [name: string, config: Partial<Settings>, price: string];

const DEFAULTS = settingsFrom({});
const BUILT_IN_MERGE = { mergeFunction: undefined, mergeCall: undefined, mergeImports: undefined };
const PURGE: Alternative = [
  'purges wait for confirmation',
  { tombstoneReap: 'confirmed' },
  'one unreachable node blocks purging',
];

export const majorityOf = (n: number): number => Math.floor(n / 2) + 1;

/** Each entry is a ladder. An alternative that the run already has is skipped. */
function alternatives({ run: { settings } }: Question) {
  const { hintLimit, clockLimit } = DEFAULTS;
  const always = (...alternative: Alternative) => [alternative];
  const raise = (limit: 'hintLimit' | 'tombstoneGraceMs' | 'clockLimit', name: string, price: string) =>
    settings[limit] < DEFAULTS[limit] ? always(name, { [limit]: DEFAULTS[limit] }, price) : [];
  const suspectAfterMs = 10 * settings.suspectAfterMs;

  return {
    dotted: always(
      'dotted version vectors',
      { versioning: 'dotted' },
      'each sibling stores the ID of its write (a dot)',
    ),
    clockLimit: raise('clockLimit', `a clock limit of ${clockLimit}`, 'clocks can take more space'),
    siblings: always('keep siblings', { conflicts: 'siblings' }, 'clients must merge siblings'),
    builtInMerge: always(
      'the built-in merge',
      BUILT_IN_MERGE,
      'numbers merge as counters, and conflicting edits stay siblings',
    ),
    hintLimit: raise('hintLimit', `a hint limit of ${hintLimit}`, 'more disk space'),
    grace: raise('tombstoneGraceMs', 'tombstones last 10 days', 'more disk space'),
    purge: [PURGE],
    cp: always(
      `${designName({ ...settings, consistency: 'cp' })} (cp)`,
      { consistency: 'cp', conflicts: 'siblings' },
      'writes take two round trips, and requests fail without a majority',
    ),
    timeouts: [10, 100].flatMap((factor) =>
      always(
        `timeouts ${factor} times as long`,
        { replicaTimeoutMs: factor * settings.replicaTimeoutMs, requestTimeoutMs: factor * settings.requestTimeoutMs },
        'clients can wait longer when a node has failed',
      ),
    ),
    suspicion: always(
      `suspect a node after ${timeSpanText(1000 * suspectAfterMs)}`,
      { suspectAfterMs },
      'failures are detected later',
    ),
    peerToPeer: always('any replica coordinates', { replication: 'peer-to-peer' }, 'no single node orders the writes'),
    serviceRate: always('unlimited service rate', { serviceRate: null }, 'faster nodes cost more'),
  };
}

export type AlternativeName = keyof ReturnType<typeof alternatives>;

export const alternativeChanges = (question: Question, name: AlternativeName): Ladder =>
  alternatives(question)[name].flatMap((each) => changeFor(question.run, each));

/** A confirmed purge makes a delete last, but only overlapping quorums make every read see it. */
export function withConfirmedPurge({ name, price, settings, design, ...rest }: Change): Ladder {
  if (settings?.tombstoneReap !== 'grace-only') return [];

  const [purge, config, purgePrice] = PURGE;
  const texts = { name: `${purge}, with ${name}`, price: `${purgePrice}; ${price}` };
  const both = design && { ...design, config: { ...design.config, ...config } };
  return [{ ...rest, ...texts, settings: { ...settings, ...config }, design: both }];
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
  const design = designFor(run, settings, needs.length > 0);
  return { name: needs.length > 0 ? `${name}, with ${joinWithAnd(needs)}` : name, price, settings, edit, design };
}

const designFor = (run: Run, settings: Settings, replacesQuorums: boolean): Design => ({
  config: changesFor(run, settings),
  ...(replacesQuorums && hasOwnQuorums(run) && { quorum: 'cluster' }),
});

/**
 * A design has no PR or PW, and gives a named level to both reads and writes. So it counts only home replicas by turning
 * hinted handoff off. It cannot lower a request's own PR or PW.
 */
function quorumDesign(run: Run, { r, w, pr, pw }: QuorumOptions): Design | undefined {
  if (pr === 0 || pw === 0) return undefined;

  const strict = (pr ?? pw) !== undefined && { hintedHandoff: false };
  const levels = omitUndefined({ r: r ?? pr, w: w ?? pw });
  const quorum = Object.values(levels).find((level) => typeof level === 'string');
  if (quorum !== undefined) return { config: { ...strict }, quorum };
  return { config: { ...strict, ...levels }, ...(hasOwnQuorums(run) && { quorum: 'cluster' }) };
}

/** Changes the mode or N together with the quorums, which replace those of the requests. */
export function designChange({ run }: Question, config: Partial<Settings>, price: string): Ladder {
  const check = checkDesign(run, { config });
  if (!check.accepted || isSame(check.settings, run.settings)) return [];

  const { settings } = check;
  const options = (['r', 'w'] as const).filter((option) => option in config);
  const quorums = joinWithAnd(options.map((option) => `${option.toUpperCase()}=${settings[option]}`));
  const mode = config.consistency ?? (config.n && `N=${config.n}`);
  const edit = editQuorums(() => Object.fromEntries(options.map((option) => [option, undefined])));
  const design = designFor(run, settings, true);
  return [{ name: mode ? `${mode} with ${quorums}` : quorums, price, settings, edit, design }];
}

type Option = 'r' | 'w' | 'pr' | 'pw';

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
function quorumChange(question: Question, levels: QuorumOptions, price: string): Ladder {
  const { run } = question;
  const given = Object.entries(levels) as [Option, QuorumLevel][];
  const clusterWide = given.filter(
    ([option, level]) =>
      isPlain(option) && typeof level === 'number' && isBeyond(question, level, run.settings[option]),
  );
  const check = checkDesign(run, { config: Object.fromEntries(clusterWide) });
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
  return [{ name, price, settings, edit, design: quorumDesign(run, levels) }];
}

/** Raises the quorums behind a wrong answer to these levels, or lowers that of an unsuccessful request. */
export function levelChange(question: Question, levels: QuorumOptions): Ladder {
  if (!isAllowed(question.run.settings, levels)) return [];

  const prices = (Object.entries(levels) as [Option, QuorumLevel][]).map((each) => quorumPrice(question, ...each));
  return quorumChange(question, levels, prices.join('; '));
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
export function overlapChanges(question: Question): Readonly<Record<'majorities' | 'home', Ladder>> {
  const { settings } = question.run;
  const { r, w = settings.w } = question;
  if (!question.hasSucceeded || r === undefined) return { majorities: [], home: [] };

  const majority = majorityOf(settings.n);
  const raised = { ...(r < majority && { r: majority }), ...(w < majority && { w: majority }) };
  const price = `requests wait for ${majority} home replicas, and fail with fewer`;
  const majorities =
    raised.r && raised.w
      ? quorumChange(question, raised, `requests wait for ${majority} replicas, and fail with fewer`)
      : levelChange(question, raised);
  const hasFallbacks =
    isSloppy(settings) && Math.max(settings.nodes.length, question.answer.rules.members) > settings.n;
  return { majorities, home: hasFallbacks ? quorumChange(question, { pr: majority, pw: majority }, price) : [] };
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
