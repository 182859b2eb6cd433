// The Versions view: one key's version graph, the comparison of two clocks, and what happened at each replica.

import type { NodeId } from '#base/ids.ts';
import { KEY } from '#simulator/trace/headlines/versions-headline.ts';
import { Button } from '../../components/button';
import { NodeName } from '../../components/node-name';
import { useActions, useLab, useViewSelector } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { useViewControls } from '../../context/view-controls';
import { clockText, durationText } from '../../format/numbers';
import { useShows } from '../../screen/use-screen';
import { openResolveDialog } from '../../state/clients';
import { setKey } from '../../state/selected-key';
import { useUiStore } from '../../state/ui-store';
import { ResolveOffer } from '../common/resolve-offer';
import { useSubject } from '../common/use-subject';
import { ViewFrame } from '../common/view-frame';
import { KeyChooser } from './key-chooser';
import type { KeyModel } from './key-model';
import { KeyVersionsLayout } from './key-picture';
import { PreferenceList } from './preference-list';
import { useKeyModel } from './use-key-model';

export function VersionsView() {
  const name = useSubject().key;
  const action = useConflictAction(name ?? 'cart:alice');
  if (name !== undefined) return <KeyVersions name={name} />;
  return (
    <ViewFrame
      name="versions"
      headline="No key is selected"
      detail="Enter a key to see its versions and which replicas hold them."
      action={action}
    >
      <DynamoExampleButton />
    </ViewFrame>
  );
}

function KeyVersions({ name }: { readonly name: string }) {
  const followed = useKeyModel(name);
  const action = useConflictAction(name);
  const { model, headline, detail } = followed;

  const { siblings } = model.summary;
  const isEmpty = model.key.versions.size === 0;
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
      detail={detail === '' ? undefined : <span className="in-[.lesson-stage]:@max-md:hidden">{detail}</span>}
      action={isEmpty ? action : undefined}
      controls={
        siblings.length > 1 ? (
          <>
            <DebugButton name={name} ids={siblings.map(({ id }) => id)} />
            <ResolveButton name={name} />
          </>
        ) : undefined
      }
      notices={!isEmpty && <WallClocks model={model} isLarge={false} />}
      details={isEmpty ? undefined : 'what happened at each replica'}
      footer={<DynamoExampleButton />}
    >
      {(room) =>
        !isEmpty ? (
          <KeyVersionsLayout key={name} {...{ followed, room }} />
        ) : (
          <>
            <WallClocks model={model} isLarge />
            <div data-part="details">
              <PreferenceList model={model} />
              <DynamoExampleButton />
            </div>
          </>
        )
      }
    </ViewFrame>
  );
}

function ResolveButton({ name }: { readonly name: string }) {
  const canAct = useCanAct();
  return (
    <ResolveOffer place="versions">
      <Button look="primary" disabled={!canAct} onClick={() => openResolveDialog({ key: name })}>
        Resolve…
      </Button>
    </ResolveOffer>
  );
}

function DebugButton({ name, ids }: { readonly name: string; readonly ids: readonly string[] }) {
  const isShown = useShows('debug-button');
  const lab = useLab();
  const { debugVersions } = useViewControls();
  if (!isShown || debugVersions === undefined) return null;

  return (
    <Button
      aria-label="Debug this conflict"
      className="in-[.lesson-stage]:hidden in-[.low-stage]:hidden"
      onClick={() => debugVersions(lab, name, ids)}
    >
      Debug
    </Button>
  );
}

function DynamoExampleButton() {
  const { openDynamoExample } = useViewControls();
  if (!useShows('view-actions')) return null;

  return (
    <p data-controls="" data-optional="" className="shrink-0 text-xs in-[.lesson-stage]:hidden">
      <Button look="link" className="min-h-6" onClick={openDynamoExample}>
        Open Dynamo’s example, D1 to D5
      </Button>
    </p>
  );
}

const MAX_CLOCKS = 6;

/** Shows the replicas' wall clocks, but only under last-write-wins and if one of the clocks is skewed. */
function WallClocks({ model: { home, settings }, isLarge }: { readonly model: KeyModel; readonly isLarge: boolean }) {
  const nodes = home.slice(0, MAX_CLOCKS);
  const isSkewed = useViewSelector(({ view }) => nodes.some((node) => view.nodes.get(node)?.clock !== undefined));
  if (!isSkewed || settings.conflicts !== 'last-write-wins') return null;
  const size = isLarge
    ? 'mb-2 in-[.lesson-stage]:my-auto in-[.lesson-stage]:text-[clamp(1.5rem,3.4cqw,2rem)]'
    : 'mb-2 in-[.lesson-stage]:text-[clamp(0.8125rem,2.2cqw,1.5rem)]';
  return (
    <ul aria-label="Wall clocks" data-part="wall-clocks" className={`flex flex-wrap justify-center gap-[1em] ${size}`}>
      {nodes.map((node) => (
        <WallClock key={node} node={node} />
      ))}
    </ul>
  );
}

function WallClock({ node }: { readonly node: NodeId }) {
  const at = useViewSelector((shown) => shown.at);
  const clock = useViewSelector(({ view }) => view.nodes.get(node)?.clock);
  const offsetMs = clock === undefined ? 0 : clock.offsetMs + ((at - clock.setAt) * clock.driftPpm) / 1e9;
  return (
    <li data-part={`node:${node}`} className="rounded-lg border border-line bg-panel px-[0.7em] py-[0.4em] text-center">
      <NodeName node={node} className="font-semibold" />
      ’s clock
      <p className="font-mono text-[1.15em] font-semibold">{clockText(at + Math.round(offsetMs * 1000))}</p>
      <p className={clock === undefined ? 'text-ink-2' : 'font-semibold text-warn'}>
        {clock === undefined ? 'accurate' : `${durationText(Math.abs(offsetMs))} ${offsetMs < 0 ? 'behind' : 'ahead'}`}
      </p>
    </li>
  );
}

/** Returns the action that creates a sample conflict: two clients update one cart through different replicas. */
function useConflictAction(key: string) {
  const { config } = useLab();
  const actions = useActions();
  const writeConflictingCarts = async () => {
    const [first = 'phone', second = first === 'laptop' ? 'phone' : 'laptop'] = useUiStore.getState().clients;
    setKey(key);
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
  return {
    label: keepsSiblings ? 'Create two siblings' : 'Make two concurrent writes',
    run: () => void writeConflictingCarts(),
  };
}
