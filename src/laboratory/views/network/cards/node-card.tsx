// Draws a node once: as a card with its role, state and values, or as a tile with its name and versions.

import { Mail, Pause, Play, Power } from 'lucide-react';
import { memo } from 'react';
import type { NodeId } from '#base/ids.ts';
import { prefetchedComponent } from '#laboratory/browser/lazy-component.ts';
import { ignoreDoubleClick } from '#laboratory/browser/single-click.ts';
import { useActions } from '#laboratory/context/lab-context.tsx';
import { useCanAct } from '#laboratory/context/page-context.tsx';
import { versionColours, versionVariables } from '#laboratory/format/version-colours.ts';
import { useAllows } from '#laboratory/screen/use-screen.ts';
import { powerVerb } from '#laboratory/selectors/node-conditions.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { useProbe } from '../../common/pointed-node';
import {
  boxStyle,
  CARD_FRAME,
  CARD_LOOKS,
  CARD_NAME,
  CARD_SHAPE,
  SMALL_TEXT,
  TILE_SHAPE,
} from '../../picture/card-text';
import { ordinal } from '../../picture/geometry/token-text';
import type { NetworkScene } from '../scene/use-network-scene';
import { LOAD_COLOURS } from '../scene/utilisation';
import type { CardContent, NodeContent, TileContent } from './card-content';
import { type CardNote, notesText } from './card-notes';

const LoadBar = prefetchedComponent(async () => (await import('./load-bar')).LoadBar);
const CardChips = prefetchedComponent(async () => (await import('./card-chips')).CardChips);

interface NodeCardProps {
  readonly content: NodeContent;
  readonly controls: NetworkScene['controls'];
  /** REQUIRES: the same function in each render. */
  readonly onMenu?: ((node: NodeId, byKey: boolean) => void) | undefined;
}

/** While the user explores the hash ring, the cards are about that place, and show nothing of the key on display. */
const UNLESS_PROBED = 'group-data-probed:invisible';
const PROBED =
  'data-[probed=false]:border-line-strong! data-[probed=true]:border-accent! data-[probed=false]:opacity-35 data-[probed=false]:ring-0 data-[probed=true]:bg-accent-soft data-[probed=true]:ring-[0.2em] data-[probed=true]:ring-accent';

export const NodeCard = memo(
  function NodeCard({ content, controls, onMenu }: NodeCardProps) {
    const { node, kind, box, fontPx, state, emphasis, utilisation, loadLevel } = content;
    const isSelected = useUiStore((ui) => ui.selectedNode === node);
    // The node's position among the replicas of the place that the user explores on the hash ring, or -1.
    const probed = useProbe(({ probe }) => probe?.replicas.indexOf(node));
    const place = useProbe(({ probe }) => probe && (probe.name ?? 'this place'));
    const shape = kind === 'card' ? CARD_SHAPE : TILE_SHAPE;
    // A card's values have a label of their own.
    const hasChips = content.kind === 'card' && content.rows.length > 0;
    const line = [content.text.notes, !hasChips && content.text.values].filter(Boolean).join(', ');

    return (
      <li
        data-node={content.isMember ? node : undefined}
        data-card={kind === 'card' ? node : undefined}
        data-part={`node:${node}`}
        tabIndex={-1}
        data-state={state}
        data-emphasis={emphasis}
        data-probed={probed === undefined ? undefined : probed >= 0}
        aria-current={isSelected || undefined}
        className={`${CARD_FRAME} group isolate cursor-pointer border-[0.1em] ${shape} ${frameClasses(content)} ${PROBED} ${isSelected ? 'ring-0! outline-3 -outline-offset-2 outline-ink' : ''}`}
        style={{
          ...boxStyle(box, fontPx || 10),
          ...(state === 'live' && content.colour && { borderColor: content.colour, '--tw-ring-color': content.colour }),
        }}
      >
        {line !== '' && <span className="sr-only">{`${node}: ${line}. `}</span>}
        {utilisation > 0 && (
          <span
            data-load={loadLevel}
            className="absolute inset-x-0 bottom-0 -z-1 rounded-[0.5em] opacity-25"
            style={{ height: `${100 * utilisation}%`, background: LOAD_COLOURS[loadLevel] }}
          />
        )}
        {content.kind === 'card' ? <Card {...{ content, controls, onMenu }} /> : <Tile content={content} />}
        {probed !== undefined && probed >= 0 && kind === 'card' && (
          <span
            aria-hidden
            className={`absolute -top-[0.9em] right-[0.5em] max-w-[90%] truncate rounded-full bg-accent px-[0.5em] font-bold text-accent-ink ${SMALL_TEXT}`}
          >
            {`${ordinal(probed + 1)} for ${place}`}
          </span>
        )}
        {content.suspicion === 'suspected' && kind === 'card' && <ConfirmationDots {...content} />}
      </li>
    );
  },
  // The contents are rebuilt with each view, and most of them stay the same.
  (a, b) => a.controls === b.controls && JSON.stringify(a.content) === JSON.stringify(b.content),
);

