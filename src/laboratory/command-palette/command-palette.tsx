// The command palette: a searchable list of all actions.
import { Command } from 'cmdk';
import { Dialog } from 'radix-ui';
import { useEffect, useState } from 'react';
import { reportUnlessCancelled } from '../browser/chunk-retry';
import type { BufferedInput } from '../browser/replay-input';
import { useTypeAhead } from '../browser/type-ahead';
import { useCloseWatcher } from '../browser/use-close-watcher';
import { useActions, useLab, useStatus, useView } from '../context/lab-context';
import { useCanAct } from '../context/page-context';
import { useProductList } from '../context/products';
import { paletteGroups } from './palette-groups';
import { type PaletteGroup, paletteMatchScore } from './palette-item';

/**
 * Whether Enter was pressed while no item matches. The key is held back, because a product's matching item may still be
 * loading.
 */
const isEnterWithoutMatch = (input: BufferedInput): boolean =>
  typeof input !== 'string' && input.key === 'Enter' && document.querySelector('[cmdk-item]') === null;

export function CommandPalette({ onClose }: { readonly onClose: () => void }) {
  const lab = useLab();
  const { view } = useView();
  const { transport } = useStatus();
  const [search, setSearch] = useState('');
  useCloseWatcher(onClose);
  const loaded = useLoadedGroups();
  useTypeAhead(loaded.isLoading, onClose, isEnterWithoutMatch);

  const groups = paletteGroups({
    lab,
    view,
    actions: useActions(),
    canAct: useCanAct(),
    playing: transport === 'playing',
    search,
    tools: useProductList('paletteTools'),
    links: useProductList('paletteLinks'),
    groups: loaded.groups,
  });

  return (
    <Command.Dialog
      open
      onOpenChange={(open) => !open && onClose()}
      label="Command palette"
      loop
      filter={paletteMatchScore}
      overlayClassName="fixed inset-0 z-40 bg-black/40"
      contentClassName="fixed top-[12vh] left-1/2 z-50 w-[calc(100vw-1.5rem)] max-w-lg -translate-x-1/2 overflow-hidden rounded-xl border border-line bg-panel shadow-raised"
    >
      <Dialog.Title className="sr-only">Command palette</Dialog.Title>
      <Dialog.Description className="sr-only">Type to find an action, then press Enter.</Dialog.Description>
      <Command.Input
        value={search}
        onValueChange={setSearch}
        placeholder="What do you want to do?"
        className="h-12 w-full border-b border-line bg-transparent px-4 outline-none placeholder:text-ink-2"
      />
      <Command.List className="max-h-[min(24rem,60vh)] overflow-auto p-1.5">
        <Command.Empty className="px-3 py-4 text-ink-2">No matching action.</Command.Empty>
        {groups.map((group) => (
          <Command.Group
            key={group.title}
            heading={group.title}
            className="[&_[cmdk-group-heading]]:px-2.5 [&_[cmdk-group-heading]]:pt-2 [&_[cmdk-group-heading]]:pb-1 [&_[cmdk-group-heading]]:text-xs [&_[cmdk-group-heading]]:text-ink-2"
          >
            {group.items.map((item) => (
              <Command.Item
                key={item.label}
                value={`${group.title} ${item.label}`}
                keywords={[...(item.words ?? [])]}
                disabled={item.disabled === true}
                onSelect={() => {
                  onClose();
                  item.run();
                }}
                className="flex min-h-8 items-center rounded-md px-2.5 data-[disabled=true]:opacity-45 data-[selected=true]:bg-raised"
              >
                <span className="min-w-0 flex-1 truncate">{item.label}</span>
                {item.key !== undefined && <span className="font-mono text-xs text-ink-2">{item.key}</span>}
              </Command.Item>
            ))}
          </Command.Group>
        ))}
      </Command.List>
      {search === '' && (
        <p className="border-t border-line px-4 py-2 text-xs text-ink-2">
          Type to find nodes, keys, speeds, lessons, exercises and terms.
        </p>
      )}
    </Command.Dialog>
  );
}

/** Returns the products' groups. A group is empty until it has loaded, and stays empty if that fails. */
function useLoadedGroups(): { readonly groups: readonly PaletteGroup[]; readonly isLoading: boolean } {
  const sources = useProductList('paletteGroups');
  const [loaded, setLoaded] = useState<ReadonlyMap<string, PaletteGroup['items']>>(new Map());

  useEffect(() => {
    for (const { title, load } of sources) {
      const show = (items: PaletteGroup['items']): void => setLoaded((before) => new Map(before).set(title, items));
      load().then(show, (thrown: unknown) => {
        show([]);
        reportUnlessCancelled(thrown);
      });
    }
  }, [sources]);

  const groups = sources.map(({ title }) => ({ title, items: loaded.get(title) ?? [] }));
  return { groups, isLoading: loaded.size < sources.length };
}
