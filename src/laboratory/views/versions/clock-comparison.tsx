// Compares the clocks of two versions entry by entry and names their relation.
import type { VersionNode } from '#simulator/trace/views/views.ts';
import { clockText } from '../../format/numbers';
import { versionColourIndex, versionColours } from '../../format/version-colours';
import { useUiStore } from '../../state/ui-store';
import type { Pair, Relation } from './relation';

interface ClockComparisonProps {
  readonly pair: Pair;
  readonly relation: Relation;
}

const MAX_ROWS = 10;

export function ClockComparison({ pair: [a, b], relation }: ClockComparisonProps) {
  const differing = relation.rows.filter(({ left, right }) => left !== right);
  const rows = relation.rows.length > MAX_ROWS ? differing.slice(0, MAX_ROWS) : relation.rows;
  const omitted = relation.rows.length - rows.length;
  const [timeA, timeB] = [a, b].map(({ writtenMs = 0 }) => Math.round(writtenMs * 1000)) as [number, number];
  const decimals = Math.floor(timeA / 1000) === Math.floor(timeB / 1000) ? 6 : 3;
  const byDots = relation.kind === 'dots';
  const byTime = relation.kind === 'timestamps';

  // A deciding row marks its higher side, or both if it has no sign.
  const row = (name: string, left: string, sign: string, right: string, decides: boolean) => (
    <tr key={name}>
      <th scope="row" className="text-left font-sans font-normal wrap-anywhere">
        {name}
      </th>
      <ClockEntry text={left} isAhead={decides && (sign === '>' || sign === '')} />
      <td className="text-ink-2">{sign}</td>
      <ClockEntry text={right} isAhead={decides && (sign === '<' || sign === '')} />
    </tr>
  );

  return (
    <section
      aria-label="Clock comparison"
      data-part="clock comparison"
      className="rounded-lg border border-line bg-panel px-3 py-2"
    >
      <h3 className="text-sm font-semibold">{relation.title}</h3>
      <table translate="no" className="my-1 w-full text-center font-mono text-xs">
        <thead>
          <tr>
            <th scope="col" className="text-left font-sans font-normal text-ink-2">
              {byDots ? 'context' : 'vector clock'}
            </th>
            <th scope="col">
              <VersionLink version={a} />
            </th>
            <td />
            <th scope="col">
              <VersionLink version={b} />
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ actor, left, right }) =>
            row(actor, `${left}`, byDots ? '' : comparisonSign(left, right), `${right}`, !byTime && !byDots),
          )}
          {byDots && row('+ dot', a.id, '', b.id, true)}
          {byTime &&
            row('time', clockText(timeA, decimals), comparisonSign(timeA, timeB), clockText(timeB, decimals), true)}
        </tbody>
      </table>
      <p className="text-xs text-ink-2 wrap-anywhere">
        {relation.explanation}
        {omitted > 0 && ` ${omitted} more entries are not shown.`}
        {(a.request === undefined || b.request === undefined) &&
          ' The trace lacks one of these writes, so its clock is estimated and may be too high.'}
      </p>
    </section>
  );
}

export const comparisonSign = (left: number, right: number): string =>
  left === right ? '=' : left < right ? '<' : '>';

function ClockEntry({ text, isAhead }: { readonly text: string; readonly isAhead: boolean }) {
  return (
    <td className="py-px">
      <span className={`inline-block min-w-9 rounded-md px-1 py-px ${isAhead ? 'bg-accent-soft font-bold' : ''}`}>
        {text}
      </span>
    </td>
  );
}

export function VersionLink({ version: { label, request, mintedAt } }: { readonly version: VersionNode }) {
  const goToVersion = () => {
    const { select, goTo } = useUiStore.getState();
    if (request !== undefined) select({ selectedRequest: request });
    goTo({ at: mintedAt });
  };
  return (
    <button
      type="button"
      title={`Go to the moment that ${label} was written`}
      className="group p-0.5"
      onClick={goToVersion}
    >
      <span
        className="rounded-sm px-1 font-sans font-semibold text-bg forced-color-adjust-none group-hover:underline"
        style={{ background: versionColours(versionColourIndex(label)).ink }}
      >
        {label}
      </span>
    </button>
  );
}
