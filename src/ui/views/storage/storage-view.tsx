// The Storage view: one node's log, memtables and SSTables with their keys, and one read followed through them.

import { useId, useMemo, useState } from 'react';
import { groupBy } from '../../../base/collections';
import type { NodeId } from '../../../base/ids';
import { preferenceListOf } from '../../../lab/settings/ring-queries';
import { shortKey } from '../../../trace/text/short-value';
import type { StorageView as EngineView } from '../../../trace/views/views';
import { MAX_FILLED_BYTES } from '../../actions/sample-data';
import { ignoreDoubleClick } from '../../browser/single-click';
import { useSize } from '../../browser/use-size';
import { Button } from '../../components/button';
import { Input, PlainSelect } from '../../components/fields';
import { GlossaryText } from '../../components/glossary-text';
import { useActions, useLab, useViewSelector } from '../../context/lab-context';
import { useNodes } from '../../context/nodes';
import { useCanAct } from '../../context/page-context';
import { bytesText, countText } from '../../format/numbers';
import { useShows } from '../../session/use-screen';
import { useUiStore } from '../../state/ui-store';
import { useTheme } from '../common/use-theme';
import { ViewFrame } from '../common/view-frame';
import { DiskMenu } from './disk-menu';
import { DiskNotices } from './disk-notices';
import { EngineDetails } from './engine-details';
import { EngineDiagram } from './engine-diagram';
import { ListedEntries } from './entry-list';
import { clientKeyOfRecord } from './record-text';
import { allListedEntries, type StoragePicture } from './storage-picture';
import { currentClientRead, pickNodeToShow } from './storage-subject';
import { type Summary, summarizeStorage } from './storage-text';
import { type EngineSnapshot, useEngineSnapshot } from './use-engine-snapshot';

const FILL_LABEL = 'Write until the memtables are full';

export function StorageView() {
  const nodes = useNodes();
  const selected = useUiStore((ui) => nodes.find((node) => node === ui.selectedNode)); // the node may have left the cluster
  const selectedKey = useUiStore((ui) => ui.selectedKey);
  // Only the user changes the node. A lesson has no node picker, so there the view follows the requests.
  const hasControls = useShows('view-controls');
  const node = useViewSelector(
    ({ view }) => selected ?? (hasControls ? nodes[0] : pickNodeToShow(view, nodes, selectedKey)),
  );
  const [ref, size] = useSize<HTMLDivElement>();
  const rem = 16 * useTheme().scale;
  return (
    <div ref={ref} className="flex min-h-0 min-w-0 flex-1 flex-col">
      {node !== undefined && size !== undefined && (
        <NodeStorage node={node} nodes={nodes} room={{ width: size.width / rem, height: size.height / rem }} />
      )}
    </div>
  );
}

interface NodeStorageProps {
  readonly node: NodeId;
  readonly nodes: readonly NodeId[];
  readonly room: { readonly width: number; readonly height: number };
}

function NodeStorage({ node, nodes, room }: NodeStorageProps) {
  const selectedKey = useUiStore((ui) => ui.selectedKey);
  // Remember `selectedKey` along with the key chosen here, so that selecting a key elsewhere overrides this choice.
  const [choice, setChoice] = useState({ key: '', selectedKey });
  const chosen = choice.selectedKey === selectedKey ? choice.key : '';
  const followKey = (key: string) => setChoice({ key, selectedKey });
  const readKey = useViewSelector(({ view }) => clientKeyOfRecord(currentClientRead(view, node)?.key ?? ''));
  const key = chosen || (readKey ?? selectedKey ?? '');

  const { snapshot, isBusy } = useEngineSnapshot({ node, key, isChosen: chosen !== '' });
  const isLive = useViewSelector(({ view }) => view.nodes.get(node)?.state === 'live');
  const { headline, detail } = storageHeading(node, isLive, snapshot, useLab().trace.latest().versions.keys());
  const engine = snapshot?.engine?.storage.imported === undefined ? snapshot?.engine : undefined;
  const listed = useMemo(() => groupBy(engine ? allListedEntries(engine.picture) : [], (entry) => entry.key), [engine]);

  const { fillMemtables, loadSamples } = useActions();
  const canFill = useLab().config.memtableBytes <= MAX_FILLED_BYTES;
  const hasKeys = useViewSelector(({ view }) => view.versions.size > 0);
  const fill = { label: FILL_LABEL, run: () => void fillMemtables() };
  const samples = hasKeys ? undefined : { label: 'Write sample keys', run: () => void loadSamples() };

  return (
    <ViewFrame
      name="storage"
      headline={headline}
      detail={detail === '' ? undefined : <GlossaryText text={detail} />}
      controls={<Controls node={node} nodes={nodes} chosen={chosen} picture={engine?.picture} onFollow={followKey} />}
      isLoading={snapshot === undefined}
      action={!isLive || snapshot === undefined ? undefined : canFill ? (engine ? undefined : fill) : samples}
    >
      <div aria-busy={isBusy} className="in-[.lesson-stage]:my-auto">
        <DiskNotices node={node} />
        <OtherReplicas node={node} />
        {snapshot?.problem !== undefined && (
          <p className="mb-2 text-xs text-warn">Keys and Bloom bits are unavailable. {snapshot.problem}</p>
        )}
        {snapshot !== undefined && engine !== undefined && (
          <section aria-label="Engine">
            <ListedEntries value={listed}>
              <EngineDiagram node={snapshot.node} at={snapshot.at} {...engine} room={room} onFollow={followKey} />
            </ListedEntries>
            <Footer node={snapshot.node} {...engine} canFill={canFill} onRead={() => followKey('')} />
          </section>
        )}
      </div>
    </ViewFrame>
  );
}

