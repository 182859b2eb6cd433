// What a round of anti-entropy costs, beside a full copy of the range.

import { countOf } from '#base/text/count-of.ts';
import type { MerkleComparison } from '#simulator/lab/inspection/queries.ts';
import { comparisonHeadline } from '#simulator/trace/headlines/merkle-headline.ts';
import type { MerkleRoundView } from '#simulator/trace/views/views.ts';
import { bytesText, clockText } from '../../format/numbers';
import { hashCountText } from './merkle-text';

/** Shows what a round has exchanged. Its bytes are known once it has ended. */
export function RoundCost({ round }: { readonly round: MerkleRoundView }) {
  const { sentBytes, fullCopyBytes, keysDiffering, levels } = round;
  const compared = levels.reduce((sum, { nodes }) => sum + nodes.length, 0);
  const sent = `${hashCountText(Math.max(round.hashes, compared))}, ${countOf(keysDiffering, 'key')}`;
  if (sentBytes === 0) return <CostBars title="Exchanged so far" own={[0, sent]} full={[0, 'every key']} />;
  return (
    <CostBars
      title={`Cost of the round at ${clockText(round.startedAt)}`}
      own={[sentBytes, `${sent}: ${bytesText(sentBytes)}`]}
      full={[fullCopyBytes, bytesText(fullCopyBytes)]}
    />
  );
}

/** Shows what a round would cost if it started now. Lessons hide this, because they ask the student to work it out. */
export function PredictedCost({ comparison }: { readonly comparison: MerkleComparison | undefined }) {
  const found = comparison && comparisonHeadline(comparison, true);
  if (found?.kind !== 'differ' || found.search === undefined) return null;

  const sent = `${hashCountText(found.search.hashes)}, ${countOf(found.differing, 'key')}`;
  return (
    <div data-optional="">
      <CostBars title="A round now would exchange" own={[0, sent]} full={[0, countOf(found.keys, 'key')]} />
    </div>
  );
}

/** A bar always measures bytes, so that its scale never changes. It is empty while they are unknown. */
type Amount = readonly [bytes: number, text: string];

interface BarsProps {
  readonly title: string;
  readonly own: Amount;
  readonly full: Amount;
}

function CostBars({ title, own, full }: BarsProps) {
  const renderBar = (name: string, [bytes, text]: Amount, colour: string) => (
    <div>
      <p className="flex justify-between gap-2">
        <span className="shrink-0 text-ink-2">{name}</span>
        <b className="truncate" title={text}>
          {text}
        </b>
      </p>
      <div
        className={`h-[0.9em] min-w-1 rounded-sm forced-color-adjust-none ${bytes === 0 ? '' : colour}`}
        style={{ width: `${(100 * bytes) / Math.max(1, own[0], full[0])}%` }}
      />
    </div>
  );
  return (
    <section data-part="cost" aria-label="Cost" className="grid grid-cols-2 gap-x-6 gap-y-[0.2em]">
      <h3 className="col-span-2 whitespace-normal">
        <b>{title}.</b> {own[0] > full[0] && 'A tree pays off only with more data than this.'}
      </h3>
      {renderBar('Tree', own, 'bg-accent')}
      {renderBar('Full copy', full, 'bg-line-strong')}
    </section>
  );
}