function frameClasses({
  state,
  emphasis,
  suspicion,
  paused,
  isChanging,
  isActing,
  keeps,
  colour,
}: NodeContent): string {
  if (state !== 'live') return CARD_LOOKS.down;

  const line = `${suspicion !== 'none' || paused || isChanging ? 'border-dashed' : ''} bg-panel shadow-xs hover:bg-raised`;
  if (colour !== undefined) return `${line} border-[0.17em] ${isActing ? 'ring-[0.14em]' : ''}`;

  // The caption's subject has a thicker border in its own colour, not a second outline.
  const halo = isActing ? 'ring-[0.14em]' : '';
  if (keeps === 'hint') return `${line} ${halo} border-2! border-warn ring-warn`;
  if (keeps === 'replica') return `${line} ${halo} border-2! border-accent ring-accent`;
  return `${line} ${halo} ring-ink-2 ${emphasis === 'bystander' && !isActing ? 'border-line-strong' : CARD_LOOKS.plain}`;
}

function Tile({ content }: { readonly content: TileContent }) {
  const { node, fontPx, words, bars, isStale, hasHints, paused, state, emphasis } = content;
  const Mark = paused && state === 'live' ? Pause : hasHints && Mail;
  const weight = words && emphasis === 'bystander' && state === 'live' ? 'text-ink-2' : 'font-semibold';

  return (
    <>
      <span className={`absolute inset-x-[0.25em] bottom-0 flex h-[0.3em] gap-px empty:hidden ${UNLESS_PROBED}`}>
        {bars.map(({ id, colour, isHeld }) => (
          <span
            key={id}
            data-held={isHeld}
            className={`flex-1 rounded-t-sm forced-color-adjust-none ${isHeld ? '' : 'invisible'}`}
            style={{ background: versionColours(colour).ink }}
          />
        ))}
      </span>
      <span
        aria-hidden
        translate="no"
        title={node}
        className={fontPx === 0 ? 'sr-only' : `max-w-full shrink-0 truncate leading-[1.2] ${weight}`}
      >
        {node}
      </span>
      {words && (
        <span
          aria-hidden
          data-tile-words=""
          className={`flex h-[1.25em] shrink-0 items-center gap-[0.15em] leading-[1.1] font-semibold ${SMALL_TEXT} ${UNLESS_PROBED}`}
        >
          {words.map(({ text, colour, version }) => (
            <span
              key={text}
              data-version={version}
              translate={colour === undefined ? undefined : 'no'}
              className={
                colour === undefined
                  ? 'text-ink'
                  : `rounded-[0.3em] border px-[0.15em] text-(--version) ${isStale ? 'border-dashed' : 'bg-(--version-soft)'}`
              }
              style={versionVariables(colour)}
            >
              {`${text} `}
            </span>
          ))}
        </span>
      )}
      {Mark && fontPx > 0 && (
        <Mark
          aria-hidden
          size="1em"
          className={`absolute -top-[0.55em] -right-[0.3em] ${Mark === Mail ? 'fill-warn-soft text-warn' : 'fill-panel'}`}
        />
      )}
    </>
  );
}

const LINE = 'flex shrink-0 items-center gap-[0.45em] pl-[0.2em]';
/** On a small card, the padding keeps the centres of the buttons over 12 px from the value below (WCAG 2.5.8). */
const HEADING = 'h-[1.95em] pb-[max(0px,25px-1.95em)]';
/** The name's button includes the gap after it, so that its minimum width takes little room from the notes. */
const NAME_TARGET = '-mr-[0.39em] min-h-6! min-w-6! pr-[0.39em]';

