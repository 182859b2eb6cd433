// Renders the open dialog, at most one at a time. The laboratory's are listed here, and the others in their product's entry.

import { useEffect } from 'react';
import { lazyComponent } from '../browser/lazy-component';
import { CommandPalette } from '../command-palette/command-palette';
import { useViewSelector } from '../context/lab-context';
import { useProducts } from '../context/products';
import { ClockAndDiskDialog } from '../faults/clock-and-disk-dialog';
import { CutLinkDialog } from '../faults/cut-link-dialog';
import { PartitionDialog } from '../faults/partition-dialog';
import { GlossaryDialog } from '../help/glossary-dialog';
import { HelpDialog } from '../help/help-dialog';
import { AddNodeDialog } from '../membership/add-node-dialog';
import { RemoveNodeDialog } from '../membership/remove-node-dialog';
import { PlacementDialog } from '../placement/placement-dialog';
import { CalculatorDialog } from '../quorum-calculator/calculator-dialog';
import { ResolveDialog } from '../resolve/resolve-dialog';
import { SavedRunsDialog } from '../saved-runs/saved-runs-dialog';
import { NewClusterDialog } from '../settings/new-cluster-dialog';
import { SettingsDialog } from '../settings/settings-dialog';
import { ShareDialog } from '../sharing/share-dialog';
import { SlidesDialog } from '../slides/slides-dialog';
import { type Dialog, type LabDialog, useUiStore } from '../state/ui-store';

const ImportDialog = lazyComponent(async () => (await import('../file-import/import-dialog')).ImportDialog);

/** The dialogs that need only `onClose`. */
const DIALOGS = {
  help: HelpDialog,
  palette: CommandPalette,
  settings: SettingsDialog,
  'new-cluster': NewClusterDialog,
  runs: SavedRunsDialog,
  data: ImportDialog,
  cut: CutLinkDialog,
  partition: PartitionDialog,
  glossary: GlossaryDialog,
  'what-if': CalculatorDialog,
  placement: PlacementDialog,
  resolve: ResolveDialog,
};

const isLabDialog = (dialog: Dialog): dialog is LabDialog => !dialog.includes('/');

/** `onClose` is undefined while no dialog is open. */
export function DialogHost({ onClose }: { readonly onClose: (() => void) | undefined }) {
  useDeselectRemovedNode();
  const products = useProducts();
  const dialog = useUiStore((ui) => ui.dialog);
  const node = useUiStore((ui) => ui.selectedNode);
  if (dialog === undefined || onClose === undefined) return null;

  const OfProduct = products.map(({ dialogs }) => dialogs?.[dialog]).find((found) => found !== undefined);
  if (OfProduct !== undefined) return <OfProduct onClose={onClose} />;
  if (!isLabDialog(dialog)) return null;

  switch (dialog) {
    case 'share':
      return <ShareDialog slidesDialog={(run) => <SlidesDialog run={run} onClose={onClose} />} onClose={onClose} />;
    case 'add-node':
      return <AddNodeDialog replaces={undefined} onClose={onClose} />;
    case 'replace-node':
      return node === undefined ? null : <AddNodeDialog key={node} replaces={node} onClose={onClose} />;
    case 'remove-node':
      return node === undefined ? null : <RemoveNodeDialog node={node} onClose={onClose} />;
    case 'conditions':
      return node === undefined ? null : <ClockAndDiskDialog key={node} node={node} onClose={onClose} />;
  }
  const Shown = DIALOGS[dialog];
  return <Shown onClose={onClose} />;
}

const NODE_DIALOGS: ReadonlySet<Dialog | undefined> = new Set<Dialog>(['replace-node', 'remove-node', 'conditions']);

/** Clears the selection and closes any node dialog when the selected node leaves the cluster. */
function useDeselectRemovedNode(): void {
  const selected = useUiStore((ui) => ui.selectedNode);
  // `view.nodes` is empty before the first event, which does not mean that the node has left.
  const hasLeft = useViewSelector(
    ({ view, live }) => live && selected !== undefined && view.nodes.size > 0 && !view.nodes.has(selected),
  );
  useEffect(() => {
    if (!hasLeft) return;
    const { dialog, choose, select } = useUiStore.getState();
    select({ selectedNode: undefined });
    if (NODE_DIALOGS.has(dialog)) choose({ dialog: undefined });
  }, [hasLeft]);
}
