// Exports and imports a node's disk as a zipped LevelDB directory, and injects bit flips.

import { ChevronDown } from 'lucide-react';
import { useRef } from 'react';
import type { NodeId } from '../../../base/ids';
import type { DamagedFile } from '../../../lab/api/lab-api';
import { Button } from '../../components/button';
import { FileInput } from '../../components/fields';
import { Menu } from '../../components/menu';
import { ClusterActionMenuItem, MenuItem } from '../../components/menu-item';
import { useActions, useViewSelector } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';

const FILES: readonly (readonly [DamagedFile, string])[] = [
  ['log', 'the log'],
  ['manifest', 'the MANIFEST'],
  ['table', 'the newest SSTable'],
];

export function DiskMenu({ node }: { readonly node: NodeId }) {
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
        <p className={NOTE}>
          Import takes a zip of a Ringside node’s LevelDB directory.{' '}
          {isLive ? `Kill ${node} before importing.` : 'It replaces all data on the node.'}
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
        <p className={NOTE}>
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

const NOTE = 'max-w-64 px-2 pb-1.5 text-xs text-ink-2';
