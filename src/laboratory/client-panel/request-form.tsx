// The active client's form: key, value, put/get/delete buttons and causal context.

import { ChevronDown } from 'lucide-react';
import { type FormEvent, useLayoutEffect, useRef } from 'react';
import { quorumOptionsText } from '#simulator/trace/text/shared-text.ts';
import { prefetchedComponent } from '../browser/lazy-component';
import { ignoreDoubleClick } from '../browser/single-click';
import { Button } from '../components/button';
import { Checkbox, Input, TextArea } from '../components/fields';
import { Menu } from '../components/menu';
import { MenuItem } from '../components/menu-item';
import { SegmentedControl } from '../components/segmented-control';
import { useLab } from '../context/lab-context';
import { useCanAct } from '../context/page-context';
import { QuorumDisclosure } from '../request-quorum/quorum-disclosure';
import { useShows } from '../screen/use-screen';
import { datacenterNames } from '../selectors/datacenters';
import { activateClient, KEY_INPUT_ID } from '../state/clients';
import { useUiStore } from '../state/ui-store';
import type { ValueBox } from '../state/value-box';
import { RequestQueueLine } from './request-queue-line';
import { useClient, VALUE_INPUT_ID } from './use-client';
import { useViaText, ViaMenu, ViaMenuItems } from './via-menu';

const TYPES = [
  { value: 'auto', label: 'auto', title: 'Stored as JSON if it parses and round-trips unchanged, otherwise as text' },
  { value: 'string', label: 'text' },
  { value: 'json', label: 'JSON' },
  { value: 'bytes', label: 'bytes', title: 'Pairs of hex digits' },
] as const;

const BLIND_TOOLTIP = 'A blind put or delete is sent without a causal context, as if the client had never read the key';

const placeholderOf = ({ lacks }: ValueBox): string =>
  lacks === 'siblings' ? 'Enter the merged value' : 'Enter a value';

const LevelControl = prefetchedComponent(async () => (await import('../request-quorum/level-control')).LevelControl);
const CausalContextLine = prefetchedComponent(async () => (await import('./causal-context-line')).CausalContextLine);

/** The fields and buttons share a row. The notes below them keep their room, so that the picture above does not move. */
const ROW_CLASS =
  'grid min-h-16 grid-cols-[minmax(0,1fr)_minmax(0,2fr)_auto] content-start gap-x-1.5 gap-y-1 px-3.5 pt-1.5 pb-1 *:col-span-full [&>[data-in-row]]:col-span-1 [&>[data-in-row]]:row-start-1';

export function RequestForm({ isRow = false }: { readonly isRow?: boolean }) {
  const client = useClient();
  const canAct = useCanAct();
  const isSimplified = !useShows('secondary-controls');
  const hasDelete = useShows('delete');
  const hasContext = useShows('context');
  const { key, read } = client;
  const noKey = key === '';

  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (canAct && !noKey) void client.put();
  };

  return (
    <form onSubmit={submit} aria-label="Client" className={isRow ? ROW_CLASS : 'space-y-1.5 px-3.5 pt-1.5 pb-2'}>
      <Input
        data-in-row=""
        id={KEY_INPUT_ID}
        aria-label="Key"
        placeholder="key"
        value={key}
        onChange={client.editKey}
        autoComplete="off"
        spellCheck={false}
      />
      {key !== key.trim() && <p className="text-xs text-ink-2">This key begins or ends with whitespace.</p>}
      <ValueField client={client} />
      <div data-in-row="" className="flex flex-wrap items-center gap-1 self-start">
        <Button
          look="primary"
          size="narrow"
          type="submit"
          disabled={!canAct || noKey || !read.ok}
          onClick={ignoreDoubleClick()}
        >
          Put
        </Button>
        <Button size="narrow" disabled={!canAct || noKey} onClick={ignoreDoubleClick(() => void client.get())}>
          Get
        </Button>
        {!isSimplified && (
          <>
            {hasDelete && (
              <Button size="narrow" disabled={!canAct || noKey} onClick={ignoreDoubleClick(() => void client.remove())}>
                Delete
              </Button>
            )}
            <span className="ml-auto inline-flex">
              <ViaMenu />
            </span>
          </>
        )}
      </div>
      {!isSimplified && <LevelControl />}
      <div className={isRow || isSimplified ? 'empty:hidden' : 'min-h-8 low:min-h-4'}>
        <RequestQueueLine client={client.name}>
          {!isSimplified && hasContext && <CausalContextLine client={client} />}
          {isRow && !hasContext && <p className="h-lh text-xs" />}
        </RequestQueueLine>
      </div>
      <RequestOptions client={client} />
    </form>
  );
}

