// A region's name, state and switches, and below its nodes what its clients see.
import { Cable, Play, Power, Unplug } from 'lucide-react';
import { countOf } from '#base/text/count-of.ts';
import { useActions, useLab } from '#laboratory/context/lab-context.tsx';
import { useCanAct } from '#laboratory/context/page-context.tsx';
import { useAllows, useShows } from '#laboratory/screen/use-screen.ts';
import { datacenterNames } from '#laboratory/selectors/datacenters.ts';
import { addClient } from '#laboratory/state/clients.ts';
import { plugClient, regionOfClient } from '#laboratory/state/plugs.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { directionBetween, hasLiveNode, isFullyCut } from '#simulator/trace/facts/datacenters.ts';
import { latencyText } from '#simulator/trace/story/statements/traffic-text.ts';
import { offeredIn } from '#simulator/trace/traffic/outcomes.ts';
import type { ClusterView, TrafficTotals } from '#simulator/trace/views/views.ts';
import { boxStyle, NAME_EM, SMALL_TEXT, smallTextEm } from '../../picture/card-text';
import { textEm } from '../../picture/geometry/text-fit';
import { ValueChip } from '../cards/value-chip';
import type { Panel } from '../layout/network-layout';
import { versionChip } from '../scene/value-chips';
import { trafficOf } from './region-labels';

interface RegionPanelProps {
  readonly panel: Panel;
  readonly view: ClusterView;
  readonly hasControls: boolean;
  /** The key whose values are shown. */
  readonly keyName: string | undefined;
  /** Tiles are too small to show values, so the footer lists them. */
  readonly hasTiles: boolean;
  /** The number of keys to which the region lacks an acknowledged write. */
  readonly lackedKeys: number;
  /** Whether a client is drawn in its footer. */
  readonly hasDock: boolean;
}

const SWITCH =
  'pointer-events-auto flex size-[max(24px,1.7em)] min-h-0! min-w-0! shrink-0 items-center justify-center rounded-full text-ink-2 enabled:hover:bg-raised';
const LINE = 'flex min-w-0 leading-[1.15] items-center gap-x-[0.6em] whitespace-nowrap';
const MAX_VALUES = 2;
/** The width of a heading's two switches and its gaps. */
const SWITCHES_EM = 5.2;

export function RegionPanel({ panel, view, hasControls, keyName, hasTiles, lackedKeys, hasDock }: RegionPanelProps) {
  const { config } = useLab();
  const { group, heading, region } = panel;
  if (region === undefined) return null;

  const dc = group.name;
  const { footer, fontPx } = region;
  const others = datacenterNames(config).filter((other) => other !== dc);
  const isUp = hasLiveNode(view, dc);
  const isCutOff = others.every(
    (other) => isFullyCut(directionBetween(view, dc, other)) && isFullyCut(directionBetween(view, other, dc)),
  );
  const isSmall = footer.height === 0;
  const fault = isUp ? isCutOff && 'cut off' : 'down';

  const replicas = countOf(config.replicasPerDc?.[dc] ?? 0, 'replica');
  const freeEm = heading.width / fontPx - NAME_EM * textEm(dc) - SWITCHES_EM;
  const notes = keyName === undefined ? [replicas] : [`${replicas} of ${keyName}`, replicas];
  const keys = countOf(lackedKeys, 'key');
  const lacks = lackedKeys === 0 ? [] : [`lacks writes to ${keys}`, `lacks ${keys}`, `lacks ${lackedKeys}`];
  const wanted = fault ? [...lacks.map((text) => `${fault} · ${text}`), ...lacks, fault] : [...lacks, ...notes];
  const note = wanted.find((text) => smallTextEm(fontPx) * textEm(text) <= freeEm);
  const tone = lacks.includes(note ?? '') ? 'font-semibold text-warn' : 'text-ink-2';

  const traffic = trafficOf(view, dc);

  return (
    <section aria-label={`Region ${dc}`} data-region-panel={dc}>
      {fault && <div className="absolute rounded-[14px] border-2 border-bad" style={boxStyle(panel.box, fontPx)} />}
      <div
        className="absolute flex items-center gap-[0.4em] pl-[0.25em] whitespace-nowrap"
        style={boxStyle(heading, fontPx)}
      >
        <b
          translate="no"
          title={dc}
          className={`mr-auto truncate ${isSmall ? '' : 'text-[1.15em]'} ${fault ? 'text-bad' : ''}`}
        >
          {dc}
        </b>
        <span
          className={`${SMALL_TEXT} ${isSmall || note === undefined ? 'sr-only' : ''} ${fault ? 'font-semibold text-bad' : tone}`}
        >
          {note ?? fault}
        </span>
        {hasControls && !isSmall && <Switches {...{ dc, isUp, isCutOff }} />}
      </div>
      {!isSmall && (
        <div className="absolute flex flex-col border-t border-line px-[0.25em]" style={boxStyle(footer, fontPx)}>
          {hasTiles && keyName !== undefined && <Values {...{ view, panel }} name={keyName} />}
          {!hasDock && traffic !== undefined && <Figures totals={traffic} />}
          {!hasDock && traffic === undefined && hasControls && <AddClient {...{ view, group }} />}
        </div>
      )}
    </section>
  );
}

