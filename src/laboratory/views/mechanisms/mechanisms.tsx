// The region beside or below the network: the open figures and the four rows.

import { MECHANISMS, type Mechanism } from '#base/view-names.ts';
import { fieldsOf } from '#simulator/trace/facts/value-fields.ts';
import type { KeyView } from '#simulator/trace/views/views.ts';
import { useSize } from '../../browser/use-size';
import { useViewSelector } from '../../context/lab-context';
import { useNarration } from '../../context/use-narration';
import { useFollowedFigure } from '../common/use-figure';
import { useSubject } from '../common/use-subject';
import { useTheme } from '../common/use-theme';
import { MechanismRows } from './mechanism-rows';
import { OpenFigure } from './open-figure';

/** A `column` has its rows below the figures, and a `strip` beside one. The others open a figure only on request. */
export type MechanismsShape = 'column' | 'strip' | 'bar' | 'rail';

/** The second figure of a tall column. Gossip explains the walk's fallbacks, and the trees find the versions that differ. */
const PARTNERS = { ring: 'gossip', gossip: 'ring', versions: 'merkle', merkle: 'versions' } as const;
/** At the default text size. */
const TWO_FIGURES_PX = { usual: 860, longHistory: 1260 };
/** The Versions figure needs more than half of a column for more versions than this. */
const MAX_SHORT_HISTORY = 3;
/** It also does for more than one version, if their cards list more fields than this. */
const MAX_SHORT_FIELDS = 2;

function isLongHistory(key: KeyView | undefined): boolean {
  if (key === undefined || key.versions.size < 2) return false;
  if (key.versions.size > MAX_SHORT_HISTORY) return true;
  return [...key.versions.values()].some(({ value }) => (fieldsOf(value)?.size ?? 0) > MAX_SHORT_FIELDS);
}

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
  const kept = useNarration((story) => story.keptFigure);
  const followed = useFollowedFigure() ?? 'ring';
  const { key = '' } = useSubject();
  const hasLongHistory = useViewSelector(({ view }) => isLongHistory(view.versions.get(key)));

  const isSmall = shape === 'bar' || shape === 'rail';
  const first = kept ?? followed;
  const wanted: (Mechanism | undefined)[] = [isSmall ? kept : first];
  const second = first === followed ? PARTNERS[first] : followed;
  const leastPx = TWO_FIGURES_PX[hasLongHistory && [first, second].includes('versions') ? 'longHistory' : 'usual'];
  if (shape === 'column' && (size?.height ?? 0) >= leastPx * scale) wanted.push(second);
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
