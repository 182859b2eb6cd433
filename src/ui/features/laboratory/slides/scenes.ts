// Groups slides into named scenes, and chooses the slides that a deck has by default.
import type { Beat } from '../../../../trace/story/beat';
import type { Statement } from '../../../../trace/story/statements/statement';
import { clientText } from '../../../../trace/story/statements/wording';
import { involvesSiblings, isOutcome, isSetback } from '../../../../trace/story/step-kinds';
import type { CaptionedBeat } from '../../../state/story-store';
import { membershipActionOf, TOPIC_TITLES } from '../story/story-lines';
import type { Slide } from './slide-plan';

/** The slides of one action of the user, and of all that followed from it. */
export interface Scene {
  /** Such as `laptop gets price:tea: a stale read`. The title page and the summary have none. */
  readonly name: string | undefined;
  readonly slides: readonly Slide[];
}

const captionsIn = (slides: readonly Slide[]): readonly CaptionedBeat[] =>
  slides.flatMap((slide) => (slide.kind === 'caption' ? slide.beat : []));

const statementsOf = (beat: CaptionedBeat): readonly Statement[] =>
  (beat.parts ?? [beat]).map(({ statement }) => statement);

export function scenesOf(slides: readonly Slide[]): readonly Scene[] {
  const groups: { readonly action: string | undefined; readonly slides: Slide[] }[] = [];
  const captions = captionsIn(slides);

  for (const slide of slides) {
    const group = groups.at(-1);
    const action = slide.kind === 'caption' ? actionOf(slide.beat, captions) : undefined;
    if (slide.kind === 'ring') groups.push({ action: 'The hash ring', slides: [slide] });
    else if (slide.kind === 'title' || slide.kind === 'summary') groups.push({ action: undefined, slides: [slide] });
    else if (action !== undefined) groups.push({ action, slides: [slide] });
    else if (group?.action !== undefined && group.slides[0]?.kind !== 'ring') group.slides.push(slide);
    else groups.push({ action: TOPIC_TITLES[slide.beat.topic] ?? 'Earlier work', slides: [slide] });
  }

  return groups.map(({ action, slides: own }) => {
    // A fault can interrupt a request, whose outcome then comes in the fault's scene.
    const [first, ...rest] = captionsIn(own);
    const request = first?.kind === 'view-opened' ? undefined : first?.request;
    const results = request === undefined ? rest : captions.filter((each) => each.request === request);
    const outcome = outcomeOf(results.filter(({ kind }) => kind !== 'view-opened').flatMap(statementsOf));
    return { name: action && outcome ? `${action}: ${outcome}` : action, slides: own };
  });
}

/** Returns undefined unless the caption begins a scene. */
function actionOf(beat: CaptionedBeat, captions: readonly CaptionedBeat[]): string | undefined {
  const { kind, topic, request, key, text, nodes } = beat;
  const previous = captions[captions.indexOf(beat) - 1];
  if (kind === 'view-opened') return 'Another view';
  if (kind === 'gossip-sent') return previous?.topic === 'fault' ? undefined : `${nodes[0]} gossips`;
  if (kind === 'memtable-filling') return `Writes fill the memtable of ${nodes[0]}`;
  if (kind === 'load-started') return 'Traffic starts';
  if (topic === 'fault') return kind === 'disk-rebuilt' ? undefined : text.split(/[:,]|\.$/)[0];
  if (request === undefined) return membershipActionOf(beat)?.replace(/^./, (letter) => letter.toUpperCase());

  const own = captions.filter((each) => each.request === request);
  if (own[0] !== beat) return undefined;

  const statements = own.flatMap(statementsOf);
  const client = statements.find((statement) => 'client' in statement)?.client;
  const op = statements.find((statement) => 'op' in statement)?.op ?? 'get';
  return `${clientText(client)} ${op}s ${key}`;
}

/** A scene is named after the first of these that it has. */
const OUTCOMES: readonly (readonly [Statement['kind'], string])[] = [
  ['write-lost', 'a write is lost'],
  ['request-failed', 'the request fails'],
  ['request-unknown', 'the outcome is unknown'],
  ['read-stale', 'a stale read'],
  ['read-resurrected', 'a deleted value is back'],
  ['read-reveals-write', 'the uncertain write took effect'],
  ['read-siblings', 'it gets siblings'],
  ['read-merged', 'siblings are merged'],
  ['siblings-stored', 'siblings meet'],
  ['hint-stored', 'a fallback keeps a hint'],
  ['hint-sent', 'hints are delivered'],
  ['merkle-repaired', 'anti-entropy repairs it'],
  ['replica-repaired', 'a replica is repaired'],
  ['compaction-ended', 'a compaction'],
  ['memtable-flushed', 'a flush'],
  ['ring-changed', 'ranges change owner'],
  ['write-succeeded', 'it succeeds'],
  ['routine-write', 'it succeeds'],
  ['read-returned', 'it succeeds'],
  ['routine-read', 'it succeeds'],
  ['marked-down', 'the failure is detected'],
  ['seen-up', 'the others notice'],
  ['gossip-merged', 'heartbeats spread'],
];

