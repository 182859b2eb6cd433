// The Overview's row for Versions: the latest versions of the key as dots, and what the trace says about them.
import { useMemo, useRef } from 'react';
import { isLoss } from '#simulator/trace/facts/write-fate.ts';
import { featuredVersions, reportsLoss, versionsHeadline } from '#simulator/trace/headlines/versions-headline.ts';
import type { VersionNode } from '#simulator/trace/views/views.ts';
import { useLab, useQuietView } from '../../context/lab-context';
import { versionColourIndex, versionColours } from '../../format/version-colours';
import { useUiStore } from '../../state/ui-store';
import { RowContent } from '../common/row-content';
import { useSubject } from '../common/use-subject';
import { findingText } from './figure-text';
import { type KeyCache, type KeyModel, keyModelOf } from './key-model';
import { mayBeUntraced } from './versions-model';

const MAX_DOTS = 4;

export function VersionsRow() {
  const { config: settings } = useLab();
  const { view } = useQuietView();
  const name = useSubject().key;
  const selection = { request: useUiStore((ui) => ui.selectedRequest) };
  const cache = useRef<KeyCache>({}).current;

  const model = name === undefined ? undefined : keyModelOf({ view, settings, selection }, name, undefined, cache);
  const content = useMemo(() => model && model.key.versions.size > 0 && <KeyRow model={model} />, [model]);

  const isUntraced = name !== undefined && mayBeUntraced(view, name);
  if (content && !isUntraced) return content;

  const absence = view.versions.size === 0 ? 'Nothing is written yet' : 'This key is not written yet';
  return (
    <RowContent finding={isUntraced ? 'Not traced; open to read the nodes' : absence}>
      <circle cx="20" cy="20" r="7" fill="none" stroke="var(--line-strong)" strokeWidth="1.5" strokeDasharray="3 2.5" />
    </RowContent>
  );
}

function KeyRow({ model }: { readonly model: KeyModel }) {
  const headline = versionsHeadline(model);
  const featured = featuredVersions(headline, model).slice(-MAX_DOTS);
  const parentIds = new Set(featured.flatMap(({ parents }) => parents));
  const parents = [...parentIds].slice(-MAX_DOTS).flatMap((id) => model.key.versions.get(id) ?? []);

  const children = featured.filter((version) => !parents.includes(version));
  const upper = dotsOf(parents, 8);
  const lower = dotsOf(children, parents.length === 0 ? 20 : 32);
  const edges = lower.flatMap(({ version, x, y }) =>
    upper.filter((from) => version.parents.includes(from.version.id)).map((from) => `M${from.x} ${from.y}L${x} ${y}`),
  );

  return (
    <RowContent finding={findingText(headline, model)} isAlarming={reportsLoss(headline)}>
      <path d={edges.join('')} stroke="var(--line-strong)" strokeWidth="1.5" />
      {[...upper, ...lower].map(({ version: { id, label }, x, y, radius }) =>
        isLoss(model.fates.get(id)) ? (
          <path
            key={id}
            d={`M${x - 4} ${y - 4}l8 8m0 -8l-8 8`}
            stroke="var(--bad)"
            strokeWidth="2.5"
            strokeLinecap="round"
          />
        ) : (
          <circle key={id} cx={x} cy={y} r={radius} fill={versionColours(versionColourIndex(label)).ink} />
        ),
      )}
    </RowContent>
  );
}

function dotsOf(versions: readonly VersionNode[], y: number) {
  const radius = Math.min(6, 17 / versions.length);
  const xOf = (i: number) => (versions.length === 1 ? 20 : radius + (i * (40 - 2 * radius)) / (versions.length - 1));
  return versions.map((version, i) => ({ version, x: xOf(i), y, radius }));
}
