// The state of each guarantee with its evidence, and the writes that were lost.

import { Check, CircleDashed, CircleHelp, Hourglass, type LucideIcon, TriangleAlert, X } from 'lucide-react';
import { useMemo } from 'react';
import type { GuaranteeState } from '#simulator/checks/guarantee-status.ts';
import { lostWrites, type WriteFate } from '#simulator/trace/facts/write-fate.ts';
import { byLabelledName, fateText } from '#simulator/trace/story/fate-text.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { useLab, useViewSelector, useViewSource } from '../context/lab-context';
import { clockText } from '../format/numbers';
import { setKey } from '../state/selected-key';
import { showTab, useUiStore } from '../state/ui-store';
import type { GuaranteeSnapshot } from './guarantee-monitor';

interface Style {
  readonly icon: LucideIcon;
  readonly ink: string;
  readonly word: string;
  /** The indicator's colours while this is the most important state. */
  readonly look: string;
}

const PLAIN = 'border-line bg-panel';
export const STYLES: Readonly<Record<GuaranteeState['state'], Style>> = {
  broken: { icon: X, ink: 'text-bad', word: 'violated', look: 'border-bad bg-bad font-semibold text-bg' },
  lost: { icon: X, ink: 'text-bad', word: 'data lost', look: 'border-bad bg-bad font-semibold text-bg' },
  'not-yet': {
    icon: Hourglass,
    ink: 'text-warn',
    word: 'pending',
    look: `${PLAIN} font-medium text-ink`,
  },
  exempt: { icon: TriangleAlert, ink: 'text-warn', word: 'exception applied', look: `${PLAIN} text-warn` },
  undecided: { icon: CircleHelp, ink: 'text-ink-2', word: 'inconclusive', look: `${PLAIN} text-ink-2` },
  holds: { icon: Check, ink: 'text-ok', word: 'holds', look: `${PLAIN} text-ok` },
  'not-checked': { icon: CircleDashed, ink: 'text-ink-2', word: 'not checked', look: `${PLAIN} text-ink-2` },
};

interface GuaranteeListProps {
  readonly snapshot: GuaranteeSnapshot;
  readonly losses: readonly WriteFate[];
  /** Called when the user follows a link to a moment or a key. */
  readonly onGo: () => void;
}

export function GuaranteeList({ snapshot: { guarantees, without }, losses, onGo }: GuaranteeListProps) {
  const isAfterReload = useViewSelector(({ view }) => view.cluster.session > 1);

  return (
    <div className="divide-y divide-line *:py-2.5">
      {losses.length > 0 && <Losses losses={losses} onGo={onGo} />}
      {guarantees.length === 0 && <p>{without ?? 'No request has tested a guarantee yet.'}</p>}
      {guarantees.length > 0 && isAfterReload && (
        <p className="text-ink-2">The checks below cover only the time since the page was reloaded.</p>
      )}
      {guarantees.map((guarantee) => (
        <GuaranteeDetails key={guarantee.name} guarantee={guarantee} onGo={onGo} />
      ))}
    </div>
  );
}

export function useLosses(snapshot: GuaranteeSnapshot): readonly WriteFate[] {
  const currentView = useCurrentView();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the checks' pace also limits this scan
  return useMemo(() => {
    const view = currentView();
    return lostWrites(view, new Set([...view.requests.recent.values()].map(({ key }) => key)));
  }, [snapshot]);
}

/** The live view on the page can lag behind the checks, so the present is read from the trace. */
function useCurrentView() {
  const { trace } = useLab();
  const source = useViewSource();
  return () => (source.snapshot().live ? trace.latest() : source.snapshot().view);
}

const MAX_LOSSES = 20;

/** Each loss with its cause. Selecting one opens its key in Versions. */
function Losses({ losses, onGo }: { readonly losses: readonly WriteFate[]; readonly onGo: () => void }) {
  const view = useCurrentView()();
  const open = ({ key, version }: WriteFate) => {
    setKey(key);
    useUiStore.getState().select({ selectedRequest: version.request });
    showTab('versions');
    onGo();
  };
  return (
    <ul aria-label="Lost writes" className="-mx-1.5">
      {losses.slice(-MAX_LOSSES).map((fate) => (
        <li key={`${fate.key} ${fate.version.id}`}>
          <button
            type="button"
            title="Show in Versions"
            onClick={() => open(fate)}
            className="w-full rounded-md px-1.5 py-1 text-left text-bad wrap-anywhere hover:bg-raised"
          >
            {shortKey(fate.key, view.versions.keys()).text}: {fateText(fate, byLabelledName(view, fate.key))}
          </button>
        </li>
      ))}
    </ul>
  );
}

function GuaranteeDetails({ guarantee, onGo }: { readonly guarantee: GuaranteeState; readonly onGo: () => void }) {
  const { name, state, meaning, because, examined, moments } = guarantee;
  const { icon: Icon, ink, word } = STYLES[state];
  return (
    <details data-promise={state} open={state !== 'holds' && state !== 'not-checked'}>
      <summary className="flex items-center gap-1.5">
        <Icon aria-hidden size="0.875rem" className={ink} />
        <span className="flex-1 font-medium">{name}</span> <span className={ink}>{word}</span>
      </summary>
      <p className="mt-1 text-ink-2">{meaning}</p>
      {because !== undefined && <p className={`mt-1 break-words ${ink}`}>{because}</p>}
      {state !== 'undecided' && (
        <p className="mt-1 text-xs text-ink-2">
          {state === 'not-checked'
            ? 'Not checked: no request since the page loaded has tested this guarantee.'
            : `Checked ${examined}.`}
        </p>
      )}
      <RelatedEvents moments={moments} onGo={onGo} />
    </details>
  );
}

function RelatedEvents({ moments, onGo }: Pick<GuaranteeState, 'moments'> & { readonly onGo: () => void }) {
  const { select, goTo } = useUiStore.getState();
  const seekTo = ({ at, key, node }: (typeof moments)[number]) => {
    goTo({ at });
    if (key !== undefined) setKey(key);
    select({ selectedNode: node, selectedRequest: undefined });
    onGo();
  };
  return (
    <ul className="-mx-1.5 mt-1">
      {moments.map((moment) => (
        <li key={`${moment.at} ${moment.node} ${moment.message}`}>
          <button
            type="button"
            title="Go to this moment"
            onClick={() => seekTo(moment)}
            className="flex w-full gap-2 rounded-md px-1.5 py-1 text-left text-xs hover:bg-raised"
          >
            <span className="shrink-0 font-mono text-ink-2">{clockText(moment.at)}</span>
            <span className="min-w-0 break-words">{moment.message}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}
