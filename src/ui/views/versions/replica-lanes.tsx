// One lane per replica and hint: which versions it held over time and how they arrived, with cut links and reads.

import type { CSSProperties } from 'react';
import { labTime } from '../../../base/ids';
import type { HintView } from '../../../trace/views/views';
import { Button } from '../../components/button';
import { NodeName } from '../../components/node-name';
import { clockText } from '../../format/numbers';
import { VERSION_LOOK, versionColourIndex, versionVariables } from '../../format/version-colours';
import { versionLabelsText } from '../../selectors/key-summary';
import { useUiStore } from '../../state/ui-store';
import type { KeyModel } from './key-model';
import { type Lane, type LaneLayout, layoutLanes, readMarkerText, type Segment, type Span } from './lane-layout';

/** Below this width, in px, the lane labels omit the node's role, such as "home". */
const ROOMY = 480;
const STATUS_WIDTH = 66;

interface ReplicaLanesProps {
  readonly model: KeyModel;
  readonly width: number;
  /** True if the version graph is hidden. A narrow diagram then omits columns in which no stored version changed. */
  readonly isAlone: boolean;
}

export function ReplicaLanes({ model, width, isAlone }: ReplicaLanesProps) {
  const { select, goTo } = useUiStore.getState();
  const isRoomy = width >= ROOMY;
  const longest = Math.max(...model.home.map((node) => node.length));
  const nameWidth = Math.min(12, Math.max(3, longest)) * 7.25 + (isRoomy ? 58 : 6);
  const kept = model.steps.filter((step, i, all) => isRoomy || !isAlone || step.lanes !== all[i - 1]?.lanes);
  const layout = layoutLanes({ ...model, steps: kept }, width - nameWidth - STATUS_WIDTH);
  const { steps, lanes, cuts, edges } = layout;

  const left = `${(100 * nameWidth) / width}%`;
  const right = `${(100 * STATUS_WIDTH) / width}%`;
  const margins = { marginLeft: left, marginRight: right };
  const columnStyle = (i: number) => spanStyle(edges, { from: i, to: i + 1 });
  const began = steps[0]?.at ?? 0;

  return (
    <section aria-label="Versions by node" data-part="lanes" className="text-xs">
      <div className="flex items-baseline gap-3 pb-1">
        <h3 className="text-[length:calc(var(--text-xs)*13/12)] font-semibold">What each replica held</h3>
        {layout.hasEarlier && (
          <Button
            look="link"
            data-optional=""
            data-controls=""
            title="Move the playhead to the previous step"
            onClick={() => goTo({ at: labTime(began - 1) })}
          >
            earlier
          </Button>
        )}
      </div>
      <div className="relative">
        <div className="absolute inset-y-0" style={{ left, right }}>
          {cuts.map((cut) => (
            <p
              key={cut.from}
              title={cut.label}
              style={spanStyle(edges, cut)}
              className="absolute inset-y-0 truncate rounded-md bg-bad/8 px-1.5 pt-0.5 text-bad"
            >
              {cut.label}
            </p>
          ))}
        </div>
        {cuts.length > 0 && <div className="h-5" />}
        {steps.some(({ read }) => read !== undefined) && (
          <div className="relative h-6 pointer-coarse:h-11" style={margins}>
            {steps.map(
              ({ read }, i) =>
                read && (
                  <button
                    key={read.request.request}
                    type="button"
                    data-read={read.missed === undefined ? 'fresh' : 'stale'}
                    data-part={read.missed === undefined ? 'read' : 'read stale'}
                    title={`${read.request.client ?? 'A client'} read from ${read.responders.join(' ')}`}
                    style={columnStyle(i)}
                    className="absolute inset-y-0 flex items-center justify-end"
                    onClick={() => select({ selectedRequest: read.request.request })}
                  >
                    <span
                      className={`truncate rounded-full px-1.5 py-px font-medium text-accent-ink ${read.missed === undefined ? 'bg-accent' : 'bg-warn'}`}
                    >
                      {readMarkerText(model, read)}
                    </span>
                  </button>
                ),
            )}
          </div>
        )}
        <ul className="relative pb-0.5">
          {lanes.map((lane) => (
            <LaneRow key={lane.id} {...{ lane, layout, model, isRoomy, left, right }} />
          ))}
        </ul>
      </div>
      <div className="relative h-5 pointer-coarse:h-11" style={margins}>
        {steps.map(({ at, index }, i) => (
          <button
            key={index}
            type="button"
            title="Go to this moment"
            style={columnStyle(i)}
            className="absolute inset-y-0 truncate border-l border-line-strong pl-1 text-left text-ink-2 tabular-nums hover:text-accent"
            onClick={() => goTo({ at })}
          >
            {clockText(at)}
          </button>
        ))}
      </div>
    </section>
  );
}

const spanStyle = (edges: readonly number[], { from, to }: Span): CSSProperties => ({
  left: `${100 * (edges[from] ?? 0)}%`,
  width: `calc(${100 * ((edges[to] ?? 1) - (edges[from] ?? 0))}% - 2px)`,
});

