// Draws a client at its node: its name, its last request, and how that ended.
import { Bot, Car, Laptop, Monitor, Refrigerator, Smartphone, Tablet, User, Watch } from 'lucide-react';
import { type ButtonHTMLAttributes, Fragment, type HTMLAttributes } from 'react';
import { useCanAct } from '#laboratory/context/page-context.tsx';
import { openResolveDialog } from '#laboratory/state/clients.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { ResolveOffer } from '../../common/resolve-offer';
import type { Point } from '../../picture/geometry/ring-geometry';
import { WhyButton } from '../../why/why-button';
import { ValueChip } from '../cards/value-chip';
import { DOCK_EM } from '../layout/card-sizes';
import { type ClientAnnotation, describeClient } from '../scene/annotations';
import { type DockSlot, mayBeCut } from './dock-slots';
import type { Dock } from './use-docks';

export const TONE_COLOURS: Readonly<Record<ClientAnnotation['tone'], string>> = {
  running: 'text-ink-2',
  ok: 'text-ok',
  warn: 'text-ink',
  bad: 'text-bad',
  outdated: 'text-ink-2',
};

const ICONS = new Map(
  Object.entries({
    phone: Smartphone,
    laptop: Laptop,
    tablet: Tablet,
    watch: Watch,
    car: Car,
    fridge: Refrigerator,
    kiosk: Monitor,
    robot: Bot,
  }),
);

interface ClientDockProps {
  readonly dock: Dock;
  /** Whether the caption is about its request. */
  readonly isActive: boolean;
  /** Whether the form sends its requests. */
  readonly isChosen: boolean;
  /** Where the pointer is, while the user drags it. It then shows only its name. */
  readonly drag: Point | undefined;
  /** Undefined if it cannot be chosen or moved. */
  readonly handlers:
    | { readonly dock: HTMLAttributes<HTMLLIElement>; readonly name: ButtonHTMLAttributes<HTMLButtonElement> }
    | undefined;
}

export function ClientDock({ dock, isActive, isChosen, drag, handlers }: ClientDockProps) {
  const { name, node, client, area, fontPx } = dock;
  const lines = drag ? dock.lines.slice(0, 1).map((slots) => slots.slice(0, 1)) : dock.lines;
  const { box, anchor, side } = area;
  const description = client && describeClient(client);
  const across = `clamp(${box.x - anchor.x}px, -50%, ${box.x + box.width - anchor.x}px - 100%)`;
  const place = {
    left: anchor.x,
    top: side === 'top' ? box.y + box.height : box.y,
    maxWidth: box.width,
    translate: `${across} ${side === 'top' ? '-100%' : '0'}`,
  };
  const grip = drag ? 'z-3 cursor-grabbing shadow-raised' : 'cursor-grab hover:border-accent';

  return (
    <li
      {...handlers?.dock}
      data-client={name}
      data-ring-client={client?.name}
      data-on={node}
      data-via={client?.node}
      data-part="request"
      aria-hidden={(client === undefined && handlers === undefined) || undefined}
      aria-current={isActive || undefined}
      className={`pointer-events-auto absolute w-max rounded-[0.95em] border py-[calc(0.1em-1px)] pr-[0.6em] pl-[0.25em] leading-tight whitespace-nowrap ${isActive ? 'border-accent bg-accent-soft' : 'border-field-line bg-panel'} ${handlers ? `touch-none ${grip}` : ''}`}
      style={{ ...(drag ? { left: drag.x, top: drag.y, translate: '-50% -50%' } : place), fontSize: fontPx }}
    >
      {description && <p role="img" aria-label={description} className="sr-only" />}
      {[...lines.entries()].map(([row, slots]) => (
        <div
          key={row}
          title={description}
          className={`flex items-center ${row > 0 ? 'pl-[0.35em]' : ''}`}
          style={{ height: `${DOCK_EM.line}em`, gap: `${DOCK_EM.gap}em` }}
        >
          {[...slots.entries()].map(([column, slot]) => (
            <Fragment key={column}>
              {slot.kind === 'name' ? (
                <Name {...{ name, node, isChosen }} button={handlers?.name} />
              ) : (
                <Slot {...{ slot, dock }} />
              )}{' '}
            </Fragment>
          ))}
        </div>
      ))}
    </li>
  );
}

