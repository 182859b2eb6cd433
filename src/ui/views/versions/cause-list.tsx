// Lists the events that caused a sibling, an overwritten write or a stale read. Clicking one seeks to it.
import { create } from 'zustand';
import type { LabTime, RequestId } from '../../../base/ids';
import { useUiStore, type ViewPosition } from '../../state/ui-store';
import { MomentRow } from '../common/moment-row';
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
  const visit = (at: LabTime, selectedRequest: RequestId | undefined) => {
    const { select, goTo } = useUiStore.getState();
    const position = { at };
    useVisit.setState({ name, explanation, position });
    select({ selectedKey: name, selectedRequest });
    goTo(position);
  };

  return (
    <section aria-label="Causes" data-part="causes">
      <h3 className="font-semibold">{title}</h3>
      <ol className="mt-0.5">
        {causes.map(({ at, text, request }) => (
          <MomentRow key={text} at={at} aria-current={at === visitedAt} onClick={() => visit(at, request)}>
            {text}
          </MomentRow>
        ))}
      </ol>
    </section>
  );
}
