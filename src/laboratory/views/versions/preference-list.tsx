// Shows a key's preference list and its first fallback nodes.

import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { Button } from '../../components/button';
import { GlossaryText } from '../../components/glossary-text';
import { NodeName } from '../../components/node-name';
import { setKey } from '../../state/selected-key';
import { useUiStore } from '../../state/ui-store';
import type { KeyModel } from './key-model';

const FALLBACKS_SHOWN = 3;

export function PreferenceList({ model: { name, settings, ringChanges, home } }: { readonly model: KeyModel }) {
  const { select, choose } = useUiStore.getState();
  const ring = ringOf(settings, ringChanges);
  const token = ring.tokenOf(name);
  const showKeyOnRing = () => {
    setKey(name);
    choose({ explained: 'key', phoneTab: 'ring', stage: 'ring' });
  };

  const walk = ring.walk(token).slice(0, home.length + FALLBACKS_SHOWN);
  return (
    <section aria-label="Preference list" data-optional="">
      <div className="flex items-baseline gap-2">
        <h3 className="font-semibold">
          <GlossaryText text="Preference list" />
        </h3>
        <Button look="link" data-controls="" className="text-xs" onClick={showKeyOnRing}>
          Why these nodes?
        </Button>
      </div>
      <ol className="mt-1.5 flex flex-wrap gap-1.5">
        {walk.map((node, index) => {
          const isHomeReplica = index < home.length;
          return (
            <li key={node}>
              <button
                type="button"
                onClick={() => select({ selectedNode: node })}
                className={`rounded-md border px-1.5 py-0.5 text-xs hover:bg-raised ${isHomeReplica ? 'border-line-strong' : 'border-dashed border-line-strong'}`}
              >
                <span className="text-ink-2">{isHomeReplica ? `${index + 1} ` : 'then '}</span>
                <NodeName node={node} />
              </button>
            </li>
          );
        })}
      </ol>
      {ring.slotOf !== undefined && (
        <p className="mt-1.5 text-xs text-ink-2">
          Token mod {ring.tokens.length} = {ring.slotOf(token)}. With modulo placement, the ring shows remainders
          instead of tokens.
        </p>
      )}
    </section>
  );
}
