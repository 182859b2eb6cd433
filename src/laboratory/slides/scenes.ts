import { STAGE_NAMES, type Stage } from '#base/view-names.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import type { Statement } from '#simulator/trace/story/statements/statement.ts';
import { clientText } from '#simulator/trace/story/statements/wording.ts';
import { membershipActionOf, TOPIC_TITLES } from '../story/story-lines';
import type { Slide } from './slide-plan';

/** The slides of one action of the user, and of all that followed from it. */
export interface Scene {
  /** Such as `laptop gets price:tea: a stale read`. The title page and the summary have none. */
  readonly name: string | undefined;
  /** The name without the outcome. */
  readonly action: string | undefined;
  readonly slides: readonly Slide[];
  /** The slide that shows the outcome, or else the action. */
  readonly keySlide: Slide | undefined;
  /** Whether the outcome is more than a request's success or gossip at work. */
  readonly isRemarkable: boolean;
}

/** A slide's headline names the outcome of its scene only once that has been shown. */
export function headlineOf(slide: Slide, scenes: readonly Scene[]): string {
  const scene = scenes.find(({ slides }) => slides.includes(slide));
  const shown = scene?.slides.slice(0, scene.slides.indexOf(slide) + 1);
  return (shown?.some((each) => each === scene?.keySlide) ? scene?.name : scene?.action) ?? 'At the end of the run';
}

export const captionsIn = (slides: readonly Slide[]): readonly CaptionedBeat[] =>
  slides.flatMap((slide) => (slide.kind === 'caption' ? slide.beat : []));

export const statementsOf = (beat: CaptionedBeat): readonly Statement[] =>
  (beat.parts ?? [beat]).map(({ statement }) => statement);

export const isWrite = (beat: CaptionedBeat): boolean =>
  statementsOf(beat).some((statement) => 'op' in statement && statement.op !== 'get');

export const isSampleWriting = ({ statement }: CaptionedBeat): boolean =>
  statement.kind === 'summarised' && statement.what === 'samples';

export function scenesOf(slides: readonly Slide[], stageOf: (slide: Slide) => Stage): readonly Scene[] {
  const groups: { readonly action: string | undefined; readonly slides: Slide[] }[] = [];
  const captions = captionsIn(slides);

  for (const slide of slides) {
    const group = groups.at(-1);
    const action = slide.kind === 'caption' ? actionOf(slide.beat, captions, stageOf(slide)) : undefined;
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
    const isSearch = (each: CaptionedBeat) => each.kind === 'place-searched' && (each === first || rest.includes(each));
    const isResult = (each: CaptionedBeat) => (request === undefined ? rest.includes(each) : each.request === request);
    const results = captions.filter((each) => each.kind !== 'view-opened' && (isResult(each) || isSearch(each)));
    const outcome = outcomeOf(results.flatMap(statementsOf));
    if (action === undefined || outcome === undefined)
      return { name: action, action, slides: own, keySlide: own[0], isRemarkable: false };

    // A search ends where the key is found, and the graph of a merge says more than its caption.
    const told =
      outcome.statement.kind === 'place-searched'
        ? results.findLast(isSearch)
        : results.find((each) => statementsOf(each).includes(outcome.statement));
    const keySlide =
      own.find((slide) => slide.kind === 'versions' && slide.isMerge && slide.beat.request === request) ??
      slides.find((slide) => slide.kind === 'caption' && slide.beat === told);
    const isRemarkable = !ORDINARY_OUTCOMES.some(([kind]) => kind === outcome.statement.kind);
    const isOutage = first?.topic === 'fault' && first.tone === 'failure' && !own.some(isAboutWipe);
    const isCoincidence = isOutage && REPAIRS.includes(outcome.statement.kind);
    const name = isCoincidence ? `${action}; meanwhile, ${outcome.text}` : `${action}: ${outcome.text}`;
    return { name, action, slides: own, keySlide, isRemarkable };
  });
}

/** Returns undefined unless the caption begins a scene. */
function actionOf(beat: CaptionedBeat, captions: readonly CaptionedBeat[], stage: Stage): string | undefined {
  const { kind, topic, request, key, text, nodes } = beat;
  const previous = captions[captions.indexOf(beat) - 1];
  if (kind === 'view-opened') return `The ${STAGE_NAMES[stage]} view`;
  if (kind === 'gossip-sent') return previous?.topic === 'fault' ? undefined : `${nodes[0]} gossips`;
  if (kind === 'memtable-filling') return `Writes fill the memtable of ${nodes[0]}`;
  if (kind === 'place-searched')
    return previous?.kind === kind || previous?.kind === 'request-sent' ? undefined : `${nodes[0]} reads ${key}`;
  if (isSampleWriting(beat)) return 'Sample keys are written';
  if (kind === 'load-started') return 'Traffic starts';
  if (topic === 'traffic') return undefined;
  if (topic === 'fault') return kind === 'disk-rebuilt' ? undefined : text.split(/[:,]|\.$/)[0];
  if (request === undefined) return membershipActionOf(beat)?.replace(/^./, (letter) => letter.toUpperCase());

  const own = captions.filter((each) => each.request === request);
  if (own[0] !== beat) return undefined;

  const statements = own.flatMap(statementsOf);
  const client = statements.find((statement) => 'client' in statement)?.client;
  const op = statements.find((statement) => 'op' in statement)?.op ?? 'get';
  return `${clientText(client)} ${op}s ${key}`;
}

type Outcomes = readonly (readonly [Statement['kind'], string])[];

/** A scene is named after the first of these that it has, or else after an ordinary outcome. */
const OUTCOMES: Outcomes = [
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
  ['place-searched', 'the read path'],
  ['ring-changed', 'ranges change owner'],
];
const ORDINARY_OUTCOMES: Outcomes = [
  ['write-succeeded', 'it succeeds'],
  ['routine-write', 'it succeeds'],
  ['read-returned', 'it succeeds'],
  ['routine-read', 'it succeeds'],
  ['marked-down', 'the failure is detected'],
  ['gossip-merged', 'heartbeats spread'],
];

/** A wipe does call for a repair. */
const isAboutWipe = (slide: Slide): boolean => captionsIn([slide]).some(({ kind }) => kind === 'disk-wiped');

/** A crash or a cut does not cause these, although they can follow it. */
const REPAIRS: readonly Statement['kind'][] = ['hint-sent', 'merkle-repaired', 'replica-repaired'];

function outcomeOf(statements: readonly Statement[]): { text: string; statement: Statement } | undefined {
  const write = statements.find((statement) => statement.kind === 'write-replaces');
  const hasFailed = statements.some(({ kind }) => kind === 'request-failed' || kind === 'request-unknown');
  if (write !== undefined && !hasFailed && write.concurrent.length > 0)
    return { text: 'a concurrent write', statement: write };
  if (write !== undefined && !hasFailed && !write.areKept && write.replaced.length > 1)
    return { text: 'it replaces the siblings', statement: write };

  for (const [kind, text] of [...OUTCOMES, ...ORDINARY_OUTCOMES]) {
    const statement = statements.find((each) => each.kind === kind);
    if (statement !== undefined) return { text, statement };
  }
  return undefined;
}
