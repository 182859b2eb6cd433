// Lists the slides of a run: a title page, the ring, a slide for each caption, the version graphs, and the summary.

import { addTime, type LabTime } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { versionId } from '#simulator/trace/events/causality.ts';
import { runSummaryText, summariseRun } from '#simulator/trace/headlines/run-summary.ts';
import type { TraceLog } from '#simulator/trace/log/trace-log.ts';
import { type CaptionedBeat, captionText } from '#simulator/trace/story/captioned-beat.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { countText } from '#simulator/trace/text/units.ts';
import { versionLabel } from '#simulator/trace/text/version-label.ts';
import type { KeyView } from '#simulator/trace/views/views.ts';

/** A picture shows the moment of `beat`, and only its messages. */
export type Slide = { readonly text: string } & (
  | { readonly kind: 'title' }
  | { readonly kind: 'ring' | 'caption' | 'summary'; readonly beat: CaptionedBeat }
  | { readonly kind: 'versions'; readonly beat: CaptionedBeat; readonly key: string; readonly isMerge?: boolean }
);

/** `now` is the end of the run. */
export function planSlides(name: string, beats: readonly CaptionedBeat[], trace: TraceLog, now: LabTime): Slide[] {
  const last = beats.at(-1);
  if (last === undefined) return [];

  const graphs = versionSlides(beats, trace);
  const end = { ...last, at: now, index: trace.length, messages: [], subject: undefined };
  return [
    { kind: 'title', text: name },
    ...ringSlide(beats, trace),
    ...beats.flatMap((beat, position): Slide[] => [
      { kind: 'caption', text: captionText(beat), beat: { ...beat, messages: messagesOf(beat) } },
      ...graphs
        .filter((graph) => graph.beat === beat)
        .map((graph) => (graph.isMerge ? whenReplicated(graph, beats[position + 1], trace) : graph)),
    ]),
    { kind: 'summary', text: runSummaryText(summariseRun(trace)), beat: end },
  ];
}

/** Shows where the run's first key belongs, before anything has happened to it. */
function ringSlide(beats: readonly CaptionedBeat[], trace: TraceLog): Slide[] {
  const { settings } = trace.latest().cluster;
  const first = beats.find(({ key }) => key !== undefined);
  const start = beats[0]?.parts?.[0] ?? beats[0];
  if (settings === undefined || first?.key === undefined || start === undefined) return [];

  const where =
    settings.placement === 'modulo'
      ? 'Its hash decides which'
      : 'Walking clockwise from its hash on the ring finds the';
  const text = `Where does ${shortKey(first.key, []).text} belong? ${where} ${countText(settings.n, 'node')} ${settings.placement === 'modulo' ? '' : 'that '}will store it.`;

  const [index = start.index] = start.events;
  const at = start.at > trace.beginsAt ? addTime(start.at, -1) : start.at;
  const beat = { ...first, id: Number.MIN_SAFE_INTEGER, kind: 'view-opened' as const, text, at, index };
  return [{ kind: 'ring', text, beat: { ...beat, request: undefined, nodes: [], messages: [], subject: undefined } }];
}

/** A hint's delivery is told when the hint is stored. Its still shows the hint, and not the acknowledgement. */
const messagesOf = ({ form, parts, messages }: CaptionedBeat): CaptionedBeat['messages'] =>
  (form === 'hint-delivered' && parts?.[0]?.messages) || messages;

type VersionSlide = Extract<Slide, { kind: 'versions' }>;

/**
 * Draws each set of siblings once: after the first get that returns it or, if none does, when a replica first holds
 * it. Also draws each write that replaces several siblings, once it has succeeded.
 */
function versionSlides(beats: readonly CaptionedBeat[], trace: TraceLog): readonly VersionSlide[] {
  const { settings } = trace.latest().cluster;
  if (settings?.consistency === 'cp' || settings?.conflicts === 'last-write-wins') return [];

  const stored = new Map<string, VersionSlide>();
  const returned = new Map<string, VersionSlide>();
  for (const beat of beats) {
    if (beat.key === undefined || beat.topic === 'traffic') continue;

    const view = trace.copyAtIndex(beat.index);
    const key = view.versions.get(beat.key);
    if (key === undefined) continue;

    const add = (slides: Map<string, VersionSlide>, ids: readonly string[], text: string) => {
      const subject = `${ids.toSorted()} ${key.key}`;
      if (!slides.has(subject))
        slides.set(subject, { kind: 'versions', text, beat, key: key.key, isMerge: ids.length === 1 });
    };
    for (const { holds } of key.holders.values()) if (holds.length > 1) add(stored, holds, siblingsText(key, holds));

    const request = beat.request && view.requests.recent.get(beat.request);
    if (request?.outcome !== 'ok') continue;

    const ids = request.siblings?.map(({ dot }) => versionId(dot)) ?? [];
    if (request.op === 'get' && ids.length > 1) add(returned, ids, siblingsText(key, ids));

    const { id, parents = [] } = (request.minted && key.versions.get(versionId(request.minted))) ?? {};
    if (id === undefined || parents.length < 2) continue;

    // A shortened deck keeps only this slide of a merge, so it also says what the merge drops.
    const dropped = beats.find((each) => each.request === beat.request && each.kind === 'changes-dropped');
    add(returned, [id], [mergeText(key, id, parents), dropped?.text].filter(Boolean).join(' '));
  }

  // One graph is enough for a caption, and the last one is about its request.
  const slides = [...new Map([...stored, ...returned]).values()];
  return [...new Map(slides.map((slide) => [slide.beat, slide])).values()];
}

/** A merge succeeds before its last replica has it. Its picture waits for that, but not beyond the next caption. */
function whenReplicated(merge: VersionSlide, next: CaptionedBeat | undefined, trace: TraceLog): VersionSlide {
  const { beat } = merge;
  const closed = trace
    .events({ kind: 'RequestClosed', from: beat.at, to: next?.at ?? trace.lastAt })
    .find((event) => 'request' in event && event.request === beat.request);
  if (closed === undefined) return merge;

  return { ...merge, beat: { ...beat, at: closed.at, index: trace.indexAfter(closed.at), messages: [] } };
}

const MAX_NAMED_VERSIONS = 3;

function versionsText(key: KeyView, ids: readonly string[]): string {
  if (ids.length > MAX_NAMED_VERSIONS) return `${ids.length} versions`;

  const named = [...key.versions.values()].filter(({ id }) => ids.includes(id));
  const texts = named.map((version) =>
    version.value === undefined
      ? `${version.label} (${version.name})`
      : `${version.label} “${versionLabel(key, version).text}”`,
  );
  return joinWithAnd(texts);
}

function siblingsText(key: KeyView, ids: readonly string[]): string {
  const isFalse = [...key.holders.values()].some(({ falseSiblings }) => falseSiblings.some((id) => ids.includes(id)));
  const reason = ids.length === 2 ? 'neither write had seen the other' : 'none of the writes had seen another';
  return `${versionsText(key, ids)} are siblings: ${isFalse ? 'a truncated clock hides their order' : reason}.`;
}

const mergeText = (key: KeyView, id: string, parents: readonly string[]): string =>
  `${versionsText(key, [id])} descends from ${versionsText(key, parents)}, so it replaces them.`;
