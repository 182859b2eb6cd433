// Shows the active client's causal context for its key, with links to resolve siblings or use the value last read.
import type { RequestsView } from '../../../../trace/views/views';
import { Button } from '../../../components/button';
import { GlossaryText } from '../../../components/glossary-text';
import { useLab, useViewSelector } from '../../../context/lab-context';
import { useCanAct } from '../../../context/page-context';
import { adoptLastValue, canAdoptLastValue } from '../../../state/client-form';
import { changeForm } from '../../../state/clients';
import { openDialog } from '../../../state/ui-store';
import { describeCausalContext, unmergedSiblingCount } from './causal-context-text';
import type { useClient } from './use-client';

/** Whether the client has a write of this key in flight, which its causal context does not include yet. */
function hasPendingWrite({ recent }: RequestsView, client: string, key: string): boolean {
  for (const request of recent.values())
    if (request.outcome === 'running' && request.op !== 'get' && request.client === client && request.key === key)
      return true;
  return false;
}

export function CausalContextLine({ client }: { readonly client: ReturnType<typeof useClient> }) {
  const { name, form, known } = client;
  const { consistency, conflicts } = useLab().config;
  const keepsBoth = consistency !== 'cp' && conflicts !== 'last-write-wins' && !form.blind;
  const isWriting = useViewSelector(({ view }) => keepsBoth && hasPendingWrite(view.requests, name, form.key));
  const reloaded = useViewSelector(({ view }) => view.cluster.firstSession > 1);
  const canAct = useCanAct();
  const hasSiblings = !form.blind && known !== undefined && unmergedSiblingCount(known) > 1;
  const hasRead = known !== undefined && form.given?.request === known.request;
  const openResolveDialog = () => openDialog('resolve', { selectedKey: form.key });
  return (
    <p className={`text-xs break-words ${hasSiblings ? 'text-warn' : 'text-ink-2'}`} data-testid="known">
      <GlossaryText
        text={
          isWriting
            ? `${name} is waiting for a response: another put now would be a concurrent write`
            : describeCausalContext({ client: name, known, blind: form.blind, consistency, conflicts, reloaded })
        }
      />
      {hasSiblings && (
        <>
          {' · '}
          <Button look="link" disabled={!canAct} onClick={openResolveDialog} data-testid="resolve">
            Resolve…
          </Button>
        </>
      )}
      {hasRead && (form.typed || known.op === 'put') && canAdoptLastValue(form) && (
        <>
          {' · '}
          <Button look="link" title="Replaces the value you typed" onClick={() => changeForm(name, adoptLastValue)}>
            use its value
          </Button>
        </>
      )}
    </p>
  );
}
