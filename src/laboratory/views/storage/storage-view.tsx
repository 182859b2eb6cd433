// The Storage view: one node's memtables, log and SSTables, and the latest operation's way through them.

import { ChevronDown } from 'lucide-react';
import { useId, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import type { DamagedFile } from '#simulator/lab/api/lab-api.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { clientKeyOfRecord } from '#simulator/trace/headlines/record-text.ts';
import { operationInProgressText, storageHeadlineText } from '#simulator/trace/headlines/storage-headline.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { MAX_FILLED_BYTES, type StorageGoal } from '../../actions/sample-data';
import { ignoreDoubleClick } from '../../browser/single-click';
import { withErrorToast } from '../../browser/toast';
import { Button } from '../../components/button';
import { FileInput, Input, PlainSelect } from '../../components/fields';
import { GlossaryText } from '../../components/glossary-text';
import { Menu } from '../../components/menu';
import { ClusterActionMenuItem, MenuItem } from '../../components/menu-item';
import { useActions, useLab, useViewSelector } from '../../context/lab-context';
import { useNodes } from '../../context/nodes';
import { useCanAct } from '../../context/page-context';
import { useNarration } from '../../context/use-narration';
import { bytesText } from '../../format/numbers';
import type { DiagramPart } from '../../guidance/parts';
import type { ShownView } from '../../playback/view-source';
import { MainDiagram, useScreen, useShows } from '../../screen/use-screen';
import { storageNode } from '../../selectors/subject';
import { setKey } from '../../state/selected-key';
import { useUiStore } from '../../state/ui-store';
import { useCaptionBeat, useChoice, useSubject } from '../common/use-subject';
import { useDetail, ViewFrame } from '../common/view-frame';
import { nodeTile } from '../picture/node-box';
import { CompactionDiagram } from './compaction-diagram';
import { compactionsOf } from './compaction-loader';
import { DiskNotices } from './disk-notices';
import { EngineDetails } from './engine-details';
import { EngineDiagram } from './engine-diagram';
import { findFilteredKey, pickKeyToRead } from './keys-to-read';
import { type EngineSnapshot, storageStep, storageSubject } from './storage-model';
import { allListedEntries } from './storage-picture';
import { EXPLANATIONS } from './storage-text';
import { useEngineSnapshot } from './use-engine-snapshot';

const DETAILS: readonly DiagramPart[] = ['entries', 'metadata', 'bloom', 'range', 'legend'];
const MAX_TILES = 5;

export function StorageView() {
  const { config } = useLab();
  const nodes = useNodes();
  const displayed = useSubject();
  const selectedKey = useUiStore((ui) => ui.selectedKey);
  const changes = useViewSelector(({ view }) => view.ring.changes);
  const replicas = useMemo(
    () => (displayed.key === undefined ? [] : preferenceListOf(config, displayed.key, changes)),
    [config, displayed.key, changes],
  );

  const isGuided = useContext(MainDiagram);
  const node = useViewSelector(({ view }) =>
    storageNode({ view, nodes, settings: config }, { node: displayed.node, key: selectedKey }, isGuided),
  );

  return node && <NodeStorage {...{ node, nodes, replicas }} />;
}

interface NodeStorageProps {
  readonly node: NodeId;
  readonly nodes: readonly NodeId[];
  /** The selected key's home replicas. */
  readonly replicas: readonly NodeId[];
}

function NodeStorage({ node, nodes, replicas }: NodeStorageProps) {
  const selection = useSubject();
  const caption = useCaptionBeat();
  const nextCaption = useNarration(({ beats }) => caption && beats[beats.findIndex(({ id }) => id === caption.id) + 1]);
  const [chosen = '', followKey] = useChoice<string>(useUiStore((ui) => ui.selectedKey));
  const followsGets = useScreen(({ guide }) => guide !== undefined);
  const asked = useViewSelector(
    useShallow(({ view }: ShownView) =>
      storageSubject({ view, selection, caption }, node, { chosenKey: chosen, nextCaption, followsGets }),
    ),
  );

  const { mode, omitted } = useDetail(DETAILS);
  const choices = { asked, omitted, isMainDiagram: mode === 'main-diagram' };
  const { snapshot, isBusy } = useEngineSnapshot(asked, omitted);
  const loader = compactionsOf(useLab());
  useSyncExternalStore(loader.subscribe, () => loader.revision);
  const { headline, compaction, mergeStep, readStep } = storageStep({ caption }, choices, snapshot, loader);
  const imported = snapshot?.engine?.storage.imported;
  const engine = imported === undefined ? snapshot?.engine : undefined;
  const explanation = snapshot && mode !== 'brief' ? EXPLANATIONS[snapshot.headline.kind] : undefined;

  const [isPlaying, onPlaying] = useState(false);
  const headlineText = isPlaying ? operationInProgressText : storageHeadlineText;

  const { loadSamples } = useActions();
  const canFill = useLab().config.memtableBytes <= MAX_FILLED_BYTES;
  const needsSamples = useViewSelector(({ view }) => view.versions.size === 0) && snapshot?.headline.kind === 'empty';

  return (
    <ViewFrame
      name="storage"
      headline={headline ? headlineText(headline) : `Reading the storage of ${node}…`}
      detail={
        imported
          ? `Imported: ${countOf(imported.records, 'record')} in ${countOf(imported.files, 'file')}, ${bytesText(imported.bytes)}.`
          : explanation && <GlossaryText text={explanation} />
      }
      notices={<Notices {...{ node, replicas }} problem={snapshot?.problem} />}
      controls={<NodeTiles {...{ node, nodes, replicas }} />}
      details="keys, Bloom bits"
      footer={<Tools {...{ node, chosen, canFill }} engine={engine} onFollow={followKey} />}
      isLoading={snapshot === undefined}
      action={needsSamples && !canFill ? { label: 'Write sample keys', run: () => void loadSamples() } : undefined}
    >
      {(room) =>
        snapshot !== undefined &&
        engine !== undefined && (
          <section aria-label="Engine" aria-busy={isBusy} className="flex grow flex-col">
            {compaction === undefined ? (
              <EngineDiagram
                {...{ room, omitted, onPlaying }}
                picture={engine.picture}
                headline={snapshot.headline}
                at={snapshot.operationAt}
                readStep={readStep}
                onFollow={followKey}
              />
            ) : (
              <CompactionDiagram {...{ compaction, room, omitted, onPlaying }} narratedStep={mergeStep} />
            )}
            {mode !== 'brief' && <EngineDetails storage={engine.storage} />}
          </section>
        )
      }
    </ViewFrame>
  );
}

function Notices({ node, replicas, problem }: Omit<NodeStorageProps, 'nodes'> & Pick<EngineSnapshot, 'problem'>) {
  const { key } = useSubject();
  const name = useViewSelector(({ view }) => key && shortKey(key, view.versions.keys(), 32).text);
  return (
    <div className="-mb-2 empty:hidden">
      <DiskNotices node={node} />
      {key !== undefined && !replicas.includes(node) && (
        <p data-optional="" className="mb-2 text-ink-2">
          {node} is not a replica of “{name}”.
        </p>
      )}
      {problem !== undefined && (
        <p className="mb-2 text-xs text-warn">Keys and Bloom bits are unavailable. {problem}</p>
      )}
    </div>
  );
}

/** Offers every node of a small cluster. Otherwise the selected key's replicas have tiles, and the rest are in a list. */
function NodeTiles({ node, nodes, replicas }: NodeStorageProps) {
  const { toggleNode } = useActions();
  const canAct = useCanAct();
  const down = useViewSelector(({ view }) => nodes.filter((each) => view.nodes.get(each)?.state !== 'live').join(' '));
  const isDown = (each: NodeId) => down.split(' ').includes(each);
  const select = (selectedNode: NodeId | undefined) => useUiStore.getState().select({ selectedNode });
  const offered = new Set(nodes.length > MAX_TILES ? [...replicas.slice(0, MAX_TILES), node] : nodes);
  const others = nodes.filter((each) => !offered.has(each));

  return (
    <>
      {[...offered].map((each) => (
        <button
          translate="no"
          key={each}
          type="button"
          aria-label={`Show ${each}`}
          aria-pressed={each === node}
          className={`h-8 text-base ${nodeTile(isDown(each) ? 'down' : 'bystander')} aria-pressed:text-ink aria-pressed:ring-2 aria-pressed:ring-accent`}
          onClick={() => select(each)}
        >
          {each}
        </button>
      ))}
      {others.length > 0 && (
        <PlainSelect
          aria-label="Other node"
          value=""
          options={others}
          onChange={(value) => select(others.find((each) => each === value))}
          className="h-8 w-22 rounded-md border border-line bg-panel px-1.5"
        >
          <option value="">Other…</option>
        </PlainSelect>
      )}
      <Button disabled={!canAct} onClick={ignoreDoubleClick(() => void toggleNode(node))}>
        {isDown(node) ? 'Restart' : 'Crash'} {node}
      </Button>
    </>
  );
}

interface ToolsProps extends Pick<NodeStorageProps, 'node'>, Pick<EngineSnapshot, 'engine'> {
  readonly chosen: string;
  readonly canFill: boolean;
  readonly onFollow: (key: string) => void;
}

function Tools({ node, engine, chosen, canFill, onFollow }: ToolsProps) {
  const lab = useLab();
  const { readAtOnce, writeUntil } = useActions();
  const select = useUiStore((ui) => ui.select);
  const canAct = useCanAct();
  const hasActions = useShows('view-actions');
  const list = useId();

  const picture = engine?.storage.isOpen ? engine.picture : undefined;
  const keys = new Set((picture ? allListedEntries(picture) : []).flatMap(({ key }) => clientKeyOfRecord(key) ?? []));
  const hasTables = picture !== undefined && picture.levels.length > 0;
  const stored = picture && pickKeyToRead(picture);
  const steps = picture?.read?.tookPlace ? picture.read.steps : [];
  const offersFiltered = hasTables && steps.length > 0 && !steps.some(({ outcome }) => outcome === 'filtered');
  const sendGet = (key: string) => {
    onFollow('');
    setKey(key);
    select({ selectedNode: node });
    void readAtOnce(node, key);
  };
  const write = (goal: StorageGoal) => {
    onFollow('');
    select({ selectedNode: node });
    void writeUntil(node, goal);
  };

  return (
    <>
      {offersFiltered && (
        <Button
          size="small"
          disabled={!canAct}
          onClick={() => void withErrorToast(async () => sendGet(await findFilteredKey(lab, node, picture)))}
        >
          Read a ruled-out key
        </Button>
      )}
      {stored !== undefined && (
        <Button size="small" disabled={!canAct} onClick={() => sendGet(stored)}>
          Read from an SSTable
        </Button>
      )}
      {canFill && engine?.storage.isOpen !== false && (hasActions || hasTables) && (
        <>
          <Button size="small" look={hasTables ? 'plain' : 'primary'} disabled={!canAct} onClick={() => write('flush')}>
            Write until {node} flushes
          </Button>
          <Button size="small" disabled={!canAct} onClick={() => write('compaction')}>
            Write until {node} compacts
          </Button>
        </>
      )}
      <Input
        type="search"
        aria-label="Key to follow"
        placeholder="Follow a key"
        list={list}
        maxLength={1024}
        value={chosen}
        onChange={onFollow}
        className="h-7 max-w-36 min-w-36"
      />
      <datalist id={list}>
        {[...keys].sort().map((key) => (
          <option key={key} value={key} />
        ))}
      </datalist>
      <DiskMenu node={node} />
    </>
  );
}

const MENU_NOTE_CLASS = 'max-w-64 px-2 pb-1.5 text-xs text-ink-2';
const FILES: readonly (readonly [DamagedFile, string])[] = [
  ['log', 'the log'],
  ['manifest', 'the MANIFEST'],
  ['table', 'the newest SSTable'],
];

function DiskMenu({ node }: { readonly node: NodeId }) {
  const { exportDisk, importDisk, flipBit } = useActions();
  const input = useRef<HTMLInputElement>(null);
  const canAct = useCanAct();
  const isLive = useViewSelector(({ view }) => view.nodes.get(node)?.state === 'live');
  const hasTables = useViewSelector(({ view }) => (view.storage.get(node)?.tables.length ?? 0) > 0);

  return (
    <>
      <Menu
        trigger={
          <Button size="small">
            Disk <ChevronDown aria-hidden size="0.875rem" />
          </Button>
        }
      >
        <ClusterActionMenuItem onSelect={() => void exportDisk(node)}>Export disk</ClusterActionMenuItem>
        <MenuItem disabled={!canAct || isLive} onSelect={() => input.current?.click()}>
          Import disk…
        </MenuItem>
        <p className={MENU_NOTE_CLASS}>
          Import takes a zip of a Ringside node’s LevelDB directory.{' '}
          {isLive ? `${node} must be down first.` : 'It replaces all data on the node.'}
        </p>
        {FILES.map(([file, label]) => (
          <MenuItem
            key={file}
            disabled={!canAct || (file === 'table' && !hasTables)}
            onSelect={() => void flipBit(node, file)}
          >
            Flip a bit in {label}
          </MenuItem>
        ))}
        <p className={MENU_NOTE_CLASS}>
          Simulates disk corruption; {node} {isLive ? 'restarts with the corrupt file' : 'will detect it on startup'}.
        </p>
      </Menu>
      <FileInput
        ref={input}
        accept=".zip"
        label={`Zip to import as the disk of ${node}`}
        onFiles={([file]) => void importDisk(node, file)}
      />
    </>
  );
}
