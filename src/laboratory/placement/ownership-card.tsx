// Card that explains which nodes own the selected key or range, and why.
import { X } from 'lucide-react';
import { ownershipOf } from '#simulator/analysis/placement/ownership.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { Announced } from '../announcer/announced';
import { Button } from '../components/button';
import { GlossaryText } from '../components/glossary-text';
import { IconButton } from '../components/icon-button';
import { NodeName } from '../components/node-name';
import { useLab, useQuietView } from '../context/lab-context';
import { isResponsive } from '../selectors/node-conditions';
import { openDialog, useUiStore } from '../state/ui-store';
import { useSubject } from '../views/common/use-subject';
import { explainOwnership } from './ownership-text';

export function OwnershipCard() {
  const { config } = useLab();
  const { view } = useQuietView();
  const explained = useUiStore((ui) => ui.explained);
  const { key } = useSubject();
  const choose = useUiStore((ui) => ui.choose);
  if (explained === undefined || (explained === 'key' && key === undefined)) return null;
  const { changes } = view.ring;
  const ring = ringOf(config, changes);
  const token = explained === 'key' ? ring.tokenOf(key ?? '') : undefined;
  const range = token === undefined ? Number(explained) : ring.arcOf(token);
  if (range >= ring.tokens.length) return null; // the selected range no longer exists
  const ownership = ownershipOf(config, changes, range, (node) => isResponsive(view, node));
  const [owner] = ownership.owners;
  const explanation = explainOwnership(config, ring, ownership, token).join(' ');
  return (
    <aside
      aria-label="Placement explanation"
      className="flex gap-2 rounded-lg border border-accent bg-panel py-1.5 pr-1.5 pl-3"
    >
      <Announced key={explanation} kind="routine" className="min-w-0 flex-1 break-words">
        <strong className="font-semibold">
          Why does {owner !== undefined && <NodeName node={owner} />} own{' '}
          {token === undefined ? (
            'this range'
          ) : (
            <span className="font-mono">{shortKey(key ?? '', view.versions.keys(), 40).text}</span>
          )}
          ?
        </strong>{' '}
        <span className="text-ink-2">
          <GlossaryText text={explanation} />
        </span>{' '}
        <Button look="link" onClick={() => openDialog('placement')}>
          Compare placement strategies
        </Button>
      </Announced>
      <IconButton icon={X} label="Close the explanation" small onClick={() => choose({ explained: undefined })} />
    </aside>
  );
}
