// Chooses the key that the Versions view shows and keeps its model up to date. Where the trace is incomplete, it reads
// the key's records directly from the nodes.
import { useMemo, useRef } from 'react';
import type { ObservableLab } from '../../../lab/api/lab-api';
import type { NodeRecords } from '../../../lab/inspection/queries';
import { ringOf } from '../../../lab/settings/ring-queries';
import type { ValueSummary } from '../../../trace/events/event';
import type { ClusterView, VersionNode } from '../../../trace/views/views';
import { useLab, useViewSelector } from '../../context/lab-context';
import { useInspection } from '../../context/use-inspection';
import { valuePreviewText } from '../../format/values';
import { useUiStore } from '../../state/ui-store';
import { createModelSelector, type KeyModel, pickKeyToShow } from './key-model';
import type { ValueText } from './value-change';

const PREVIEW_CHARACTERS = 240;
const MAX_INSPECTED_NODES = 64;
/** Values larger than this are compared by their previews only. */
const MAX_COMPARED_BYTES = 64 * 1024;

/** Above this many events, the view avoids switching keys automatically, because each switch rescans the trace. */
const LONG_TRACE = 20_000;

/** Returns the selected key, or else picks one. The picked key does not change while the cluster is busy. */
export function useShownKey(): string | undefined {
  const selected = useUiStore((ui) => ui.selectedKey);
  const picked = useRef<string>(undefined);
  return useViewSelector(({ view }) => {
    if (selected !== undefined) return selected;
    const loads = [...view.loads.all.values()];
    const isLong = view.counts.events > LONG_TRACE;
    const isBusy =
      loads.some(({ endedAt }) => endedAt === undefined) ||
      (isLong && [...view.requests.recent.values()].at(-1)?.outcome === 'running');
    const isFixed = isBusy && view.versions.has(picked.current ?? '');
    const loaded = loads.find(({ plan }) => plan.trace !== 'all');
    if (!isFixed)
      picked.current = pickKeyToShow(view, isLong ? picked.current : undefined) ?? (loaded && `${loaded.plan.prefix}1`);
    return picked.current;
  });
}

export interface FollowedKey {
  readonly model: KeyModel;
  /** Returns undefined for a tombstone. */
  readonly textOf: (version: VersionNode) => ValueText | undefined;
  /** A warning for the user. Set if the trace may lack changes to the key. */
  readonly caveat: string | undefined;
}

export function useKeyModel(name: string): FollowedKey {
  const lab = useLab();
  const request = useUiStore((ui) => ui.selectedRequest);
  const isUntraced = useViewSelector(({ view }) => mayBeUntraced(view, name));
  const hasLongValue = useViewSelector(({ view }) => needsValueFromNode(view, name));
  const changes = useViewSelector(({ view }) => view.ring.changes);
  const nodes = useMemo(() => {
    const ring = ringOf(lab.config, changes);
    return ring.walk(ring.tokenOf(name)).slice(0, MAX_INSPECTED_NODES);
  }, [lab, changes, name]);
  const { result, at, problem } = useInspection(
    isUntraced || hasLongValue ? { kind: 'Records', key: name, nodes } : undefined,
  );
  const records = result?.nodes;
  const select = useMemo(() => createModelSelector(lab, name), [lab, name]);
  const stored = useMemo(
    () => (!isUntraced || records === undefined || at === undefined ? undefined : { records, at }),
    [isUntraced, records, at],
  );
  const model = useViewSelector((shown) =>
    select(shown.view, request, stored !== undefined && stored.at <= shown.at ? stored : undefined),
  );
  const textOf = useMemo(() => (version: VersionNode) => valueTextOf(lab, version, records), [lab, records]);
  const source =
    problem ?? (records === undefined ? 'Reading the nodes…' : 'The latest state is read from the nodes themselves.');
  return { model, textOf, caveat: isUntraced ? `The trace may lack changes to this key. ${source}` : undefined };
}

/** True if the key belongs to a load that is not fully traced, or if a node's start-up events omitted some keys. */
function mayBeUntraced({ nodes, loads, storage, versions }: ClusterView, name: string): boolean {
  const holders = versions.get(name)?.holders;
  const isUnreported = [...nodes.values()].some(
    ({ node, hasMoreKeys }) => hasMoreKeys || storage.get(node)?.imported !== undefined,
  );
  return (
    (isUnreported && ![...(holders?.values() ?? [])].some(({ cause }) => cause === 'coordinated')) ||
    [...loads.all.values()].some(({ plan }) => plan.trace !== 'all' && name.startsWith(plan.prefix))
  );
}

const isPreviewTruncated = ({ preview, type, sizeBytes }: ValueSummary): boolean =>
  type === 'bytes' ? preview.length < 2 * sizeBytes : preview.length === PREVIEW_CHARACTERS && preview.endsWith('…');

/**
 * True if comparing the key's versions needs a value that must be read from a node. That is the case if the oldest
 * version was written before the trace began and its preview is truncated.
 */
function needsValueFromNode({ versions }: ClusterView, name: string): boolean {
  const [first, second] = versions.get(name)?.versions.values() ?? [];
  if (first?.value === undefined || second === undefined) return false;
  return first.request === undefined && isPreviewTruncated(first.value);
}

const knownTexts = new WeakMap<ValueSummary, ValueText>();

/** The trace holds only previews of values. Full values come from the command log or a node that still stores them. */
function valueTextOf(lab: ObservableLab, version: VersionNode, records: readonly NodeRecords[] = []) {
  const { value } = version;
  if (value === undefined) return undefined;
  const known = knownTexts.get(value);
  if (known !== undefined) return known;
  const preview = { text: valuePreviewText(value), digest: value.digest, isWhole: !isPreviewTruncated(value) };
  const isWanted = !preview.isWhole && value.type !== 'bytes' && value.sizeBytes <= MAX_COMPARED_BYTES;
  const whole = isWanted ? (valueFromCommandLog(lab, version) ?? storedValue(records, value.digest)) : undefined;
  if (isWanted && whole === undefined) return preview;
  const text =
    whole?.type === 'json' ? JSON.stringify(whole.json) : whole?.type === 'string' ? `"${whole.text}"` : undefined;
  const found = text === undefined ? preview : { ...preview, text, isWhole: true };
  knownTexts.set(value, found);
  return found;
}

function valueFromCommandLog(lab: ObservableLab, { request }: VersionNode) {
  if (request === undefined) return undefined;
  const { command } =
    lab.commandLog().findLast((each) => each.command.kind === 'Request' && each.command.request.request === request) ??
    {};
  return command?.kind === 'Request' && command.request.op === 'put' ? command.request.value : undefined;
}

const storedValue = (records: readonly NodeRecords[], digest: string) =>
  records.flatMap(({ replica }) => replica?.siblings ?? []).find((sibling) => sibling.digest === digest)?.value;
