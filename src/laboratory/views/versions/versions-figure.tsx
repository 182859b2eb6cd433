// The Overview's figure for Versions: the current versions of the key, below those that they replaced.
import { truncateMiddle } from '#base/text/truncate.ts';
import { featuredVersions, versionsHeadline } from '#simulator/trace/headlines/versions-headline.ts';
import { versionLabel } from '#simulator/trace/text/version-label.ts';
import type { VersionNode } from '#simulator/trace/views/views.ts';
import { useViewSelector } from '../../context/lab-context';
import { clockText } from '../../format/numbers';
import { useHiddenParts } from '../../screen/use-screen';
import { hasMisleadingClockOrder } from '../../selectors/clock-order';
import { isLoaded } from '../../selectors/running-load';
import { FigureFrame, type FigureRoom } from '../common/figure-frame';
import { useSubject } from '../common/use-subject';
import { Arrow, inBox, Lines, Picture } from '../picture/picture';
import { FONT, fitLayout } from '../picture/picture-layout';
import { fieldLinesOf, fieldNamesOf } from './field-lines';
import { noteText } from './figure-text';
import { CARD, layOutCompact } from './graph-layout';
import { byNumber, type Comparison, compareVersions, decidingEntries, pickPairToCompare } from './relation';
import type { ShownKey } from './shown-key';
import { useKeyModel } from './use-key-model';
import { CompactVersionBox } from './version-box';
import {
  describeChangedFields,
  describeClock,
  describeVersion,
  isOrderedByTimestamp,
  originOf,
  shownClock,
} from './version-text';
import { mayBeUntraced } from './versions-model';

const MAX_KEY_CHARACTERS = 18;
const MAX_DESCRIBED = 6;
const INTRODUCTION = 'Each put makes a version. Two puts that have not seen each other make the history fork.';

export function VersionsFigure() {
  const name = useSubject().key;
  return name === undefined ? <EmptyFigure title="The versions of a key" /> : <KeyFigure key={name} name={name} />;
}

function KeyFigure({ name }: { readonly name: string }) {
  return <FollowedFigure name={name} followed={useKeyModel(name)} />;
}

interface FollowedFigureProps {
  readonly name: string;
  readonly followed: ShownKey;
  /** Leaves out the note, because the text beside the figure explains it. */
  readonly isExplained?: boolean;
}

export function FollowedFigure({ name, followed, isExplained = false }: FollowedFigureProps) {
  const isUntraced = useViewSelector(({ view }) => mayBeUntraced(view, name));
  const { model } = followed;
  const title = `The versions of ${truncateMiddle(name, MAX_KEY_CHARACTERS)}`;
  if (model.key.versions.size === 0) return <EmptyFigure title={title} caveat={followed.detail} />;

  const headline = versionsHeadline(model);
  const featured = featuredVersions(headline, model).filter((version) => followed.versions.includes(version));
  const versions = followed.hasAncestry ? followed.versions : featured;

  const pair = followed.hasComparison ? pickPairToCompare(model) : undefined;
  const comparison = pair && featured.length <= 2 ? { pair, relation: compareVersions(pair, model) } : undefined;
  const hasNote = !isExplained && followed.hasNote;
  const source = isUntraced ? ' The trace may lack some versions.' : '';
  const scene = { followed, versions, featured, comparison };

  return (
    <FigureFrame
      title={title}
      description={describeScene(scene)}
      note={hasNote && noteText(headline, model, comparison) + source}
    >
      {(room) => featured.length > 0 && <Graph scene={scene} room={room} />}
    </FigureFrame>
  );
}

interface Scene {
  readonly followed: ShownKey;
  readonly versions: readonly VersionNode[];
  readonly featured: readonly VersionNode[];
  readonly comparison: Comparison | undefined;
}

/** The latest featured versions and their parents, oldest first. */
function nearbyVersions({ followed, versions, featured }: Scene): readonly VersionNode[] {
  const nearby = new Set(featured.flatMap((version) => [version, ...followed.shownOf(version).parents]));
  return versions.filter((version) => nearby.has(version)).slice(-MAX_DESCRIBED);
}

/** Returns what orders a version among those `shown` with it: its timestamp, or else its clock. */
function orderOf(version: VersionNode, shown: readonly VersionNode[], { followed, comparison }: Scene) {
  const { model } = followed;
  const neither = { clock: undefined, timestamp: undefined };
  if (isOrderedByTimestamp(model.settings)) {
    if (followed.shownOf(version).writtenMs === undefined) return neither;

    const textOf = ({ writtenMs = 0 }: VersionNode, digits: 3 | 6) => clockText(Math.round(writtenMs * 1000), digits);
    const isClose = shown.some((other) => other !== version && textOf(other, 3) === textOf(version, 3));
    return { ...neither, timestamp: textOf(version, isClose ? 6 : 3) };
  }
  if (!followed.hasClocks) return neither;

  const clock = shownClock(version, model, model.settings.versioning !== 'plain' && hasMisleadingClockOrder(shown));
  const entries = [clock, ...shown].flatMap((each) => each.clock);
  const actors = [...new Set(entries.map(({ actor }) => actor))].sort(byNumber.compare);
  const isCompared = !clock.isShared && clock.dot === undefined;
  return { ...neither, clock: { ...clock, actors, ...(isCompared && decidingEntries(version, comparison)) } };
}

