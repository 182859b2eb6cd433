// The region beside or below the network: the open figures and the four rows.
import { MECHANISMS, type Mechanism } from '../../../base/view-names';
import { useSize } from '../../browser/use-size';
import { useUiStore } from '../../state/ui-store';
import { useFollowedFigure } from '../common/use-figure';
import { useTheme } from '../common/use-theme';
import { MechanismRows } from './mechanism-rows';
import { OpenFigure } from './open-figure';

/** A `column` has its rows below the figures, and a `strip` beside one. The others open a figure only on request. */
export type MechanismsShape = 'column' | 'strip' | 'bar' | 'rail';

/** The second figure of a tall column. Gossip explains the walk's fallbacks, and the trees find the versions that differ. */
const PARTNERS = { ring: 'gossip', gossip: 'ring', versions: 'merkle', merkle: 'versions' } as const;
/** At the default text size. */
const TWO_FIGURES_PX = 860;

const CLASSES: Readonly<Record<MechanismsShape, { readonly region: string; readonly figures: string }>> = {
  column: { region: 'flex-col', figures: 'flex-1 divide-y' },
  strip: { region: '*:data-rows:w-[22.5rem]', figures: 'flex-1 border-t border-r' },
  bar: { region: 'flex-col', figures: 'absolute inset-x-0 top-0 bottom-10 z-10 pointer-coarse:bottom-11' },
  rail: { region: '', figures: 'absolute inset-y-0 right-11 left-0 z-10' },
};

/** Fills its parent. A figure that opens on request covers the nearest positioned ancestor. */
export function Mechanisms({ shape }: { readonly shape: MechanismsShape }) {
  const [region, size] = useSize<HTMLElement>();
  const { scale } = useTheme();
  const kept = useUiStore((ui) => ui.keptFigure);
  const followed = useFollowedFigure() ?? 'ring';

  const isSmall = shape === 'bar' || shape === 'rail';
  const first = kept ?? followed;
  const wanted: (Mechanism | undefined)[] = [isSmall ? kept : first];
  if (shape === 'column' && (size?.height ?? 0) >= TWO_FIGURES_PX * scale)
    wanted.push(first === followed ? PARTNERS[first] : followed);
  const open = MECHANISMS.filter((mechanism) => wanted.includes(mechanism));

  return (
    <section ref={region} aria-label="Mechanisms" className={`flex size-full ${CLASSES[shape].region}`}>
      {open.length > 0 && (
        <div
          data-figures=""
          className={`flex min-h-0 min-w-0 flex-col divide-line border-line bg-panel ${CLASSES[shape].figures}`}
        >
          {open.map((mechanism) => (
            <OpenFigure key={mechanism} mechanism={mechanism} />
          ))}
        </div>
      )}
      <MechanismRows open={open} look={isSmall ? shape : 'list'} />
    </section>
  );
}
