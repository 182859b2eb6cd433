// Explains a full, failed, corrupt or replaced disk and its effect on the node.
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import type { ClusterView, StorageView } from '#simulator/trace/views/views.ts';
import { Button } from '../../components/button';
import { useActions, useViewSelector } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { bytesText, clockText } from '../../format/numbers';

export function DiskNotices({ node }: { readonly node: NodeId }) {
  const { wipeNode } = useActions();
  const canAct = useCanAct();
  const state = useViewSelector(({ view }) => view.nodes.get(node));
  const storage = useViewSelector(({ view }) => view.storage.get(node));
  const replaced = useViewSelector(({ view }) => replacedDiskText(view, node));
  return (
    <>
      {replaced !== undefined && <p className="mb-2 text-xs text-bad">{replaced}</p>}
      {state?.full !== undefined && (
        <p className="mb-2 text-xs text-bad">
          The disk is full: {node} still serves reads but rejects writes. {state.full.reason}
        </p>
      )}
      {state?.state === 'crashed' && (
        <div className="mb-2 space-y-2 text-xs text-bad">
          <p>
            {node} is down: {state.reason ?? 'reason unknown'}
          </p>
          <Button size="small" disabled={!canAct} onClick={() => void wipeNode(node)}>
            Wipe its disk
          </Button>
        </div>
      )}
      {storage?.flipped !== undefined && (
        <p className="mb-2 text-xs text-warn">
          One bit of {storage.flipped.file} was flipped at {clockText(storage.flipped.at)}. {node} will detect the
          corruption when it starts.
        </p>
      )}
      {storage !== undefined && storage.corruptions.length > 0 && <CorruptionList storage={storage} />}
    </>
  );
}

function CorruptionList({ storage: { corruptions, unreadable } }: { readonly storage: StorageView }) {
  const restored = unreadable.filter(({ backAt }) => backAt !== undefined).length;
  return (
    <details aria-label="Corruption" className="mb-2 text-xs wrap-anywhere">
      <summary className="text-bad">
        Corruption in {corruptions.at(-1)?.where}
        {unreadable.length > 0 && `: ${restored} of ${countOf(unreadable.length, 'unreadable key')} restored`}
      </summary>
      <ul className="mt-1 space-y-1">
        {corruptions.map(({ where, detail, at }) => (
          <li key={`${at} ${where}`} className="text-bad">
            {clockText(at)} {where} {detail}
          </li>
        ))}
        {unreadable.map(({ key, at, backAt }) => (
          <li key={`${at} ${key}`} className={backAt === undefined ? 'text-bad' : 'text-ink-2'}>
            {clockText(at)}{' '}
            <span translate="no" className="font-mono">
              {key}
            </span>{' '}
            could not be read
            {backAt === undefined ? ': it will be restored from another replica' : `; restored at ${clockText(backAt)}`}
          </li>
        ))}
      </ul>
    </details>
  );
}

function replacedDiskText({ storage, nodes, cluster }: ClusterView, node: NodeId): string | undefined {
  const putAside = storage.get(node)?.putAside;
  if (putAside === undefined) return undefined;
  const { damage, files, bytes, at } = putAside;
  const { rebuilding, keys = 0 } = nodes.get(node) ?? {};
  const filling = cluster.settings?.antiEntropy
    ? 'the other replicas are restoring its data'
    : 'reads and writes are repopulating it';
  const progress =
    rebuilding === undefined && cluster.settings?.antiEntropy
      ? 'and was rebuilt from the other replicas'
      : `and ${filling}: ${countOf(keys, 'key')} so far`;
  return `Disk corruption was detected at ${clockText(at)}: ${damage}. ${node} switched to an empty disk, ${progress}. A disk export also includes the corrupt disk (${countOf(files, 'file')}, ${bytesText(bytes)}).`;
}
