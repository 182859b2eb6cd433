// Shows how many keys the latest membership change moved, and to which nodes.
import { sum } from 'd3';
import { useLab, useView } from '../../../context/lab-context';
import { countText } from '../../../format/numbers';

export function MovedKeys() {
  const { transfers, ring } = useView().view;
  const isReplicated = useLab().config.n > 1; // with N > 1, a key counts once for each replica sent
  const all = [...transfers.values()];
  const total = sum(all, ({ keys }) => keys);
  const change = ring.change ?? ring.changes.at(-1);
  const joiner = change === undefined || change.kind === 'remove' ? undefined : change.member.id;
  const gainers = new Set(all.flatMap(({ gainer, keys }) => (keys > 0 ? gainer : [])));
  const toJoiner = sum(all, ({ gainer, keys }) => (gainer === joiner ? keys : 0));
  const where =
    gainers.size === 1
      ? `all to ${[...gainers].join()}`
      : joiner === undefined
        ? `to ${gainers.size} nodes`
        : `${toJoiner} to ${joiner}, ${total - toJoiner} between the other nodes`;
  return (
    <p
      className={`shrink-0 px-3.5 pt-1 text-center sm:pt-3 sm:text-lg low:pt-1 low:text-sm ${total === 0 ? 'invisible' : ''}`}
    >
      <strong className="font-semibold sm:block sm:text-2xl low:inline low:text-sm">
        {isReplicated ? `${total} ${total === 1 ? 'copy' : 'copies'} sent` : `${countText(total, 'key')} moved`}
      </strong>
      <span className="sm:hidden low:inline">:</span> {where}
    </p>
  );
}
