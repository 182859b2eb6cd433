// A benchmark series: one metric at several sizes n, each with an optional baseline.

export interface Point {
  readonly n: number;
  readonly value: number;
  /** The baseline: the same measurement for the bare platform or the best comparable package. */
  readonly limit?: number;
}

export interface Series {
  readonly name: string;
  readonly unit: string;
  /** What n counts, such as 'nodes'. */
  readonly per: string;
  readonly better: 'less' | 'more';
  readonly points: readonly Point[];
  readonly limitName?: string;
  /** The target value and the n at which it applies. */
  readonly goal?: { readonly n: number; readonly value: number };
}

/** Returns how many times worse the value is than the baseline; 1 means equal. */
export const ratioToBaseline = ({ better }: Series, { value, limit }: Point): number | undefined =>
  limit === undefined ? undefined : better === 'less' ? value / limit : limit / value;

export const isGoalReached = ({ better, goal }: Series, value: number): boolean | undefined =>
  goal === undefined ? undefined : better === 'less' ? value <= goal.value : value >= goal.value;

/** Returns the point at the goal's n, or else the point with the largest n. */
export const headlinePoint = ({ points, goal }: Series): Point | undefined =>
  points.find(({ n }) => n === goal?.n) ?? points.at(-1);

export const numberText = (value: number): string =>
  value.toLocaleString('en', { maximumFractionDigits: value < 10 ? 2 : value < 1000 ? 1 : 0 });

export function tableText(all: readonly Series[]): string {
  const rows = all.flatMap((series) => {
    const point = headlinePoint(series);
    if (point === undefined) return [];
    const { name, per, unit, goal, limitName } = series;
    const reached = isGoalReached(series, point.value);
    const ratio = ratioToBaseline(series, point);
    return [
      [
        `${name}, ${point.n.toLocaleString('en')} ${per}`,
        `${numberText(point.value)} ${unit}`,
        goal === undefined ? '' : `${numberText(goal.value)} ${reached ? 'reached' : 'missed'}`,
        point.limit === undefined ? '' : `${numberText(point.limit)} ${limitName}`,
        ratio === undefined ? '' : `${numberText(ratio)}×`,
      ],
    ];
  });
  const lines = [['what', 'measured', 'target', 'limit', 'gap'], ...rows];
  const widths = lines[0]?.map((_, column) => Math.max(...lines.map((line) => line[column]?.length ?? 0))) ?? [];
  return lines
    .map((line) =>
      line
        .map((cell, i) => cell.padEnd(widths[i] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}
