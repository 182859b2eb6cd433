// Lays out the Versions view: two columns in a wide container, otherwise one scrolling column.

import { useState } from 'react';
import type { VersionNode } from '../../../trace/views/views';
import { useSize } from '../../browser/use-size';
import { Button } from '../../components/button';
import { GlossaryText } from '../../components/glossary-text';
import { ValueButton } from '../../components/value-button';
import { WholeValue } from '../../components/whole-value';
import { useViewSelector } from '../../context/lab-context';
import { versionColourIndex, versionColours } from '../../format/version-colours';
import { describeTombstone } from '../../selectors/tombstones';
import { useHiddenParts } from '../../session/use-screen';
import { useTheme } from '../common/use-theme';
import { CauseList, useLastClickedCauseList } from './cause-list';
import { explainPair, explainStaleRead } from './causes';
import { ClockComparison } from './clock-comparison';
import { DynamoExampleButton } from './dynamo-example';
import { KeyEvents } from './key-events';
import type { KeyModel } from './key-model';
import { PreferenceList } from './preference-list';
import { compareVersions, orderByCreation, type Pair, pickPairToCompare, pickVersionToCompare } from './relation';
import { ReplicaLanes } from './replica-lanes';
import type { FollowedKey } from './use-key-model';
import { VersionCard } from './version-card';
import { VersionGraph } from './version-graph';
import { scaledTextVariables } from './version-text';

/** The minimum width for a two-column layout, in px at the default text size. */
const TWO_COLUMNS = 760;
/** In a container larger than this, the text is enlarged in proportion. */
const ROOMY = { width: 880, height: 480 } as const;
const MAX_ZOOM = 1.25;
/** If the version graph is hidden, the replica lanes are laid out at this width and scaled to fill the container. */
const LANES_WIDTH = 640;

export function KeyVersionsLayout({ followed }: { readonly followed: FollowedKey }) {
  const { scale } = useTheme();
  const [container, size] = useSize<HTMLDivElement>();
  const width = (size?.width ?? 0) / scale;
  const height = (size?.height ?? 0) / scale;
  const hidden = useHiddenParts();
  const isWide = width >= TWO_COLUMNS || hidden.includes('details');
  const fitting = Math.min(MAX_ZOOM, width / ROOMY.width, height / ROOMY.height);
  const zoom = Math.max(1, hidden.includes('graph') ? width / LANES_WIDTH : fitting);
  return (
    <div ref={container} className={`relative grow ${width >= TWO_COLUMNS ? 'min-h-96' : isWide ? 'min-h-56' : ''}`}>
      {size !== undefined && (
        <div style={scaledTextVariables(scale * zoom)} className={isWide ? 'absolute inset-0 flex gap-6' : undefined}>
          <KeyVersionsPanels
            followed={followed}
            unit={scale * zoom}
            isWide={isWide}
            isSideways={isWide ? width > 1.7 * height : width > 540}
          />
        </div>
      )}
    </div>
  );
}

interface PartsProps {
  readonly followed: FollowedKey;

  /** The scale factor for all lengths: 1 at the default text size. */
  readonly unit: number;
  readonly isWide: boolean;
  readonly isSideways: boolean;
}