function storageHeading(
  wanted: NodeId,
  isLive: boolean,
  snapshot: EngineSnapshot | undefined,
  keys: Iterable<string>,
): Summary {
  if (snapshot === undefined) return { headline: `Reading the storage of ${wanted}…`, detail: '' };
  const { node, engine } = snapshot;
  if (engine === undefined) {
    const headline = isLive ? `${node} has not stored anything yet` : `The disk of ${node} is unknown until it starts`;
    return { headline, detail: '' };
  }
  const { imported } = engine.storage;
  if (imported === undefined) return summarizeStorage(node, engine.storage, engine.picture, keys);
  return {
    headline: `${node} reads its imported disk when it starts`,
    detail: `Imported: ${countText(imported.records, 'record')} in ${countText(imported.files, 'file')}, ${bytesText(imported.bytes)}.`,
  };
}

/** Points to the nodes that store the selected key, if `node` does not. */
function OtherReplicas({ node }: { readonly node: NodeId }) {
  const key = useUiStore((ui) => ui.selectedKey);
  const { config } = useLab();
  const changes = useViewSelector(({ view }) => view.ring.changes);
  const name = useViewSelector(({ view }) => key && shortKey(key, view.versions.keys(), 32).text);
  if (key === undefined) return null;
  const replicas = preferenceListOf(config, key, changes);
  if (replicas.includes(node)) return null;
  return (
    <p data-optional="" className="mb-2 flex flex-wrap gap-x-2 text-xs text-ink-2">
      {node} is not a replica of “{name}”.
      {replicas.map((selectedNode) => (
        <Button key={selectedNode} look="link" onClick={() => useUiStore.getState().select({ selectedNode })}>
          Show {selectedNode}
        </Button>
      ))}
    </p>
  );
}

interface ControlsProps extends Omit<NodeStorageProps, 'room'> {
  readonly chosen: string;
  readonly picture: StoragePicture | undefined;
  readonly onFollow: (key: string) => void;
}

function Controls({ node, nodes, chosen, picture, onFollow }: ControlsProps) {
  const select = useUiStore((ui) => ui.select);
  const { toggleNode } = useActions();
  const canAct = useCanAct();
  const isLive = useViewSelector(({ view }) => view.nodes.get(node)?.state === 'live');
  const list = useId();
  const keys = new Set((picture ? allListedEntries(picture) : []).flatMap(({ key }) => clientKeyOfRecord(key) ?? []));
  return (
    <div data-optional="" className="flex flex-wrap items-center gap-2">
      <PlainSelect
        aria-label="Node"
        value={node}
        options={nodes}
        onChange={(value) => select({ selectedNode: nodes.find((each) => each === value) })}
        className="h-7 max-w-28 rounded-md border border-line bg-panel px-1.5 font-mono text-xs"
      />
      <Input
        type="search"
        aria-label="Key to follow"
        placeholder="Follow a key"
        list={list}
        maxLength={1024}
        value={chosen}
        onChange={onFollow}
        className="h-7 max-w-36"
      />
      <datalist id={list}>
        {[...keys].sort().map((key) => (
          <option key={key} value={key} />
        ))}
      </datalist>
      <DiskMenu node={node} />
      <Button size="small" disabled={!canAct} onClick={ignoreDoubleClick(() => void toggleNode(node))}>
        {isLive ? 'Crash' : 'Restart'} {node}
      </Button>
    </div>
  );
}

interface FooterProps {
  readonly node: NodeId;
  readonly storage: EngineView;
  readonly picture: StoragePicture;
  readonly canFill: boolean;
  readonly onRead: () => void;
}

function Footer({ node, storage, picture, canFill, onRead }: FooterProps) {
  const { get, fillMemtables } = useActions();
  const canAct = useCanAct();
  const hasActions = useShows('view-actions');
  const [showsDetails, setShowsDetails] = useState(false);
  const stored = storage.isOpen ? pickKeyFromOldestTable(picture) : undefined;
  const sendGet = (key: string) => {
    onRead();
    useUiStore.getState().select({ selectedNode: node });
    void get(undefined, key, { via: node });
  };
  return (
    <div data-controls="" data-optional="" className={`bg-stage pt-2 ${showsDetails ? '' : 'sticky bottom-0 pb-1'}`}>
      <div className="flex flex-wrap gap-2">
        {stored !== undefined && (
          <Button size="small" disabled={!canAct} onClick={() => sendGet(stored)}>
            Read a key from an SSTable
          </Button>
        )}
        {canFill && storage.isOpen && (hasActions || picture.levels.length > 0) && (
          <Button
            size="small"
            look={picture.levels.length > 0 ? 'plain' : 'primary'}
            disabled={!canAct}
            onClick={() => void fillMemtables()}
          >
            {FILL_LABEL}
          </Button>
        )}
        <Button size="small" look="quiet" aria-expanded={showsDetails} onClick={() => setShowsDetails(!showsDetails)}>
          {showsDetails ? 'Hide' : 'Show'} statistics
        </Button>
      </div>
      {showsDetails && <EngineDetails storage={storage} />}
    </div>
  );
}

/** Picks a non-deleted key from the oldest table that has one, so that reading the key also probes the newer tables. */
function pickKeyFromOldestTable({ levels }: StoragePicture): string | undefined {
  const tables = levels.flatMap((level) => level.tables).reverse();
  const listed = tables.flatMap(({ listing }) => (listing && 'entries' in listing ? listing.entries : []));
  const current = listed.filter(({ isShadowed, value }) => !isShadowed && value !== undefined).map(({ key }) => key);
  return [...current, ...tables.map(({ smallest }) => smallest)]
    .map(clientKeyOfRecord)
    .find((key) => key !== undefined);
}
