// Asks a problem about clocks one write at a time, beside a version graph that grows with each answer.
import { type FormEvent, type ReactNode, useState } from 'react';
import { joinWithAnd } from '#base/text/format-list.ts';
import { useSize } from '#laboratory/browser/use-size.ts';
import { ArrivalHeading } from '#laboratory/components/arrival-heading.tsx';
import { Button } from '#laboratory/components/button.tsx';
import { versionColourIndex, versionVariables } from '#laboratory/format/version-colours.ts';
import { countersText } from '#laboratory/views/common/clock-counters.tsx';
import { clamp } from '#laboratory/views/picture/geometry/ring-geometry.ts';
import { Arrow, inBox, Lines, Picture, units } from '#laboratory/views/picture/picture.tsx';
import { estimateWidth, FONT } from '#laboratory/views/picture/picture-layout.ts';
import { ClockCells } from '#laboratory/views/versions/clock-cells.tsx';
import { placeGraph } from '#laboratory/views/versions/graph-layout.ts';
import { frameOf, Name } from '#laboratory/views/versions/version-box.tsx';
import { layoutGraph } from '#laboratory/views/versions/version-layout.ts';
import { firstPartOfWrite, writeOfPart } from '../../lessons/write-steps';
import { counterIn, readAnswer, sorted, unbroken, type Values } from '../../problems/answers';
import { markAnswers } from '../../problems/marking';
import type { PosedWrite, Problem } from '../../problems/problem';
import { AnswerField } from '../problems/answer-field';
import { FeedbackSection, verdictOf } from '../problems/feedback-section';
import { MarkedAnswer } from '../problems/marked-answer';

interface WriteStepsProps {
  readonly problem: Problem;
  readonly writes: readonly PosedWrite[];
  /** The answers that have been checked, by part. */
  readonly typed: readonly string[];
  /** Whether the try has ended, with a mistake or with the last write. */
  readonly isChecked: boolean;
  readonly onAnswer: (typed: readonly string[], isChecked: boolean) => void;
  /** Follows the feedback. */
  readonly next: ReactNode;
}

/** REQUIRES: a parent that scrolls, and a new `key` for each write. */
export function WriteSteps({ problem, writes, typed, isChecked, onAnswer, next }: WriteStepsProps) {
  const [drafts, setDrafts] = useState<readonly string[]>([]);
  const [showsErrors, setShowsErrors] = useState(false);

  const marking = markAnswers(problem, typed);
  const index = writeOfPart(marking.mistake?.part ?? problem.parts.length - 1);
  const first = firstPartOfWrite(index);
  const parts = problem.parts.slice(first, firstPartOfWrite(index + 1));
  const readings = parts.map(({ format }, i) => readAnswer(format, drafts[i] ?? ''));
  const errors = readings.map((reading) => ('error' in reading ? reading.error : undefined));
  const [draftClock = []] = readings.map((reading) => ('values' in reading ? reading.values : []));

  const submit = (event: FormEvent): void => {
    event.preventDefault();
    setShowsErrors(true);
    if (errors.some((error) => error !== undefined)) return;

    const answers = [...typed.slice(0, first), ...drafts];
    const { mistake } = markAnswers(problem, answers);
    onAnswer(answers, mistake === undefined || mistake.part < answers.length);
  };

  const { name, via, read = [] } = writes[index] ?? {};
  const progress = index > 0 && !isChecked ? 'Correct so far. ' : '';
  const turn = `Your turn: put ${index + 1} of ${writes.length}`;
  return (
    <div className="flex min-h-full flex-col md:grid md:grid-cols-[24rem_minmax(0,1fr)] md:grid-rows-[auto_1fr] lg:grid-cols-[30rem_minmax(0,1fr)] low:grid low:grid-cols-[minmax(0,1fr)_minmax(0,min(23rem,50%))]! low:grid-rows-[auto_1fr]">
      <div className="px-5 py-2 md:py-4 low:py-1.5!">
        <p className="text-sm font-semibold text-accent">
          <span className="text-ok">{progress}</span>
          {turn}
        </p>
        {problem.wording && <p className="mb-1 whitespace-pre-line">{problem.wording}</p>}
        <ArrivalHeading
          label="Question"
          lead={`${progress}${turn}`}
          as="h1"
          isKnown={isChecked}
          className="mt-1 text-base leading-snug font-semibold md:text-xl low:text-sm!"
        >
          A client that has read {joinWithAnd(read) || 'nothing'} puts {name} through node {via}.
        </ArrivalHeading>
      </div>
      <div className="flex items-center border-line bg-stage p-2 max-md:border-y md:row-span-2 md:border-l lg:p-10 low:col-start-1 low:row-span-1! low:row-start-2 low:items-start low:border-0! low:p-1!">
        <WriteGraph
          writes={writes}
          answered={isChecked ? index + 1 : index}
          draft={isChecked ? undefined : draftClock}
        />
      </div>
      <div className="flex flex-1 flex-col gap-3 px-5 pb-4 max-md:pt-2 low:col-start-2 low:row-span-2 low:row-start-1 low:border-l low:border-line low:px-3 low:pt-1.5!">
        {isChecked ? (
          <FeedbackSection label="Feedback" verdict={verdictOf(marking)}>
            {parts.map((part, i) => {
              const { given = [], score } = marking.parts[first + i] ?? {};
              return (
                <MarkedAnswer key={part.label} part={part} given={given} isRight={score === 1}>
                  {marking.mistake?.part === first + i && (
                    <p className="mt-2 text-[0.9375rem]">{unbroken(marking.mistake.text)}</p>
                  )}
                </MarkedAnswer>
              );
            })}
            <div className="flex flex-wrap gap-2">{next}</div>
          </FeedbackSection>
        ) : (
          <form onSubmit={submit} className="space-y-2 md:space-y-3 low:*:mb-1.5!">
            {parts.map((part, i) => (
              <AnswerField
                key={part.label}
                part={part}
                text={drafts[i] ?? ''}
                error={showsErrors ? errors[i] : undefined}
                hasButtons
                onChange={(text) => setDrafts(parts.map((_, j) => (j === i ? text : (drafts[j] ?? ''))))}
                onFocus={() => setShowsErrors(false)}
              />
            ))}
            <Button look="primary" type="submit" className="min-h-9 px-5">
              Check
            </Button>
            <p className="leading-snug text-ink-2">
              Each D is a version. Take each counter’s largest value among the versions that the client read. Then {via}{' '}
              adds 1 to the highest value that its own counter has had. A put replaces only what its client read.
            </p>
          </form>
        )}
      </div>
    </div>
  );
}

