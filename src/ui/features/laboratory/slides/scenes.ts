import { STAGE_NAMES, type Stage } from '../../../../base/view-names';
import type { Statement } from '../../../../trace/story/statements/statement';
import { clientText } from '../../../../trace/story/statements/wording';
import type { CaptionedBeat } from '../../../state/story-store';
import { membershipActionOf, TOPIC_TITLES } from '../story/story-lines';
import type { Slide } from './slide-plan';

/** The slides of one action of the user, and of all that followed from it. */
export interface Scene {
  /** Such as `laptop gets price:tea: a stale read`. The title page and the summary have none. */
  readonly name: string | undefined;
  /** The name without the outcome. Slides print this, because most of them come before the outcome. */
  readonly action: string | undefined;
  readonly slides: readonly Slide[];
}

export const captionsIn = (slides: readonly Slide[]): readonly CaptionedBeat[] =>
  slides.flatMap((slide) => (slide.kind === 'caption' ? slide.beat : []));

export const statementsOf = (beat: CaptionedBeat): readonly Statement[] =>
  (beat.parts ?? [beat]).map(({ statement }) => statement);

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
    const results = request === undefined ? rest : captions.filter((each) => each.request === request);
    const outcome = outcomeOf(results.filter(({ kind }) => kind !== 'view-opened').flatMap(statementsOf));
    return { name: action && outcome ? `${action}: ${outcome}` : action, action, slides: own };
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
