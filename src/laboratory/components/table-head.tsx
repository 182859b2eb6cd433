// A table's row of column headings.

interface TableHeadProps {
  readonly names: readonly string[];
  /** Applies to the row. Style the headings with the `*:` variant. */
  readonly className?: string;
  readonly isSticky?: boolean;
}

export const TableHead = ({ names, className, isSticky }: TableHeadProps) => (
  <thead className={isSticky ? 'sticky top-0 bg-panel' : undefined}>
    <tr className={className}>
      {names.map((name, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two columns can have the same heading
        <th key={i}>{name}</th>
      ))}
    </tr>
  </thead>
);