function KeyVersionsPanels({ followed: { model, wholeValueOf }, unit, isWide, isSideways }: PartsProps) {
  const hidden = useHiddenParts();
  const [column, size] = useSize<HTMLDivElement>();
  const width = (size?.width ?? 0) / unit;

  const [pickedIds, setPickedIds] = useState<readonly string[]>([]);
  const picked = pickedIds.flatMap((id) => model.key.versions.get(id) ?? []);
  const togglePicked = ({ id }: VersionNode) =>
    setPickedIds((ids) => (ids.includes(id) ? ids.filter((other) => other !== id) : [...ids.slice(-1), id]));

  const pair = pickedOrDefaultPair(picked, model);
  const relation = pair && compareVersions(pair, model);
  const stale =
    picked.length === 0 && model.staleRead !== undefined ? explainStaleRead(model.staleRead, model) : undefined;
  const visited = useLastClickedCauseList(model.name);
  const explanation = visited ?? stale ?? (pair && relation && explainPair(pair, relation, model));
  const isCauseFirst = (visited ?? stale) !== undefined;

  // In a narrow layout, omit the clock comparison if one version simply descends from the other.
  const isCompared = isWide || picked.length > 0 || relation?.kind !== 'descends';
  const compared = (isCompared && !hidden.includes('details') && pair) || picked;
  const hasGraph = !hidden.includes('graph');
  const graph = width > 0 && hasGraph && (
    <VersionGraph
      {...{ model, wholeValueOf, width, unit, isSideways, compared, picked }}
      fills={isWide}
      onPick={togglePicked}
    />
  );

  const lanes = width > 0 && <ReplicaLanes model={model} width={width} isAlone={!hasGraph} />;
  const comparison = isCompared && pair && relation && <ClockComparison pair={pair} relation={relation} />;
  const selected = picked.at(-1);
  const card = selected && <VersionCard version={selected} {...{ model, wholeValueOf }} />;
  const causes = explanation && <CauseList name={model.name} explanation={explanation} />;
  // In one column, put the comparison next to the graph if it compares siblings or the user asked for it.
  const isComparisonFirst = !isWide && (picked.length > 0 || model.summary.siblings.length > 1);
  const details = (
    <div
      data-part="details"
      className={`flex flex-col gap-3 ${isWide ? '-m-1 w-77 shrink-0 overflow-y-auto p-1 in-[.lesson-stage]:justify-center-safe' : ''}`}
    >
      {isWide && card}
      {isCauseFirst && causes}
      {!isComparisonFirst && comparison}
      {!isCauseFirst && causes}
      <SiblingList model={model} />
      <KeyEvents keyView={model.key} />
      <PreferenceList model={model} />
      <DynamoExampleButton />
    </div>
  );

  return (
    <>
      <div ref={column} className={`flex min-w-0 flex-1 flex-col ${isWide ? 'gap-2' : 'mb-3 gap-3'}`}>
        {graph}
        {!isWide && card}
        {isComparisonFirst && comparison}
        <div
          className={
            !hasGraph ? 'my-auto [&_li]:h-11 [&_li]:py-1' : isWide ? 'max-h-3/5 shrink-0 overflow-y-auto' : undefined
          }
        >
          {lanes}
        </div>
      </div>
      {details}
    </>
  );
}

function pickedOrDefaultPair([first, second]: readonly VersionNode[], model: KeyModel): Pair | undefined {
  if (first === undefined) return pickPairToCompare(model);
  const other = second ?? pickVersionToCompare(first, model);
  return other && orderByCreation(first, other);
}

const SHOWN_AT_FIRST = 5;
/** Longer values are shortened in the list. */
const MAX_LISTED_CHARACTERS = 34;
/** A value without siblings may take three lines. */
const MAX_SINGLE_CHARACTERS = 3 * MAX_LISTED_CHARACTERS;

/** Lists a key's current values. */
function SiblingList({ model }: { readonly model: KeyModel }) {
  const [isExpanded, setExpanded] = useState(false);
  const siblings = model.summary.siblings.toSorted((a, b) => (orderByCreation(a, b)[0] === a ? -1 : 1));
  if (siblings.length === 0) return null;

  const title = siblings.length > 1 ? 'Siblings' : 'Value';
  const maxWhole = siblings.length > 1 ? MAX_LISTED_CHARACTERS : MAX_SINGLE_CHARACTERS;
  return (
    <section aria-label={title} data-optional="">
      <h3 className="font-semibold">
        <GlossaryText text={title} />
      </h3>
      <ul className="mt-0.5 space-y-1 text-xs">
        {(isExpanded ? siblings : siblings.slice(-SHOWN_AT_FIRST)).map((version) => (
          <li key={version.id} className="flex items-baseline gap-2">
            <span
              className="shrink-0 font-semibold"
              style={{ color: versionColours(versionColourIndex(version.label)).ink }}
            >
              {version.label}
            </span>
            {version.value === undefined ? (
              <TombstoneText version={version} model={model} />
            ) : version.value.preview.length <= maxWhole ? (
              <WholeValue name={model.name} value={version.value} />
            ) : (
              <span className="min-w-0 font-mono">
                <ValueButton
                  name={model.name}
                  value={version.value}
                  others={siblings.map(({ value }) => value)}
                  characters={MAX_LISTED_CHARACTERS}
                />
              </span>
            )}
          </li>
        ))}
      </ul>
      {siblings.length > SHOWN_AT_FIRST && (
        <Button
          look="link"
          className="mt-1 text-xs"
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
        >
          {isExpanded ? 'Show fewer' : `Show all ${siblings.length}`}
        </Button>
      )}
    </section>
  );
}

function TombstoneText({ version, model }: { readonly version: VersionNode; readonly model: KeyModel }) {
  return (
    <span className="text-ink-2">{useViewSelector(({ at }) => describeTombstone(version, at, model.settings))}</span>
  );
}
