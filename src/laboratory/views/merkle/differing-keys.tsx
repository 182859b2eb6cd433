// A table of the keys in which two replicas differ.

import { countOf } from '#base/text/count-of.ts';
import type { MerkleComparison } from '#simulator/lab/inspection/queries.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { Button } from '../../components/button';
import { TableHead } from '../../components/table-head';
import { useViewSource } from '../../context/lab-context';
import { setKey } from '../../state/selected-key';
import { clockOf, describeKeyDifference, valuesText } from './merkle-text';

/** Shows nothing if the picture already has the only one. */
export function DifferingKeys({ comparison: { pair, listed, counts } }: { readonly comparison: MerkleComparison }) {
  const { view } = useViewSource().snapshot();
  const rows = listed.flatMap(({ bucket, keys }) =>
    keys.flatMap(({ key, versions }) => (versions === undefined ? [] : { bucket, key, versions })),
  );
  const unlisted = (counts?.differing.reduce((sum, count) => sum + count, 0) ?? 0) - rows.length;
  const names = rows.map(({ key }) => key);
  if (rows.length < 2) return null;

  return (
    <div data-part="details" data-optional="" className="mt-2 wrap-anywhere">
      <table aria-label="Differing keys" className="w-full text-left [&_:is(td,th)]:pr-3">
        <TableHead names={['Bucket', 'Key', 'Difference', ...pair]} />
        <tbody>
          {rows.map(({ bucket, key, versions }) => (
            <tr key={key}>
              <td>{bucket}</td>
              <td>
                <Button translate="no" look="link" title={key} onClick={() => setKey(key)}>
                  {shortKey(key, names).text}
                </Button>
              </td>
              <td>{describeKeyDifference(view, key, pair, versions)}</td>
              {pair.map((node, side) => (
                <td translate="no" key={node}>
                  {valuesText(view.versions.get(key), versions[side]?.siblings)}{' '}
                  <span className="text-ink-2">{clockOf(versions[side])}</span>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {unlisted > 0 && <p className="text-ink-2">and {countOf(unlisted, 'more differing key')}</p>}
    </div>
  );
}
