// The card shown on a first visit: what Ringside is, three ways to start, and a suggested experiment.

import { Bug, GraduationCap, type LucideIcon, Play } from 'lucide-react';
import { preferenceListOf } from '../../../../lab/settings/ring-queries';
import { navigate } from '../../../browser/address';
import { mayFocusOnArrival } from '../../../browser/embedding';
import { Button } from '../../../components/button';
import { NodeName } from '../../../components/node-name';
import { useLab, useViewSelector } from '../../../context/lab-context';
import { useActiveClientForm } from '../../../state/clients';
import { COURSE_ROUTE, DEBUG_CONFLICT_ROUTE, DEMO_ROUTE } from '../../../state/routes';
import { useUiStore } from '../../../state/ui-store';
import { MAX_NODES_WITH_LINKS } from '../../../views/ring/geometry/ring-geometry';

/** `compact` is for small screens, where the card goes above or beside the ring. */
export function WelcomeCard({ compact = false }: { readonly compact?: boolean }) {
  const choose = useUiStore((ui) => ui.choose);
  const uses: readonly Use[] = [
    {
      icon: Play,
      label: 'Watch the demo',
      detail: 'A partition, a conflict and its repair, in one minute.',
      open: () => navigate(DEMO_ROUTE),
    },
    {
      icon: GraduationCap,
      label: 'Take the course',
      detail: 'Short lessons and exercises, from hashing to quorums.',
      open: () => navigate(COURSE_ROUTE),
    },
    {
      icon: Bug,
      label: 'Debug a conflict',
      detail: 'Check your merge function against your own data.',
      open: () => navigate(DEBUG_CONFLICT_ROUTE),
    },
  ];

  return (
    <aside
      aria-label="Welcome"
      className={`flex flex-col bg-panel ${compact ? 'max-h-[45%] shrink-0 gap-1.5 border-b border-line px-2 py-1.5 low:max-h-none low:flex-1 low:border-b-0' : 'gap-3 p-3.5'} overflow-y-auto`}
    >
      <h2 ref={takeUnusedFocus} tabIndex={-1} className={`font-semibold outline-none ${compact ? '' : 'text-sm'}`}>
        Ringside runs a Dynamo-style distributed database in your browser, so you can break it and watch it recover.
      </h2>
      <div className={compact ? 'flex flex-wrap gap-1' : 'grid gap-2'}>
        {uses.map((use, i) =>
          compact ? (
            <Button
              key={use.label}
              look={i === 0 ? 'primary' : 'plain'}
              size="tiny"
              className="h-8 grow text-xs"
              onClick={use.open}
            >
              {use.label}
            </Button>
          ) : (
            <UseCaseButton key={use.label} {...use} />
          ),
        )}
      </div>
      <p className="text-ink-2">
        {!compact && (
          <>
            <strong className="font-semibold text-ink">Or cut a link, then write.</strong> <SuggestedCut />, press Put,
            and see which replicas respond.{' '}
          </>
        )}
        <Button look="link" onClick={() => choose({ promptDismissed: true })}>
          Show all controls
        </Button>
      </p>
    </aside>
  );
}

/** A first visit begins at this card, so that the first three presses of Tab reach the ways to start. */
function takeUnusedFocus(heading: HTMLElement | null): void {
  if (document.activeElement === document.body && mayFocusOnArrival()) heading?.focus({ preventScroll: true });
}

interface Use {
  readonly icon: LucideIcon;
  readonly label: string;
  readonly detail: string;
  readonly open: () => void;
}

function UseCaseButton({ icon: Icon, label, detail, open }: Use) {
  return (
    <button
      type="button"
      onClick={open}
      className="flex items-center gap-3 rounded-xl border border-line px-3 py-2 text-left hover:border-accent hover:bg-raised"
    >
      <Icon aria-hidden size="1.25rem" className="shrink-0 text-accent" />
      <span>
        <span className="block text-sm font-semibold">{label}</span>
        <span className="text-ink-2">{detail}</span>
      </span>
    </button>
  );
}

/** Suggests a link between two replicas of the client form's key, because most other cuts would not affect the put. */
function SuggestedCut() {
  const { config } = useLab();
  const { key } = useActiveClientForm();
  const changes = useViewSelector(({ view }) => view.ring.changes);
  const hasAllLines = useViewSelector(({ view }) => view.nodes.size <= MAX_NODES_WITH_LINKS);
  const [first, second] = preferenceListOf(config, key, changes);
  if (first === undefined || second === undefined) return 'Click the link between two nodes';
  return hasAllLines ? (
    <>
      Click the link between <NodeName node={first} /> and <NodeName node={second} />
    </>
  ) : (
    <>
      Select <NodeName node={first} />, then its link to <NodeName node={second} />
    </>
  );
}
