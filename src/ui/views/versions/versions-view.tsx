// The Versions view: one key's version graph, the comparison of two clocks, what each replica held, and the causes of
// a conflict or a stale read.
import { useActions, useLab } from '../../context/lab-context';
import { inspectKey } from '../../state/clients';
import { useUiStore } from '../../state/ui-store';
import { ViewFrame } from '../common/view-frame';
import { CauseList, useVisitedExplanation } from './cause-list';
import { headlineOf, KEY } from './headline';
import { KeyChooser } from './key-chooser';
import { KeyPicture } from './key-picture';
import { PreferenceList } from './preference-list';
import { useKeyModel, useShownKey } from './use-key-model';

export function VersionsView() {
  const name = useShownKey();
  const action = useConflictAction(name ?? 'cart:alice');
  if (name !== undefined) return <KeyVersions name={name} />;
  return (
    <ViewFrame
      name="versions"
      headline="No key has been written yet"
      detail="Put a key to see its versions and which replicas hold them."
      action={action}
    />
  );
}

function KeyVersions({ name }: { readonly name: string }) {
  const followed = useKeyModel(name);
  const action = useConflictAction(name);
  const { model, caveat } = followed;
  const visited = useVisitedExplanation(name);
  const isEmpty = model.key.versions.size === 0;
  const absence = `No version of ${KEY} ${caveat === undefined ? 'has been written yet' : 'is known'}`;
  const { headline, detail } = isEmpty ? { headline: absence, detail: '' } : headlineOf(model);
  const [before, after] = headline.split(KEY);
  return (
    <ViewFrame
      name="versions"
      headline={
        <>
          {before}
          <KeyChooser shown={name} />
          {after}
        </>
      }
      detail={[detail, caveat].join(' ').trim() || undefined}
      action={isEmpty ? action : undefined}
    >
      {!isEmpty && <KeyPicture key={name} followed={followed} />}
      {isEmpty && (visited ? <CauseList name={name} explanation={visited} /> : <PreferenceList model={model} />)}
    </ViewFrame>
  );
}

/** Two clients change the same version of a cart through different replicas. */
function useConflictAction(key: string) {
  const { config } = useLab();
  const actions = useActions();
  const write = async () => {
    const [first = 'phone', second = first === 'laptop' ? 'phone' : 'laptop'] = useUiStore.getState().clients;
    inspectKey(key);
    const base = await actions.put(first, key, ['pen'], {});
    if (base?.context === undefined) return;
    const [via, otherVia = via] = base.replicas.flatMap(({ node, state }) => (state === 'acknowledged' ? node : []));
    const optionsVia = (node: string | undefined) => ({ context: base.context as string, ...(node && { via: node }) });
    await Promise.all([
      actions.put(first, key, ['pen', 'ink'], optionsVia(via)),
      actions.put(second, key, ['pen', 'cup'], optionsVia(otherVia)),
    ]);
  };
  const keepsSiblings = config.consistency !== 'cp' && config.conflicts !== 'last-write-wins';
  return { label: keepsSiblings ? 'Create two siblings' : 'Make two concurrent writes', run: () => void write() };
}