function outcomeOf(statements: readonly Statement[]): string | undefined {
  const write = statements.find((statement) => statement.kind === 'write-replaces');
  const hasFailed = statements.some(({ kind }) => kind === 'request-failed' || kind === 'request-unknown');
  if (write !== undefined && !hasFailed && write.concurrent.length > 0) return 'a concurrent write';
  if (write !== undefined && !hasFailed && write.replaced.length > 1) return 'it replaces the siblings';
  return OUTCOMES.find(([kind]) => statements.some((statement) => statement.kind === kind))?.[1];
}

/** The picture of the next slide shows these, or they only prepare what the lecturer wanted to show. */
const MINOR_KINDS = [
  'view-opened',
  'seen-up',
  'suspicion-confirmed',
  'gossip-continues',
  'memtable-filling',
  'memtable-full',
  'merkle-roots-agree',
  'repairs-summarised',
  'disk-rebuilt',
  'timed-out',
  'node-added',
  'removal-proposed',
  'keys-sent',
  'key-copied',
  'node-left',
];
/** One example of each of these is enough for a lecture. */
const SHOWN_ONCE = [
  'gossip-sent',
  'gossip-merged',
  'node-suspected',
  'hint-stored',
  'hint-delivery-stored',
  'memtable-flushed',
  'key-handed-off',
];
/** A run with no more slides than this is shown whole. */
const MAX_WHOLE_DECK = 25;

/** Leaves out routine failure detection, filler keys, repeated ordinary requests and the middle levels of a descent. */
export function defaultSlides(slides: readonly Slide[]): readonly Slide[] {
  if (slides.length <= MAX_WHOLE_DECK) return slides;

  const captions = captionsIn(slides);
  const overwritten = captions.filter(({ kind, tone }) => kind === 'key-merged' && tone === 'waiting');
  const mergedExample = overwritten.find(({ key }) => key !== undefined) ?? overwritten[0];
  const seen = new Set<string>();
  const isNew = (subject: string) => !seen.has(subject) && Boolean(seen.add(subject));

  const isWorthShowing = (beat: CaptionedBeat, position: number): boolean => {
    const { kind, statement, topic, request } = beat;
    if (MINOR_KINDS.includes(kind) || topic === 'fault') return false;
    if (kind === 'key-merged') return beat === mergedExample;
    if (SHOWN_ONCE.includes(kind)) return isNew(kind);
    if (kind === 'marked-down') return captions.slice(position - 2, position).some(isSuspicion) && isNew(kind);
    if (statement.kind === 'merkle-level') return statement.level === 1 || statement.isLast;
    if (request === undefined || topic !== 'request') return true;

    const statements = statementsOf(beat);
    const own = captions.filter((each) => each.request === request && each.topic === 'request');
    const outcome = own.find(isOutcome);
    if (statements.some(involvesSiblings) || (beat.form === 'sent' && beat.parts?.some(isSetback) && isNew('setback')))
      return true;
    if (outcome?.statement.kind === 'request-unknown') return true;

    // The first put and the first get are shown in full. Later ones only where the outcome is remarkable.
    const isOrdinary = outcome?.tone === 'success' && !statementsOf(outcome).some(({ kind }) => kind === 'hint-stored');
    if (isOrdinary && isNew(`${outcome.kind}`)) seen.add(request);
    if (isOrdinary) return seen.has(request) || outcome.statement.kind === 'read-reveals-write';
    return beat.form !== 'sent' && isNew(beat.text);
  };

  const kept = new Set(captions.filter(isWorthShowing));
  return slides.filter((slide) => {
    if (slide.kind !== 'caption') return true;
    return slide.beat.topic === 'fault' ? hasConsequence(slide.beat, captions, kept) : kept.has(slide.beat);
  });
}

const isSuspicion = ({ kind }: Beat): boolean => kind === 'node-suspected';

/** A crash and its restart are left out if no slide comes between them. A restart is shown if a request then needs its node. */
function hasConsequence(fault: Beat, captions: readonly Beat[], kept: ReadonlySet<Beat>): boolean {
  if (MINOR_KINDS.includes(fault.kind)) return false;

  const position = captions.indexOf(fault);
  const sharesNode = (kind: string) => (other: Beat) =>
    other.kind === kind && other.nodes.some((node) => fault.nodes.includes(node));
  const next = captions.slice(position + 1).find((each) => kept.has(each) || sharesNode('node-restarted')(each));
  if (fault.kind === 'node-crashed') return next === undefined || kept.has(next);
  if (fault.kind !== 'node-restarted') return true;

  const previous = captions.slice(0, position).findLast((each) => kept.has(each) || sharesNode('node-crashed')(each));
  const isNeeded = next?.request !== undefined && next.nodes.some((node) => fault.nodes.includes(node));
  return isNeeded && (previous === undefined || kept.has(previous));
}
