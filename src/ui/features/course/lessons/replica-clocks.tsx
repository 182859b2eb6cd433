// Shows the versions of the selected key that each node stores, with their vector clocks as a row of counters.
// Under last-write-wins it shows their timestamps instead.
import { shortValue, valuesOfKey } from '../../../../trace/text/short-value';
import { MarkedText } from '../../../components/marked-text';
import { useView } from '../../../context/lab-context';
import { useUiStore } from '../../../state/ui-store';
import { MAX_STAMP_NODES, VersionStamp } from '../../../views/ring/cards/version-stamp';

export function ReplicaClocks() {
  const { view } = useView();
  const key = view.versions.get(useUiStore((ui) => ui.selectedKey) ?? '');
  const nodes = [...view.nodes.keys()].slice(0, MAX_STAMP_NODES);
  return (
    <div className="flex shrink-0 justify-center gap-2 px-2 pt-2 sm:gap-6">
      {nodes.map((node) => (
        <section
          key={node}
          aria-label={`Versions on ${node}`}
          className="min-h-[min(7.5rem,14vh)] max-w-96 min-w-0 flex-1 rounded-xl border border-line bg-panel px-2 py-1 sm:px-3 sm:text-[clamp(0.8125rem,2.3vh,1.125rem)]"
        >
          <h3 className="text-[0.85em] text-ink-2">
            <strong className="font-semibold text-ink">{node}</strong> stores
          </h3>
          {key?.holders.get(node)?.holds.map((id) => {
            const { value } = key.versions.get(id) ?? {};
            return (
              <p key={id} className="flex flex-wrap items-center justify-between gap-x-2 py-0.5">
                <span className="truncate font-medium">
                  <MarkedText short={shortValue(value, valuesOfKey(view, key.key), 28)} />
                </span>
                <VersionStamp keyName={key.key} id={id} />
              </p>
            );
          })}
        </section>
      ))}
    </div>
  );
}
