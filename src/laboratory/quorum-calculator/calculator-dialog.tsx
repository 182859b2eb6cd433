// Predicts read and write availability on each side of a partition, for hypothetical quorums and faults.

import { ChevronDown } from 'lucide-react';
import { useMemo, useState } from 'react';
import { connectedGroups } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { predictAvailability } from '#simulator/analysis/quorum-calculator/partition-availability.ts';
import type { Faults } from '#simulator/analysis/quorum-calculator/request-model.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { checkSettings } from '#simulator/lab/settings/validate-settings.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { isCutEitherWay, isResponsive } from '#simulator/trace/facts/faults.ts';
import { designName } from '#simulator/trace/text/shared-text.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { Announced } from '../announcer/announced';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { Select } from '../components/fields';
import { GlossaryText } from '../components/glossary-text';
import { Menu } from '../components/menu';
import { MenuItem } from '../components/menu-item';
import { NodeName } from '../components/node-name';
import { SegmentedControl } from '../components/segmented-control';
import { useLab, useView } from '../context/lab-context';
import { useShows } from '../screen/use-screen';
import { withFormLabels } from '../settings/validation-text';
import { explainQuorum, percentText } from './calculator-text';
import { SideCard } from './side-card';
import { StalenessPanel } from './staleness';

const MAX_KEYS = 2000;

export function CalculatorDialog({ onClose }: { readonly onClose: () => void }) {
  if (useShows('settings')) return <ScenarioEditor onClose={onClose} />;
  return (
    <DialogFrame title="Quorum calculator" onClose={onClose}>
      <p className="text-ink-2">This view would reveal the settings, which are hidden in this exercise.</p>
    </DialogFrame>
  );
}

function ScenarioEditor({ onClose }: { readonly onClose: () => void }) {
  const { config } = useLab();
  const { view } = useView();
  // Snapshot on open, because the cluster keeps running.
  const [{ changes, nodes, keys, present }] = useState(() => {
    const ring = ringOf(config, view.ring.changes);
    return {
      changes: view.ring.changes,
      nodes: ring.nodes,
      keys: [...view.versions.keys()].slice(0, MAX_KEYS),
      present: scenarioFromView(ring.nodes, view),
    };
  });
  const [quorum, setQuorum] = useState<QuorumSettings>(config);
  const [faults, setFaults] = useState(present);

  const { n, r, w, consistency } = quorum;
  const check = useMemo(
    () => checkSettings({ ...config, n, r, w, consistency }, 'in-process'),
    [config, n, r, w, consistency],
  );
  const availability = useMemo(
    () =>
      check.accepted
        ? predictAvailability(check.settings, ringOf(check.settings, changes), toModelFaults(nodes, faults), keys)
        : undefined,
    [check, changes, nodes, faults, keys],
  );

  const down = nodes.filter((node) => faults.down.has(node));
  const sideIds = [
    ...new Set(nodes.filter((node) => !faults.down.has(node)).map((node) => faults.sides.get(node) ?? 0)),
  ];
  const nodeChip = (node: NodeId) => (
    <NodeChip
      key={node}
      node={node}
      isDown={faults.down.has(node)}
      side={faults.sides.get(node) ?? 0}
      others={sideIds.map((number) => ({
        number,
        nodes: nodes.filter((each) => !faults.down.has(each) && faults.sides.get(each) === number),
      }))}
      onMove={(side) => setFaults(moveToSide(faults, node, side))}
      onKill={() => setFaults(markDown(faults, node))}
    />
  );

  return (
    <DialogFrame
      wide
      title="Quorum calculator"
      description="Predicts read and write availability once gossip has detected the faults. Your cluster is not affected."
      onClose={onClose}
      footer={
        <>
          <Button onClick={() => setFaults(splitInHalf(nodes))}>Split in half</Button>
          <Button
            disabled={faults === present && quorum === config}
            onClick={() => [setFaults(present), setQuorum(config)]}
          >
            Reset to current state
          </Button>
        </>
      }
    >
      <QuorumFields value={check.accepted ? check.settings : quorum} max={nodes.length} onChange={setQuorum} />
      {!check.accepted && (
        <p role="status" className="mt-3 break-words text-bad">
          {withFormLabels(check.problems)}
        </p>
      )}
      {check.accepted && availability !== undefined && (
        <>
          <Announced key={explainQuorum(check.settings).join()} kind="routine" className="mt-3 text-ink-2">
            <GlossaryText text={explainQuorum(check.settings).join(' ')} />
          </Announced>
          {availability.writtenApart > 0 && (
            <p className="mt-1.5 text-warn">
              {percentText(availability.writtenApart)} of the keys can be written on more than one side: they may have
              siblings when the links are healed.
            </p>
          )}
          <div
            className={`mt-3 grid gap-3 ${availability.sides.length > 1 || down.length > 0 ? 'md:grid-cols-2' : ''}`}
          >
            {availability.sides.map((side) => (
              <SideCard key={side.nodes.join(' ')} side={side} copies={check.settings.n}>
                {side.nodes.map(nodeChip)}
              </SideCard>
            ))}
            {down.length > 0 && (
              <section aria-label="Down" className="rounded-xl border border-dashed border-line-strong p-3.5">
                <p className="mb-1.5 text-xs text-ink-2">down</p>
                <div className="flex flex-wrap gap-1.5">{down.map(nodeChip)}</div>
              </section>
            )}
          </div>
          {config.replicasPerDc !== undefined ? (
            <p className="mt-3 text-ink-2">
              These predictions use the R and W above, not local_quorum or each_quorum. The staleness estimate does not
              apply to datacenters, because it assumes the same latency on all links.
            </p>
          ) : (
            check.settings.consistency === 'ap' && <StalenessPanel settings={check.settings} nodes={nodes.length} />
          )}
          {availability.sides.length === 1 && down.length === 0 && (
            <p className="mt-3 text-ink-2">Click a node to isolate or crash it, or split the cluster in half.</p>
          )}
          {faults.internalCuts.size > 0 && (
            <p className="mt-2 text-xs text-ink-2">Some links within a side are also cut, as in your cluster.</p>
          )}
        </>
      )}
    </DialogFrame>
  );
}

