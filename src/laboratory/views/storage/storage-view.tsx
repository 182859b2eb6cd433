// The Storage view: one node's memtables, log and SSTables, and the latest operation's way through them.

import { ChevronDown } from 'lucide-react';
import { useContext, useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import type { DamagedFile } from '#simulator/lab/api/lab-api.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { isClientTombstone } from '#simulator/trace/headlines/read-steps.ts';
import { operationInProgressText, storageHeadlineText } from '#simulator/trace/headlines/storage-headline.ts';
import { nodesText } from '#simulator/trace/story/statements/wording.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { ignoreDoubleClick } from '../../browser/single-click';
import { Button } from '../../components/button';
import { FileInput, PlainSelect } from '../../components/fields';
import { GlossaryText } from '../../components/glossary-text';
import { Menu } from '../../components/menu';
import { ClusterActionMenuItem, MenuItem } from '../../components/menu-item';
import { useActions, useLab, useViewSelector } from '../../context/lab-context';
import { useNodes } from '../../context/nodes';
import { useCanAct, usePage } from '../../context/page-context';
import { useNarration } from '../../context/use-narration';
import { bytesText } from '../../format/numbers';
import type { DiagramPart } from '../../guidance/parts';
import type { ShownView } from '../../playback/view-source';
import { MainDiagram, OnSlide, useScreen, useShows } from '../../screen/use-screen';
import { storageNode } from '../../selectors/subject';
import { userKeys } from '../../selectors/user-keys';
import { useLoadingPicture } from '../../state/loading-pictures';
import { setKey } from '../../state/selected-key';
import { useUiStore } from '../../state/ui-store';
import { useCaptionBeat, useSubject } from '../common/use-subject';
import { useDetail, ViewFrame } from '../common/view-frame';
import { nodeTile } from '../picture/node-box';
import { compactionsOf } from './compaction-loader';
import { DiskNotices } from './disk-notices';
import { EngineDetails } from './engine-details';
import { EngineDiagram, type EngineScene } from './engine-diagram';
import { BloomLegend } from './filter-card';
import { type EngineSnapshot, storageStep, storageSubject } from './storage-model';
import { allListedEntries, type StoragePicture } from './storage-picture';
import { EXPLANATIONS, graceLeftMs } from './storage-text';
import { useEngineSnapshot } from './use-engine-snapshot';

const DETAILS: readonly DiagramPart[] = ['metadata', 'filter', 'bloom', 'range', 'legend'];
const MAX_TILES = 5;

export function StorageView() {
  const { config, trace } = useLab();
  const nodes = useNodes();
  const displayed = useSubject();
  // A move through the story changes the key, and keeps the node.
  const selectedKey = useUiStore((ui) => ui.narratedKey);
  const changes = useViewSelector(({ view }) => view.ring.changes);
  const replicas = useMemo(
    () => (displayed.key === undefined ? [] : preferenceListOf(config, displayed.key, changes)),
    [config, displayed.key, changes],
  );

  const isGuided = useContext(MainDiagram);
  // Like the story, the laboratory keeps the node of the present while the user goes back.
  const node = useViewSelector(({ view }) => {
    const cluster = { view: isGuided ? view : trace.latest(), nodes, settings: config };
    return storageNode(cluster, { node: displayed.node, key: selectedKey }, isGuided);
  });

  return node && <NodeStorage {...{ node, nodes, replicas }} />;
}

interface NodeStorageProps {
  readonly node: NodeId;
  readonly nodes: readonly NodeId[];
  /** The selected key's home replicas. */
  readonly replicas: readonly NodeId[];
}

/** Returns the engine as the caption describes it, and what the last inspection found. */
function useScene(node: NodeId, omitted: readonly DiagramPart[], isMainDiagram: boolean) {
  const selection = useSubject();
  const caption = useCaptionBeat();
  const beats = useNarration((story) => story.beats);
  const position = beats.findIndex(({ id }) => id === caption?.id);
  const upcoming = position === -1 ? [] : beats.slice(position + 1);
  const followsGets = useScreen(({ guide }) => guide !== undefined);
  const asked = useViewSelector(
    useShallow(({ view }: ShownView) =>
      storageSubject({ view, selection, caption }, node, { nextCaption: upcoming[0], followsGets }),
    ),
  );

  const { snapshot, isBusy } = useEngineSnapshot(asked, omitted, caption && `${caption.at}`);
  const loader = compactionsOf(useLab());
  useSyncExternalStore(loader.subscribe, () => loader.revision);
  const step = storageStep({ caption, upcoming }, { asked, omitted, isMainDiagram }, snapshot, loader);
  const { headline, compaction } = step;
  const engine = snapshot?.engine?.storage.imported === undefined ? snapshot?.engine : undefined;
  const fresh = engine && headline && { ...step, headline, picture: engine.picture, at: snapshot?.operationAt };

  // While a compaction's entries load, the engine stays as it was before it.
  const isLoading = compaction?.isLoading === true;
  useLoadingPicture(isLoading);
  const earlier = useRef<EngineScene>(undefined);
  const kept = earlier.current?.headline.node === node ? earlier.current : undefined;
  const scene = isLoading ? kept : fresh;
  useEffect(() => {
    earlier.current = scene;
  });

  return { snapshot, headline, scene, isLoading, isBusy: isBusy || isLoading };
}

function NodeStorage({ node, nodes, replicas }: NodeStorageProps) {
  const { mode, omitted } = useDetail(DETAILS);
  const { snapshot, headline, scene, isLoading, isBusy } = useScene(node, omitted, mode === 'main-diagram');
  const storage = snapshot?.engine?.storage;
  const imported = storage?.imported;
  // Nothing else in a brief view says what an engine tombstone is.
  const isExplained = mode !== 'brief' || headline?.kind === 'purged';
  const explanation = headline && isExplained ? EXPLANATIONS[headline.kind] : undefined;
  const hasBits = mode === 'detailed' && scene?.picture.read?.steps.some(({ bloom }) => bloom !== undefined);

  const [isPlaying, onPlaying] = useState(false);
  const headlineText = isPlaying ? operationInProgressText : storageHeadlineText;

  const actions = useActions();
  const isOnSlide = useContext(OnSlide);
  const isInteractive = mode !== 'main-diagram' && !isOnSlide;
  const { watching } = usePage();
  const hasCommands = useShows('operator-commands');
  const isOperated = useShows('view-actions') && hasCommands && isInteractive && !watching;
  const lab = useLab();
  useEffect(() => (isOperated ? compactionsOf(lab).keepReady() : undefined), [lab, isOperated]);

  // An action on a node selects it, so that the view stays on that node when the key changes.
  const stay = () => useUiStore.getState().select({ selectedNode: node });
  const operate = (verb: 'flush' | 'compact') => () => {
    stay();
    void actions[verb](node);
  };
  const selectKey = (key: string) => {
    stay();
    setKey(key);
  };

  return (
    <ViewFrame
      name="storage"
      headline={headline ? headlineText(headline) : `Reading the storage of ${node}…`}
      detail={
        imported
          ? `Imported: ${countOf(imported.records, 'record')} in ${countOf(imported.files, 'file')}, ${bytesText(imported.bytes)}.`
          : explanation && (
              <>
                <GlossaryText text={explanation} /> {hasBits && <BloomLegend />}
              </>
            )
      }
      notices={<Notices {...{ node, replicas }} problem={snapshot?.problem} />}
      controls={<NodeTiles {...{ node, nodes, replicas }} />}
      details="Bloom bits, key ranges, metadata"
      footer={
        <>
          {isOperated && <Shortcuts picture={scene?.picture} />}
          {hasCommands && <DiskMenu node={node} />}
        </>
      }
      isLoading={snapshot === undefined || (isLoading && scene === undefined)}
    >
      {(room) =>
        scene !== undefined && (
          <section aria-label="Engine" aria-busy={isBusy} className="flex grow flex-col">
            <EngineDiagram
              {...{ scene, room, omitted, onPlaying }}
              controls={isOperated ? { flush: operate('flush'), compact: operate('compact') } : undefined}
              onSelect={isInteractive ? selectKey : undefined}
            />
            {mode !== 'brief' && storage && <EngineDetails storage={storage} />}
          </section>
        )
      }
    </ViewFrame>
  );
}

function Notices({ node, replicas, problem }: Omit<NodeStorageProps, 'nodes'> & Pick<EngineSnapshot, 'problem'>) {
  const { key } = useSubject();
  // A key that nobody has used may be half typed.
  const name = useViewSelector(({ view }) =>
    key !== undefined && (view.versions.has(key) || userKeys(view).includes(key))
      ? shortKey(key, view.versions.keys(), 32).text
      : undefined,
  );
  return (
    <div className="-mb-2 empty:hidden">
      <DiskNotices node={node} />
      {name !== undefined && !replicas.includes(node) && (
        <p data-optional="" className="mb-2 font-medium text-warn">
          {node} is not a replica of “{name}”, which belongs on {nodesText(replicas)}.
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

/** A longer wait would take too long to simulate. */
const MAX_SKIPPED_MS = 120_000;
/** After the grace period, the replicas need this long to confirm a tombstone and purge it. */
const PURGE_SECONDS = 5;

/** Offers sample keys to an empty cluster, and skips a short grace period. */
function Shortcuts({ picture }: { readonly picture: StoragePicture | undefined }) {
  const { loadSamples, skipTime } = useActions();
  const canAct = useCanAct();
  const { tombstoneGraceMs } = useLab().config;
  const isEmpty = useViewSelector(({ view }) => view.versions.size === 0) && picture?.levels.length === 0;

  const entries = picture ? allListedEntries(picture) : [];
  const tombstones = entries.filter(
    (entry) => entry.key.startsWith('d/') && isClientTombstone(entry) && !entry.isShadowed,
  );
  const seconds = useViewSelector(({ view, at }) => {
    const waits = tombstones.map((entry) => graceLeftMs(entry, view, at, tombstoneGraceMs));
    return Math.ceil(Math.max(0, ...waits.filter((ms) => ms <= MAX_SKIPPED_MS)) / 1000);
  });

  return (
    <>
      {isEmpty && (
        <Button size="small" disabled={!canAct} onClick={() => void loadSamples()}>
          Write sample keys
        </Button>
      )}
      {seconds > 0 && (
        <Button
          size="small"
          disabled={!canAct}
          onClick={ignoreDoubleClick(() => void skipTime(seconds + PURGE_SECONDS))}
        >
          Skip the grace period
        </Button>
      )}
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
