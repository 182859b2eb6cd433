// One tab per client, above the active client's form. Each client has its own fields and causal contexts.

import { ChevronDown, ChevronUp, Plus } from 'lucide-react';
import { Tabs } from 'radix-ui';
import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { Button } from '../components/button';
import { Input } from '../components/fields';
import { IconButton } from '../components/icon-button';
import { useShows } from '../screen/use-screen';
import { MAX_CLIENTS } from '../state/client-form';
import { activateClient, addClient, removeClient, renameClient } from '../state/clients';
import { useUiStore } from '../state/ui-store';

/** With `isRow`, the tabs are beside the form. */
export function ClientTabs({ children, isRow = false }: { readonly children: ReactNode; readonly isRow?: boolean }) {
  const clients = useUiStore((ui) => ui.clients);
  const client = useUiStore((ui) => ui.client);
  const isSimplified = !useShows('secondary-controls');
  const hasForm = useShows('requests');
  const hasOthers = useShows('context');
  const hasOptions = useShows('extras');
  const showsOptions = useUiStore((ui) => ui.showsOptions) && hasOptions;
  const Chevron = showsOptions ? ChevronUp : ChevronDown;

  const [naming, setNaming] = useState<'new' | 'old'>();
  const list = useRef<HTMLDivElement>(null);
  const isNamedByKey = useRef(false);
  useEffect(() => {
    if (naming !== undefined || !isNamedByKey.current) return;
    isNamedByKey.current = false;
    list.current?.querySelector<HTMLElement>('[aria-selected=true]')?.focus();
  }, [naming]);

  const finishRename = (byKey: boolean) => {
    isNamedByKey.current ||= byKey; // stay true when the unmounting input's blur calls this again
    setNaming(undefined);
  };
  const addAndNameClient = () => {
    addClient();
    setNaming('new');
  };

  if (!hasForm) return null;
  return (
    <Tabs.Root value={client} onValueChange={activateClient} className={isRow ? 'flex flex-wrap' : 'shrink-0'}>
      <div className="flex min-h-8.5 items-start gap-0.5 px-2.5 pt-1.5">
        {naming !== undefined ? (
          <ClientNameInput key={client} name={client} isNew={naming === 'new'} onDone={finishRename} />
        ) : (
          <>
            <Tabs.List ref={list} aria-label="Clients" className="flex min-w-0 flex-wrap gap-0.5">
              {(hasOthers ? clients : [client]).map((name) => (
                <Tabs.Trigger
                  translate="no"
                  key={name}
                  value={name}
                  title={name}
                  onDoubleClick={() => setNaming('old')}
                  className="max-w-32 truncate rounded-md px-2 py-1 text-ink-2 hover:text-ink data-[state=active]:bg-raised data-[state=active]:font-medium data-[state=active]:text-ink"
                >
                  {name}
                </Tabs.Trigger>
              ))}
            </Tabs.List>
            {clients.length < MAX_CLIENTS && !isSimplified && hasOthers && (showsOptions || !hasOptions) && (
              <IconButton icon={Plus} label="Add a client" small onClick={addAndNameClient} />
            )}
            <span className="flex-1" />
            {!isSimplified && hasOptions && (
              <Button
                look="quiet"
                size="small"
                className="text-xs"
                aria-expanded={showsOptions}
                onClick={() => useUiStore.getState().choose({ showsOptions: !showsOptions })}
              >
                Options <Chevron aria-hidden size="0.75rem" />
              </Button>
            )}
          </>
        )}
      </div>
      <Tabs.Content value={client} tabIndex={-1} className="min-w-0 flex-1 basis-120">
        {children}
        {showsOptions && (
          <p className="flex flex-wrap gap-x-3 px-3.5 pb-2 text-xs">
            <Button look="link" onClick={() => setNaming('old')}>
              Rename {client}…
            </Button>
            <Button look="link" disabled={clients.length === 1} onClick={() => removeClient(client)}>
              Remove {client}
            </Button>
          </p>
        )}
      </Tabs.Content>
    </Tabs.Root>
  );
}

interface ClientNameInputProps {
  readonly name: string;
  /** The client was just added and has sent no requests. */
  readonly isNew: boolean;
  /** `byKey` is true if editing ended by keyboard, in which case the caller restores focus. */
  readonly onDone: (byKey: boolean) => void;
}

/** Inline input for renaming a client. Enter confirms and Escape cancels. */
function ClientNameInput({ name, isNew, onDone }: ClientNameInputProps) {
  const [text, setText] = useState(name);
  const [error, setError] = useState<string>();
  const descriptionId = useId();
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    const renameError = event.key === 'Enter' ? renameClient(name, text.trim()) : undefined;
    setError(renameError);
    if (renameError === undefined) onDone(true);
  };
  return (
    <div className="flex-1 px-1 pb-0.5">
      <Input
        autoFocus
        aria-label="Client name"
        aria-invalid={error !== undefined}
        aria-describedby={descriptionId}
        value={text}
        onFocus={(event) => event.target.select()}
        onChange={setText}
        onKeyDown={onKeyDown}
        onBlur={() => {
          renameClient(name, text.trim());
          onDone(false);
        }}
        autoComplete="off"
        spellCheck={false}
        className="h-7"
      />
      {(error !== undefined || !isNew) && (
        <p id={descriptionId} className={`mt-1 text-xs ${error === undefined ? 'text-ink-2' : 'text-bad'}`}>
          {error ?? 'A renamed client starts with no causal context.'}
        </p>
      )}
    </div>
  );
}