interface NodeChipProps {
  readonly node: string;
  readonly isDown: boolean;
  readonly side: number;
  /** Every side of the partition that has a live node, including this node's own side. */
  readonly others: readonly { readonly number: number; readonly nodes: readonly string[] }[];
  readonly onMove: (side: number) => void;
  readonly onKill: () => void;
}

const MAX_NAMED_NODES = 4;

/** A node in the calculator’s scenario, with a menu to move, isolate, kill or start it. */
function NodeChip({ node, isDown, side, others, onMove, onKill }: NodeChipProps) {
  const isAlone = !isDown && others.some((other) => other.number === side && other.nodes.length === 1);
  const free = 1 + Math.max(-1, side, ...others.map(({ number }) => number));
  return (
    <Menu
      align="start"
      trigger={
        <Button size="small">
          <NodeName node={node} /> <ChevronDown aria-hidden size="0.75rem" />
        </Button>
      }
    >
      {others
        .filter(({ number }) => isDown || number !== side)
        .map(({ number, nodes }) => (
          <MenuItem key={number} onSelect={() => onMove(number)}>
            {isDown ? 'Restart it on the side of' : 'Move it to'} {nodes.slice(0, MAX_NAMED_NODES).join(' ')}
            {nodes.length > MAX_NAMED_NODES && ' …'}
          </MenuItem>
        ))}
      {!isAlone && <MenuItem onSelect={() => onMove(free)}>{isDown ? 'Restart it isolated' : 'Isolate it'}</MenuItem>}
      {!isDown && <MenuItem onSelect={onKill}>Crash it</MenuItem>}
    </Menu>
  );
}

type QuorumSettings = Pick<Settings, 'n' | 'r' | 'w' | 'consistency' | 'hintedHandoff' | 'replicasPerDc'>;

const MODES = ['ap', 'cp', 'ca'] as const;

const MAX_REPLICAS = 9;

interface QuorumFieldsProps {
  readonly value: QuorumSettings;
  /** The node count, which bounds N. */
  readonly max: number;
  readonly onChange: (value: QuorumSettings) => void;
}