interface LaneRowProps {
  readonly lane: Lane;
  readonly layout: LaneLayout;
  readonly model: KeyModel;
  readonly isRoomy: boolean;
  readonly left: string;
  readonly right: string;
}

const STATUS_TONES = {
  current: 'text-ok',
  sibling: 'text-ink',
  stale: 'text-ink',
  losing: 'text-ink',
  empty: 'text-ink-2',
} as const;

function LaneRow({ lane, layout: { steps, edges }, model, isRoomy, left, right }: LaneRowProps) {
  const { node, role, status, segments } = lane;
  const hint = model.summary.hints.find(({ holder, owner }) => lane.id === `${holder}>${owner}`);
  const isUnknown = segments.at(-1)?.isUnknown === true;
  const state = isUnknown ? undefined : status?.status;
  // A read's marker goes on the node's replica lane. It goes on a hint lane only if the node is not a home replica.
  const isReadable = role !== 'fallback' || !model.home.includes(node);
  const servedStaleRead = ({ from, to }: Span) =>
    steps.slice(from, to).some(({ read }) => read?.missed !== undefined && read.responders.includes(node));

  return (
    <li
      data-lane={lane.id}
      data-part={`node:${node}${state === 'stale' ? ' stale' : ''}`}
      className="flex h-6 items-stretch pointer-coarse:h-11"
    >
      <button
        type="button"
        title={`Select ${node}`}
        style={{ width: left }}
        className="min-w-0! shrink-0 truncate rounded-md text-left hover:bg-raised"
        onClick={() => useUiStore.getState().select({ selectedNode: node })}
      >
        <NodeName node={node} className="font-semibold" />
        <span className={isRoomy ? 'text-ink-2' : 'sr-only'}> {role}</span>
      </button>
      <div className="relative min-w-0 flex-1">
        {segments.map((segment) => {
          const isNow = segment.to === steps.length;
          return (
            <p
              key={segment.from}
              data-held={isNow ? 'now' : 'before'}
              title={`${versionLabelsText(model.key, segment.holds)}${segment.since === undefined ? '' : ` since ${clockText(segment.since)}`}: ${segment.note}`}
              style={{ ...spanStyle(edges, segment), ...versionVariables(colourOf(segment, model)) }}
              className={`absolute inset-y-px content-center truncate rounded-md border px-1.5 ${segmentClasses(segment, (isNow && state === 'stale') || servedStaleRead(segment), model)} ${role === 'fallback' || segment.isStopped ? 'border-dashed' : ''}`}
            >
              <span className={segment.holds.length === 0 ? 'text-ink-2' : 'font-semibold text-(--version)'}>
                {segment.label}
              </span>{' '}
              <span className={segment.isStopped ? 'font-semibold text-bad' : 'text-ink-2'}>
                {segment.isCount && segment.note !== '' && '· '}
                {segment.note}
              </span>
            </p>
          );
        })}
        {steps.map(
          ({ read }, i) =>
            isReadable &&
            read?.responders.includes(node) && (
              <span
                key={read.request.request}
                role="img"
                aria-label={`answered the ${readMarkerText(model, read)}`}
                style={{ right: `${100 * (1 - (edges[i + 1] ?? 1))}%` }}
                className={`absolute inset-y-0 my-auto mr-2 size-2.5 rounded-full ${read.missed === undefined ? 'bg-accent' : 'bg-warn'}`}
              />
            ),
        )}
      </div>
      <span
        data-replica={state}
        title={hint && `Delivery attempts: ${hint.sentAttempts}`}
        style={{ width: right }}
        className={`shrink-0 content-center truncate pl-0.5 ${state === undefined ? 'text-ink-2' : `font-semibold ${STATUS_TONES[state]}`}`}
      >
        {state === 'sibling' ? siblingStatusText(status?.lacks ?? [], model) : (state ?? hintDeliveryText(hint))}
      </span>
    </li>
  );
}

function siblingStatusText(lacks: readonly string[], { key }: KeyModel): string {
  if (lacks.length === 0) return 'siblings';
  const labels = versionLabelsText(key, lacks);
  return `lacks ${labels.length > 3 ? lacks.length : labels}`;
}

const hintDeliveryText = (hint: HintView | undefined): string =>
  hint === undefined ? '' : hint.sentAttempts > 0 ? `sent ${hint.sentAttempts}×` : 'waiting';

/** A segment with several siblings is neutral. */
function colourOf({ holds: [id = '', ...others] }: Segment, { key }: KeyModel): number | undefined {
  const label = others.length === 0 ? key.versions.get(id)?.label : undefined;
  return label === undefined ? undefined : versionColourIndex(label);
}

function segmentClasses({ holds }: Segment, isStale: boolean, { summary: { siblings } }: KeyModel): string {
  if (isStale) return 'border-dashed border-(--version) bg-panel';
  if (holds.length === 0) return 'border-line';
  if (!siblings.some(({ id }) => holds.includes(id))) return 'border-line-strong bg-panel';
  return VERSION_LOOK;
}