interface WriteGraphProps {
  readonly writes: readonly PosedWrite[];
  /** The number of writes whose answers are shown. */
  readonly answered: number;
  /** The clock entered so far for the next write. Undefined if none is being asked. */
  readonly draft: Values | undefined;
}

/** In the picture's units. */
const BOX = { leastWidth: 120, frame: 14, cellFrame: 10, height: 86 };
const GAP = { width: 28, height: 10 };
const SCALE = { least: 12 / FONT.small, most: 1.9 };
const STATUSES = { new: 'losing', stored: 'current', sibling: 'sibling', replaced: 'superseded' } as const;

/** The writes answered so far and the one that is being asked, as the Versions view draws them. */
function WriteGraph({ writes, answered, draft }: WriteGraphProps) {
  const [frame, room] = useSize<HTMLElement>();
  const actors = sorted(writes.map(({ via }) => via));
  const columns = { actors, isPartial: false, fontSize: FONT.small, labelWidth: 0 };
  const shown = writes.slice(0, draft === undefined ? answered : answered + 1);
  const stored = writes[answered - 1]?.siblings ?? [];

  // All writes are laid out, so that no box moves when the next appears.
  const nodes = writes.map(({ name, read }) => ({ id: name, parents: read }));
  const cell = BOX.cellFrame + Math.max(...actors.map((actor) => estimateWidth(`${actor}:0`, FONT.small)));
  const size = { width: Math.max(BOX.leastWidth, BOX.frame + actors.length * cell), height: BOX.height };
  const layout = placeGraph(
    { ...layoutGraph(nodes, new Set()), nodes },
    { isSideways: true, sizeOf: () => size, gap: GAP },
  );
  const scale = clamp((room?.width ?? 0) / layout.width, SCALE.least, SCALE.most);

  const boxOf = ({ name, via, read, clock: answer }: PosedWrite) => {
    const held = stored.length > 1 ? 'sibling' : 'stored';
    const status = name === writes[answered]?.name ? 'new' : stored.includes(name) ? held : 'replaced';
    const entries = status === 'new' ? (draft ?? []) : answer;
    const clock = actors.map((actor) => ({ actor, counter: counterIn(entries, actor), timeMs: 0 }));
    const clockText = entries.length === 0 ? '' : ` Clock ${countersText({ nodes: actors, clock })}.`;
    const description = `${name} through ${via}, ${status}.${clockText} Its client had read ${joinWithAnd(read) || 'nothing'}.`;
    const place = inBox(layout.boxes.get(name) ?? { x: 0, y: 0, ...size });

    return (
      <li
        key={name}
        data-status={status}
        style={{ ...place, ...versionVariables(versionColourIndex(name)) }}
        className={`${frameOf(STATUSES[status])} text-center text-xs`}
      >
        <p role="img" aria-label={description} className="sr-only" />
        <div aria-hidden className="contents">
          <p>
            <Name label={name} /> <span>through</span> <span translate="no">{via}</span>{' '}
          </p>
          <div className="h-9 content-center" style={{ fontSize: units(FONT.large) }}>
            {entries.length === 0 ? (
              <span className="font-semibold text-accent">clock? </span>
            ) : (
              <ClockCells {...{ clock, columns }} deciding={status === 'new' ? [] : [via]} />
            )}
          </div>
          <p className={status === 'replaced' ? 'text-ink-2' : 'font-semibold'}>{status}</p>
        </div>
      </li>
    );
  };

  return (
    <figure ref={frame} className="mx-auto w-full overflow-x-auto low:max-w-104">
      <Picture fitted={{ layout, scale }}>
        <Lines size={layout}>
          {layout.edges
            .filter(({ child }) => shown.some(({ name }) => name === child))
            .map(({ d, end }) => (
              <Arrow key={d} d={d} points={end} colour="var(--ink-2)" weight={0.75} />
            ))}
        </Lines>
        <ol aria-label="Versions">{shown.map(boxOf)}</ol>
      </Picture>
      <figcaption
        aria-hidden
        className={`pt-1 text-center text-xs text-ink-2 md:pt-5 md:text-base low:hidden ${shown.length > 1 ? '' : 'invisible'}`}
      >
        Arrows come from the versions that a put’s client had read.
      </figcaption>
    </figure>
  );
}