function Card({ content, controls, onMenu }: NodeCardProps & { readonly content: CardContent }) {
  const { node, heading, rows, load, below, emptySlot } = content;
  const hasBody = rows.length > 0 || emptySlot !== undefined || load !== undefined;
  const name = {
    translate: 'no',
    title: node,
    className: `${CARD_NAME} ${heading.length > 0 ? 'max-w-[60%] shrink-0' : ''}`,
  } as const;

  return (
    <>
      <div className={`${LINE} ${HEADING}`}>
        {controls === 'none' ? (
          <span {...name} aria-hidden>
            {node}
          </span>
        ) : (
          <button
            {...name}
            type="button"
            aria-haspopup="menu"
            aria-label={`More actions for ${node}`}
            className={`${name.className} ${NAME_TARGET} rounded-sm text-left underline-offset-2 hover:underline`}
            onClick={({ detail }) => onMenu?.(node, detail === 0)}
          >
            {node}
          </button>
        )}
        <Notes notes={heading} />
        <span data-controls="" className="relative -mr-[0.25em] -ml-[0.45em] flex! shrink-0 items-center">
          {controls !== 'none' && <PowerButton node={node} isLive={content.state === 'live'} />}
        </span>
      </div>
      {rows.length > 0 && <CardChips content={content} label={`Values on ${node}: ${content.text.values}`} />}
      {emptySlot && (
        <div className={`${LINE} h-[1.6em] ${UNLESS_PROBED}`}>
          <span className={`truncate text-ink-2 ${SMALL_TEXT}`}>{emptySlot}</span>
        </div>
      )}
      {load && <LoadBar {...load} colour={content.colour ?? 'var(--field-line)'} />}
      {below.map((line) => (
        <div key={line[0]?.text} className={`${LINE} ${hasBody ? 'mt-[0.2em] h-[1.2em]' : 'h-[1.6em]'} pr-[0.2em]`}>
          <Notes notes={line} />
        </div>
      ))}
    </>
  );
}

const NOTE_STYLES = {
  plain: 'text-ink-2',
  strong: 'font-semibold text-ink',
  hint: 'font-semibold text-warn',
  bad: 'font-semibold text-bad',
};

function Notes({ notes }: { readonly notes: readonly CardNote[] }) {
  return (
    <span aria-hidden title={notesText(notes)} className={`flex-1 truncate text-ink-2 ${SMALL_TEXT}`}>
      {notes.map(({ text, tone, part }, i) => (
        <span key={text} data-part={part} className={`${NOTE_STYLES[tone]} ${tone === 'bad' ? '' : UNLESS_PROBED}`}>
          {i > 0 && ' · '}
          {tone === 'hint' && <Mail size="1em" className="mr-[0.25em] inline align-[-0.15em]" />}
          {text}
        </span>
      ))}
    </span>
  );
}

const BUTTON = 'grid size-[1.75em] min-h-0! min-w-0! shrink-0 place-items-center rounded-md disabled:opacity-45';
const QUIET = 'text-ink-2 not-disabled:hover:bg-line not-disabled:hover:text-ink';

function PowerButton({ node, isLive }: { readonly node: NodeId; readonly isLive: boolean }) {
  const { toggleNode } = useActions();
  const canAct = useCanAct();
  if (!useAllows('kill')) return null;

  const PowerIcon = isLive ? Power : Play;
  const label = `${powerVerb(isLive)} ${node}`;
  return (
    <button
      type="button"
      aria-label={label}
      title={label}
      disabled={!canAct}
      className={`${BUTTON} ${isLive ? QUIET : 'scale-90 bg-accent text-accent-ink'}`}
      onClick={ignoreDoubleClick(() => void toggleNode(node))}
    >
      <PowerIcon aria-hidden size="1em" />
    </button>
  );
}

const MAX_DOTS = 6;

/** Draws one dot for each confirmation needed to mark the node down. A filled dot is a received confirmation. */
function ConfirmationDots({ confirmed, needed }: Pick<NodeContent, 'confirmed' | 'needed'>) {
  return (
    <span className="absolute -top-[0.35em] left-[1em] flex gap-[0.2em]">
      {Array.from({ length: needed > MAX_DOTS ? 0 : needed }, (_, i) => i + 1).map((dot) => (
        <span
          key={dot}
          className={`size-[0.6em] rounded-full border border-ink ${dot <= confirmed ? 'bg-ink' : 'bg-panel'}`}
        />
      ))}
    </span>
  );
}
