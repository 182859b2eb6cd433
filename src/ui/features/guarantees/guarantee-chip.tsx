// Shows one guarantee's status. Its popover lists the relevant events, each linking to its time and key.
import { Check, CircleDashed, CircleHelp, Hourglass, type LucideIcon, X } from 'lucide-react';
import type { GuaranteeState } from '../../../checks/guarantee-status';
import { Popover } from '../../components/popover';
import { clockText } from '../../format/numbers';
import { useUiStore } from '../../state/ui-store';

const STYLES: Readonly<
  Record<GuaranteeState['state'], { readonly icon: LucideIcon; readonly ink: string; readonly word: string }>
> = {
  holds: { icon: Check, ink: 'text-ok', word: '' },
  broken: { icon: X, ink: 'text-bad', word: 'violated' },
  'not-yet': { icon: Hourglass, ink: 'text-warn', word: 'pending' },
  undecided: { icon: CircleHelp, ink: 'text-ink-2', word: 'inconclusive' },
  'not-checked': { icon: CircleDashed, ink: 'text-ink-2', word: 'not checked' },
};

export function GuaranteeChip({ guarantee }: { readonly guarantee: GuaranteeState }) {
  const { icon: Icon, ink, word } = STYLES[guarantee.state];
  // All chips start in this state. With the words on each, the row would wrap and move the ring.
  const isUnchecked = guarantee.state === 'not-checked';
  return (
    <Popover
      label={guarantee.name}
      className="max-h-44 w-96 max-w-[calc(100vw-1rem)] overflow-auto p-3"
      trigger={
        <button
          type="button"
          data-promise={guarantee.state}
          title={isUnchecked ? 'Not checked' : undefined}
          className="inline-flex min-h-7 items-center gap-1.5 rounded-full border border-line bg-panel px-2.5 text-xs hover:bg-raised"
        >
          <Icon aria-hidden size="0.875rem" className={ink} />
          <span className={isUnchecked ? 'text-ink-2' : undefined}>{guarantee.name}</span>
          {word !== '' && <span className={isUnchecked ? 'sr-only' : `font-medium ${ink}`}>{word}</span>}
        </button>
      }
    >
      {(close) => (
        <>
          <p className="font-medium">{guarantee.meaning}</p>
          {guarantee.because !== undefined && <p className={`mt-1 break-words ${ink}`}>{guarantee.because}</p>}
          {guarantee.state !== 'undecided' && (
            <p className="mt-1 text-xs text-ink-2">
              {isUnchecked
                ? 'Not checked: no request since the page loaded has tested this guarantee.'
                : `Checked ${guarantee.examined}.`}
            </p>
          )}
          <RelatedEvents moments={guarantee.moments} onGo={close} />
        </>
      )}
    </Popover>
  );
}

function RelatedEvents({ moments, onGo }: Pick<GuaranteeState, 'moments'> & { readonly onGo: () => void }) {
  const { select, goTo } = useUiStore.getState();
  const seekTo = ({ at, key, node }: (typeof moments)[number]) => {
    select({ selectedKey: key, selectedNode: node, selectedRequest: undefined });
    goTo({ at });
    onGo();
  };
  return (
    <ul className="-mx-1.5 mt-2">
      {moments.map((moment) => (
        <li key={`${moment.at} ${moment.node} ${moment.sentence}`}>
          <button
            type="button"
            title="Go to this moment"
            onClick={() => seekTo(moment)}
            className="flex w-full gap-2 rounded-md px-1.5 py-1 text-left text-xs hover:bg-raised"
          >
            <span className="shrink-0 font-mono text-ink-2">{clockText(moment.at)}</span>
            <span className="min-w-0 break-words">{moment.sentence}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}