function Switches({ dc, isUp, isCutOff }: { readonly dc: string; readonly isUp: boolean; readonly isCutOff: boolean }) {
  const actions = useActions();
  const disabled = !useCanAct();
  const mayCut = useAllows('cut');
  const mayKill = useAllows('kill');

  const button = (label: string, Icon: typeof Power, act: (name: string) => Promise<void>) => (
    <button
      type="button"
      aria-label={label}
      title={label}
      className={SWITCH}
      {...{ disabled }}
      onClick={() => void act(dc)}
    >
      <Icon aria-hidden size="1.05em" />
    </button>
  );

  return (
    <span data-controls="" className="flex!">
      {mayCut &&
        (isCutOff
          ? button(`Reconnect ${dc}`, Cable, actions.healDatacenter)
          : button(`Cut off ${dc}`, Unplug, actions.isolateDatacenter))}
      {mayKill &&
        (isUp
          ? button(`Crash ${dc}`, Power, actions.killDatacenter)
          : button(`Restart ${dc}`, Play, actions.startDatacenter))}
    </span>
  );
}

/** The versions of a key that the region's nodes hold. */
function Values({ view, panel, name }: { readonly view: ClusterView; readonly panel: Panel; readonly name: string }) {
  const key = view.versions.get(name);
  const ids = new Set(panel.group.nodes.flatMap((node) => key?.holders.get(node)?.holds ?? []));
  const versions = [...ids].flatMap((id) => key?.versions.get(id) ?? []);

  return (
    <div className={LINE} style={{ height: panel.heading.height }}>
      {versions
        .slice(-MAX_VALUES)
        .map((version) => versionChip(view, name, version))
        .map((chip) => (
          <ValueChip key={chip.name} chip={chip} className="flex-auto" />
        ))}
      {versions.length > MAX_VALUES && <span className={SMALL_TEXT}>+{versions.length - MAX_VALUES}</span>}
    </div>
  );
}

/** What the region's clients have seen in the current period of traffic. */
function Figures({ totals }: { readonly totals: TrafficTotals }) {
  const { failed, unknown, unanswered, stale } = totals.counts;
  const unserved = failed + unanswered;

  return (
    <div data-figures="" className={`${LINE} my-auto flex-wrap justify-between ${SMALL_TEXT} text-ink-2 tabular-nums`}>
      <b title="The median latency of successful requests" className="font-semibold text-ink">
        {latencyText(totals, 0.5) ?? '–'}
      </b>{' '}
      <span className={unserved > 0 ? 'font-semibold text-bad' : ''}>
        {unserved} of {offeredIn(totals.counts)} {unknown + unanswered > 0 ? 'not ok' : 'failed'}
      </span>{' '}
      <span className={stale > 0 ? 'font-semibold text-warn' : ''}>{countOf(stale, 'stale read')}</span>
    </div>
  );
}

function AddClient({ view, group }: { readonly view: ClusterView; readonly group: Panel['group'] }) {
  const lab = useLab();
  const hasClient = useUiStore((ui) => ui.clients.some((name) => regionOfClient(ui, name, view) === group.name));
  const [node] = group.nodes;
  if (!useShows('requests') || hasClient || node === undefined) return null;

  const add = () => {
    const name = addClient();
    if (name !== undefined) plugClient(lab, name, node);
  };
  return (
    <button
      type="button"
      data-controls=""
      className={`pointer-events-auto my-auto min-h-0! min-w-0! self-start truncate font-semibold text-accent ${SMALL_TEXT}`}
      onClick={add}
    >
      Add a client here
    </button>
  );
}