interface NameProps extends Pick<Dock, 'name' | 'node'> {
  readonly isChosen: boolean;
  readonly button: ButtonHTMLAttributes<HTMLButtonElement> | undefined;
}

function Name({ name, node, isChosen, button }: NameProps) {
  const Icon = ICONS.get(name) ?? User;
  const className = 'flex min-h-0! max-w-full min-w-0! shrink-0 items-center gap-[0.25em] rounded-full font-semibold';
  const content = (
    <>
      <span
        className={`grid size-[1.4em] shrink-0 place-items-center rounded-full ${isChosen ? 'bg-ink text-panel' : 'bg-line'}`}
      >
        <Icon aria-hidden size="0.95em" />
      </span>
      <span translate="no" className="max-w-[7em] truncate">
        {name}
      </span>
    </>
  );

  if (button === undefined)
    return (
      <span aria-hidden title={name} className={className}>
        {content}
      </span>
    );
  return (
    <button
      {...button}
      type="button"
      aria-label={`Client ${name}, plugged into ${node}`}
      aria-description="The arrow keys plug it into another node."
      aria-pressed={isChosen}
      title={`Click to use ${name} in the form, or drag it onto another node`}
      className={`${className} cursor-[inherit]`}
    >
      {content}
    </button>
  );
}

function Slot({ slot, dock: { client, others, lines } }: { readonly slot: DockSlot; readonly dock: Dock }) {
  const outcome = `font-semibold ${TONE_COLOURS[client?.tone ?? 'running']}`;

  const hasSiblings = lines.flat().filter(({ kind }) => kind === 'value').length > 1;

  switch (slot.kind) {
    case 'value': {
      const isLong = mayBeCut(slot.chip);
      return (
        <ValueChip
          aria-hidden
          chip={slot.chip}
          isSmall={isLong && hasSiblings}
          className={`h-[1.45em]! ${isLong ? '' : 'shrink-0'}`}
        />
      );
    }
    case 'quorum':
      return (
        <span aria-hidden translate="no" data-part="quorum-slots" className="max-w-full shrink-0 truncate text-ink-2">
          {slot.label}
          {[...slot.answers.entries()].map(([place, { text, node }]) => (
            <span key={place} data-slot={node ?? ''} className={node ? 'font-semibold text-ok' : outcome}>
              {` ${text}`}
            </span>
          ))}
        </span>
      );
    case 'why':
      return client && <WhyButton request={client.id} className="min-h-6! min-w-0!" />;
    case 'resolve':
      return client && <ResolveButton client={client} />;
    case 'detour':
      return <span className="shrink-0 text-bad">{slot.text}</span>;
    case 'more':
      return (
        <span title={`Also here: ${others.join(', ')}`} className="shrink-0 font-semibold text-ink-2">
          {slot.text}
        </span>
      );
    default:
      return (
        <span
          aria-hidden
          translate={slot.kind === 'request' ? 'no' : undefined}
          className={`max-w-full shrink-0 truncate ${slot.kind === 'request' || slot.kind === 'time' ? 'text-ink-2' : outcome}`}
        >
          {slot.text}
        </span>
      );
  }
}

function ResolveButton({ client }: { readonly client: ClientAnnotation }) {
  const isChosen = useUiStore((ui) => ui.client === client.name);
  if (!useCanAct()) return null;

  return (
    <ResolveOffer place={isChosen ? 'chosen-client' : 'client'}>
      <button
        data-testid="resolve"
        type="button"
        data-controls=""
        aria-description={`The siblings that ${client.name} received`}
        className="h-[1.45em] min-h-0! min-w-0! shrink-0 rounded-full bg-accent px-[0.45em] font-semibold text-accent-ink hover:brightness-110"
        onClick={() => openResolveDialog({ key: client.key, client: client.name })}
      >
        Resolve…
      </button>
    </ResolveOffer>
  );
}