function QuorumFields({ value, max, onChange }: QuorumFieldsProps) {
  const { n, r, w, consistency, hintedHandoff } = value;
  const maxN = Math.max(n, Math.min(max, MAX_REPLICAS));
  return (
    <div className="flex flex-wrap items-center gap-x-4 gap-y-2">
      {value.replicasPerDc !== undefined ? (
        <span>N = {n}, set per datacenter</span>
      ) : (
        <NumberSelect
          name="N"
          value={n}
          max={maxN}
          onChange={(next) => onChange({ ...value, n: next, r: Math.min(r, next), w: Math.min(w, next) })}
        />
      )}
      <NumberSelect name="R" value={r} max={n} onChange={(next) => onChange({ ...value, r: next })} />
      <NumberSelect name="W" value={w} max={n} onChange={(next) => onChange({ ...value, w: next })} />
      <SegmentedControl
        label="Consistency"
        value={consistency}
        onChange={(next) => onChange({ ...value, consistency: next })}
        options={MODES.map((mode) => ({ value: mode, label: designName({ consistency: mode, hintedHandoff }) }))}
      />
    </div>
  );
}

interface ChoiceProps {
  readonly name: 'N' | 'R' | 'W';
  readonly value: number;
  readonly max: number;
  readonly onChange: (value: number) => void;
}

function NumberSelect({ name, value, max, onChange }: ChoiceProps) {
  return (
    <label className="inline-flex items-center gap-2">
      {name}
      <Select
        value={value}
        options={Array.from({ length: max }, (_, i) => `${i + 1}`)}
        onChange={(count) => onChange(Number(count))}
        className="h-8 w-16"
      />
    </label>
  );
}

/** The hypothetical node failures and partitions that the dialog edits. */
interface FaultScenario {
  readonly down: ReadonlySet<NodeId>;
  /** Each node's side of the partition. Nodes with the same number are connected. */
  readonly sides: ReadonlyMap<NodeId, number>;
  /** Link directions (`n1>n2`) that are cut within one side. */
  readonly internalCuts: ReadonlySet<string>;
}

/** Builds a scenario from the cluster's actual faults. Each connected component is one side. */
function scenarioFromView(nodes: readonly NodeId[], view: ClusterView): FaultScenario {
  const isLinkOpen = (a: NodeId, b: NodeId) => !isCutEitherWay(view, a, b);
  const sides = new Map(
    connectedGroups(nodes, isLinkOpen).flatMap((side, i) => side.map((node) => [node, i] as const)),
  );
  const internalCuts = [...view.links.cut.values()].filter(({ from, to }) => sides.get(from) === sides.get(to));
  return {
    down: new Set(nodes.filter((node) => !isResponsive(view, node))),
    sides,
    internalCuts: new Set(internalCuts.map(({ from, to }) => `${from}>${to}`)),
  };
}

/** Converts a scenario to the down nodes and cut links that the availability model takes. */
function toModelFaults(nodes: readonly NodeId[], { down, sides, internalCuts }: FaultScenario): Faults {
  const cut = nodes.flatMap((from) =>
    nodes.filter((to) => sides.get(from) !== sides.get(to)).map((to) => `${from}>${to}`),
  );
  return { down, cut: new Set([...cut, ...internalCuts]) };
}

/** Moves a node to `side`, marks it up and heals its links within that side. An unused number creates a new side. */
function moveToSide(faults: FaultScenario, node: NodeId, side: number): FaultScenario {
  const down = new Set(faults.down);
  down.delete(node);
  return {
    down,
    sides: new Map([...faults.sides, [node, side]]),
    internalCuts: new Set([...faults.internalCuts].filter((link) => !link.split('>').includes(node))),
  };
}

const markDown = (faults: FaultScenario, node: NodeId): FaultScenario => ({
  ...faults,
  down: new Set([...faults.down, node]),
});

const splitInHalf = (nodes: readonly NodeId[]): FaultScenario => ({
  down: new Set(),
  sides: new Map(nodes.map((node, i) => [node, i < nodes.length / 2 ? 0 : 1])),
  internalCuts: new Set(),
});