function describeScene(scene: Scene): string {
  const { followed, featured } = scene;
  const shown = nearbyVersions(scene);
  const sentences = shown.flatMap((version) => {
    const { clock, timestamp } = orderOf(version, shown, scene);
    const writer = version.client === undefined ? originOf(version) : `by ${version.client}`;
    const facts = followed.shownOf(version);
    return [
      describeVersion(version, followed.model.key, { ...facts, writer, tag: undefined }),
      describeChangedFields(facts.changedFields),
      clock && describeClock(clock, clock.actors),
      timestamp && `Timestamp ${timestamp}.`,
    ];
  });

  const more = featured.filter((version) => !shown.includes(version)).length;
  return [...sentences, more > 0 && `And ${more} more.`].filter(Boolean).join(' ') || 'No version is shown.';
}

function Graph({ scene, room }: { readonly scene: Scene; readonly room: FigureRoom }) {
  const { followed, versions, featured } = scene;
  const { model } = followed;
  const isBusy = useViewSelector(({ view }) => isLoaded(view));

  const hasClock = isOrderedByTimestamp(model.settings) ? followed.hasTimestamps : followed.hasClocks;
  const nearby = nearbyVersions(scene);
  const hasLongValue = nearby.some((version) => !versionLabel(model.key, version).isWhole);
  const request = {
    versions,
    featured,
    hasClock,
    fields: fieldNamesOf(nearby, followed).length || 2 * Number(hasLongValue),
  };
  // Large text gives way, but only if everything then fits.
  const scale = room.fontPx / FONT.small;
  const fitted = fitLayout(room, [scale, Math.min(1, scale), scale], (within) => layOutCompact(request, within));
  const { boxes, edges, shapeOf, fieldLines, more } = fitted.layout;
  const cards = fitted.layout.versions.flatMap((version) => {
    const box = boxes.get(version.id);
    return box ? { version, box, shape: shapeOf(version) } : [];
  });

  const detailed = cards.filter(({ shape }) => shape !== 'chip').map(({ version }) => version);
  const width = (cards[0]?.box.width ?? 0) - 2 * CARD.padding;
  const fields = fieldLinesOf(
    detailed,
    followed,
    { lines: fieldLines, width, fontSize: FONT.small },
    (version) => followed.shownOf(version).changedFields,
  );

  return (
    <div className="flex size-full">
      <Picture fitted={fitted} isStill={isBusy}>
        <Lines size={fitted.layout}>
          {edges.map(({ d, end }) => (
            <Arrow key={d} d={d} points={end} colour="var(--line-strong)" weight={0.75} />
          ))}
        </Lines>
        {cards.map((card) => (
          <CompactVersionBox
            key={card.version.id}
            {...card}
            {...orderOf(card.version, detailed, scene)}
            shown={followed}
            lines={fieldLines}
            fields={fields.get(card.version.id)}
          />
        ))}
        {more && (
          <p style={inBox(more.box)} className="flex items-center px-2.5 text-xs text-ink-2">
            and {more.count} more
          </p>
        )}
      </Picture>
    </div>
  );
}

const EMPTY_HEIGHT = 210;

/** The outline of a fork. `caveat` says why the key may still have versions. */
function EmptyFigure({ title, caveat }: { readonly title: string; readonly caveat?: string }) {
  const hasNote = useHiddenParts().length === 0;

  return (
    <FigureFrame title={title} description="No version is known yet." note={caveat || (hasNote && INTRODUCTION)}>
      {({ height }) => (
        <svg
          aria-hidden
          viewBox={`0 0 344 ${EMPTY_HEIGHT}`}
          fill="none"
          stroke="var(--line-strong)"
          className="size-full"
        >
          <path d="M150 82L108 128M194 82L236 128" strokeWidth="1.5" strokeLinecap="round" />
          <g strokeDasharray="5 5" strokeWidth="1.25">
            <rect x="107" y="10" width="130" height="66" rx="10" />
            <rect x="30" y="134" width="130" height="66" rx="10" />
            <rect x="184" y="134" width="130" height="66" rx="10" />
          </g>
          {height >= EMPTY_HEIGHT && (
            <text x="172" y="48" textAnchor="middle" fontSize="14" fill="var(--ink-2)" stroke="none">
              no version yet
            </text>
          )}
        </svg>
      )}
    </FigureFrame>
  );
}