/** The form in one row, which a phone shows below the stage. In the column of a low window, it has two. */
export function QuickForm() {
  const client = useClient();
  const { key, box, read, editKey, editValue } = client;
  const canSend = useCanAct() && key !== '';
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (canSend) void client.put();
  };
  const needsDelete = useShows('quick-delete');
  if (!useShows('requests')) return null;
  const field = {
    autoComplete: 'off',
    spellCheck: false,
    className: 'h-8 min-w-0 flex-1 low:order-first low:min-h-0! low:basis-2/5',
  };
  return (
    <form
      onSubmit={submit}
      aria-label="Client"
      className="relative flex shrink-0 items-center gap-1 border-t border-line px-2 py-1 has-data-level:flex-wrap low:flex-wrap"
    >
      <RequestQueueLine client={client.name} isOverPicture />
      <ClientMenu client={client} />
      <Input {...field} id={KEY_INPUT_ID} aria-label="Key" value={key} onChange={editKey} />
      <Input
        {...field}
        id={VALUE_INPUT_ID}
        aria-label="Value"
        aria-invalid={!read.ok}
        placeholder={placeholderOf(box)}
        value={box.text}
        onChange={(text) => editValue({ text })}
      />
      <Button look="primary" size="narrow" type="submit" disabled={!canSend || !read.ok} onClick={ignoreDoubleClick()}>
        Put
      </Button>
      <Button size="narrow" disabled={!canSend} onClick={ignoreDoubleClick(() => void client.get())}>
        Get
      </Button>
      {needsDelete && (
        <Button size="narrow" disabled={!canSend} onClick={ignoreDoubleClick(() => void client.remove())}>
          Delete
        </Button>
      )}
      <LevelControl isCompact />
    </form>
  );
}

interface ClientProps {
  readonly client: ReturnType<typeof useClient>;
}

/** Chooses the client and its node, for which the one-row form has no tabs and no room. */
function ClientMenu({ client: { name } }: ClientProps) {
  const clients = useUiStore((ui) => ui.clients);
  const hasOthers = useShows('context');
  const via = useViaText();

  return (
    <Menu
      align="start"
      trigger={
        <Button size="tiny" className="h-8! max-w-20 gap-0.5! low:mr-auto" aria-label={`Client: ${name} ${via}`}>
          <span className="grid text-left leading-none *:truncate *:pb-px">
            <span translate="no">{name}</span> <span className="text-xs text-ink-2">{via}</span>
          </span>
          <ChevronDown aria-hidden size="0.75rem" className="shrink-0" />
        </Button>
      }
    >
      {(hasOthers ? clients : [name]).map((each) => (
        <MenuItem key={each} checked={each === name} onSelect={() => activateClient(each)}>
          <span translate="no">{each}</span>
        </MenuItem>
      ))}
      <hr className="my-1 border-line" />
      <ViaMenuItems />
    </Menu>
  );
}

function ValueField({ client: { box, read, editValue } }: ClientProps) {
  // The box is uncontrolled, because React would copy a long value into the element's children at each keystroke.
  const field = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => {
    if (field.current !== null && field.current.value !== box.text) field.current.value = box.text;
  }, [box.text]);

  return (
    <div data-in-row="" className="space-y-1">
      <TextArea
        ref={field}
        id={VALUE_INPUT_ID}
        aria-label="Value"
        aria-invalid={!read.ok}
        placeholder={placeholderOf(box)}
        rows={1}
        onChange={(text) => editValue({ text })}
        title="Press Ctrl Enter (⌘ Enter) to put this value"
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
          event.preventDefault();
          event.currentTarget.form?.requestSubmit();
        }}
        spellCheck={false}
        className="block max-h-32 min-h-8 resize-y py-1.5 field-sizing-content"
      />
      {read.ok && read.note !== undefined && <p className="text-xs break-words text-ink-2">{read.note}</p>}
      {!read.ok && <p className="text-xs break-words text-bad">{read.problem}</p>}
    </div>
  );
}

/** The value type, blind writes and quorums. While these options are closed, it lists those that are in use. */
function RequestOptions({ client }: ClientProps) {
  const { form, box, read, edit, editValue } = client;
  const hasOptions = useShows('extras');
  const isOpen = useUiStore((ui) => ui.showsOptions) && hasOptions;
  const needsQuorum = useShows('quorum-fields');
  const { r, w, pr, pw } = form.quorum;
  const showsLevel = datacenterNames(useLab().config).length > 1 && typeof r === 'string' && r === w && !pr && !pw;
  const type = box.type === 'auto' ? '' : ` · stored as ${TYPES.find(({ value }) => value === box.type)?.label}`;
  const inUse = `${type}${form.blind ? ' · blind' : ''}${needsQuorum || showsLevel ? '' : quorumOptionsText(form.quorum)}`;
  if (!isOpen && !needsQuorum && inUse === '') return null;
  return (
    <div className="space-y-2 text-xs">
      {!isOpen && inUse !== '' && <p>Options{inUse}</p>}
      {isOpen && (
        <>
          <div className="flex items-center gap-2">
            <SegmentedControl
              small
              label="Stored as"
              value={box.type}
              options={TYPES}
              onChange={(chosen) => editValue({ type: chosen })}
            />
            {read.ok && <span className="min-w-0 flex-1 truncate text-ink-2">{read.as}</span>}
          </div>
          <Checkbox
            className="min-h-6 gap-1.5 text-ink-2"
            title={BLIND_TOOLTIP}
            checked={form.blind}
            onChange={(blind) => edit({ blind })}
          >
            Write blind, without a context
          </Checkbox>
        </>
      )}
      {(isOpen || needsQuorum) && <QuorumDisclosure quorum={form.quorum} onChange={(quorum) => edit({ quorum })} />}
    </div>
  );
}
