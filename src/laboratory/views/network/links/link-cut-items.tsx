// The menu items that cut and heal a link between two nodes or two regions.
import { ClusterActionMenuItem } from '#laboratory/components/menu-item.tsx';

interface LinkCutItemsProps<End extends string> {
  readonly from: End;
  readonly to: End;
  /** Whether nothing passes in each direction. */
  readonly isCut: { readonly forth: boolean; readonly back: boolean };
  readonly canHeal: boolean;
  readonly cut: (from: End, to: End, oneWay?: boolean) => unknown;
  readonly heal: (from: End, to: End) => unknown;
}

export function LinkCutItems<End extends string>({ from, to, isCut, canHeal, cut, heal }: LinkCutItemsProps<End>) {
  const item = (label: string, act: () => unknown) => (
    <ClusterActionMenuItem onSelect={() => void act()}>{label}</ClusterActionMenuItem>
  );

  return (
    <>
      {canHeal && item('Heal', () => heal(from, to))}
      {!(isCut.forth && isCut.back) && item('Cut both ways', () => cut(from, to))}
      {!isCut.forth && item(`Cut only ${from} → ${to}`, () => cut(from, to, true))}
      {!isCut.back && item(`Cut only ${to} → ${from}`, () => cut(to, from, true))}
    </>
  );
}

/** The one-way latencies that a link's menu offers. */
export const LATENCIES_MS = [10, 40, 90, 140, 250];
