// Compares the cost of anti-entropy with the cost of copying the whole range.
import type { MerkleComparison } from '../../../lab/inspection/queries';
import { comparisonHeadline } from '../../../trace/headlines/merkle-headline';
import type { MerkleRoundView } from '../../../trace/views/views';
import { bytesText, clockText, countText } from '../../format/numbers';
import { hashCountText } from './merkle-text';

export const COST_HEIGHT = 104;

/** Shows what a round has exchanged. Its bytes are known once it has ended. */
export function RoundCost({ round }: { readonly round: MerkleRoundView }) {
  const { sentBytes, fullCopyBytes, keysDiffering, levels } = round;
  const compared = levels.reduce((sum, { nodes }) => sum + nodes.length, 0);
  const sent = `${hashCountText(Math.max(round.hashes, compared))}, ${countText(keysDiffering, 'key')}`;
  if (sentBytes === 0)
    return <CostBars title="Exchanged so far" own={[0, sent]} full={[0, countText(round.keysHere, 'key')]} />;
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

  const sent = `${hashCountText(found.search.hashes)}, ${countText(found.differing, 'key')}`;
  return (
    <div data-optional="">
      <CostBars title="A round now would exchange" own={[0, sent]} full={[0, countText(found.keys, 'key')]} />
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
    <section data-part="cost" aria-label="Cost" className="space-y-[0.3em]">
      <h3 className="font-semibold">{title}</h3>
      {renderBar('Tree', own, 'bg-accent')}
      {renderBar('Full copy', full, 'bg-line-strong')}
    </section>
  );
}
