// Lists the events that caused a sibling, an overwritten write or a stale read. Clicking one seeks to it.
import { create } from 'zustand';
import { clockText } from '../../format/numbers';
import { useUiStore, type ViewPosition } from '../../state/ui-store';
import type { Explanation } from './causes';

const useVisit = create<{ name?: string; explanation?: Explanation; position?: ViewPosition }>(() => ({}));

/** Returns the cause list that the user last clicked, so that it stays visible while the playhead is at that cause. */
export function useLastClickedCauseList(name: string): Explanation | undefined {
  const visit = useVisit();
  const isThere = useUiStore((ui) => ui.viewPosition === visit.position);
  return isThere && visit.name === name ? visit.explanation : undefined;
}

export function CauseList({ name, explanation }: { readonly name: string; readonly explanation: Explanation }) {
  const { title, causes } = explanation;
  const visitedAt = useUiStore(({ viewPosition: now }) =>
    now !== 'live' && now === useVisit.getState().position ? now.at : undefined,
  );
  const { select, goTo } = useUiStore.getState();
  return (
    <section aria-label="Causes" data-part="causes">
      <h3 className="font-semibold">{title}</h3>
      <ol className="mt-0.5">
        {causes.map(({ at, text, request }) => (
          <li key={text}>
            <button
              type="button"
              title="Go to this moment"
              aria-current={at === visitedAt}
              className="flex w-full items-baseline gap-2 rounded-md py-0.5 text-left text-xs hover:bg-raised aria-[current=true]:font-semibold"
              onClick={() => {
                const position = { at };
                useVisit.setState({ name, explanation, position });
                select({ selectedKey: name, selectedRequest: request });
                goTo(position);
              }}
            >
              <span className="min-w-13 shrink-0 text-right text-accent tabular-nums">{clockText(at)}</span>
              <span className="min-w-0 wrap-anywhere">{text}</span>
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}
