// Turns the beats of a lesson step into its captions, as the lesson's author has selected and reworded them.
import { addTime, labTime, type NodeId } from '../../base/ids';
import type { TimedCaption } from '../../lab/playback/lesson-tempo';
import { wordCount } from '../../trace/story/statements/wording';
import { beatsOf } from '../../trace/story/story';
import type { FormulaScope } from '../formulas/scope';
import type { Render } from './narrate-task';

/**
 * By kind of beat, or `*` for all other kinds: the author's text, or whether to show the generated one. A text under a
 * kind of event captions each such event, for movements that the story only samples, such as gossip.
 */
export type CaptionRules = Readonly<Record<string, string | boolean>>;

/** A lesson explains these in its own words, when it has introduced contexts. */
const ON_REQUEST = ['write-replaces', 'outdated-stored'];

interface Focus {
  readonly key?: string | undefined;
  readonly node?: NodeId | undefined;
  readonly stage?: string | undefined;
  readonly hide?: readonly string[] | undefined;
}

export function narrateCaptions(
  rules: CaptionRules,
  show: Focus | undefined,
  scope: FormulaScope,
  render: Render,
): readonly TimedCaption[] {
  const { trace, from, to } = scope;
  if (to === from || show?.hide?.includes('caption')) return [];
  const captions: TimedCaption[] = [];
  const events = trace.events({ to });
  const beats = beatsOf(events, { key: show?.key, node: show?.node, view: show?.stage });
  const captionedEvents = events
    .filter(({ kind }) => typeof rules[kind] === 'string')
    .map((event) => ({ ...event, tone: 'neutral' as const, text: '' }));
  for (const beat of [...beats, ...captionedEvents].sort((a, b) => a.at - b.at)) {
    const rule = rules[beat.kind] ?? (ON_REQUEST.includes(beat.kind) ? false : (rules['*'] ?? true));
    if (beat.at <= from || rule === false) continue;
    const names = new Map(scope.names).set('beat', { kind: 'value', value: beat });
    const text = rule === true ? beat.text : render(rule, { ...scope, names });
    const previous = captions.at(-1);
    if (text === previous?.text) continue;
    // Beats of one instant get a microsecond each, so that the playhead alone determines the caption.
    const at = labTime(Math.min(to, Math.max(beat.at, addTime(previous?.at ?? from, 1))));
    captions.push({ at, kind: beat.kind, tone: beat.tone, text, seconds: Math.max(1.2, 0.4 + 0.2 * wordCount(text)) });
  }
  return captions;
}
