// A node's card: its role, state and hints, its values of the selected key, a power button and its menu.

import { Ellipsis, Play, Power } from 'lucide-react';
import { type MouseEvent, memo } from 'react';
import type { NodeId } from '../../../../base/ids';
import { ignoreDoubleClick } from '../../../browser/single-click';
import { MarkedText } from '../../../components/marked-text';
import { Menu } from '../../../components/menu';
import { Popover } from '../../../components/popover';
import { WholeValue } from '../../../components/whole-value';
import { useActions, useView } from '../../../context/lab-context';
import { useCanAct } from '../../../context/page-context';
import { useAllows } from '../../../session/use-screen';
import { useUiStore } from '../../../state/ui-store';
import { VersionStamp } from '../../versions/version-stamp';
import type { CardArea } from '../geometry/card-layout';
import type { Box } from '../geometry/label-placement';
import type { KeyLoad } from '../scene/key-load';
import { type CardNote, type CardValue, versionsHeld } from './card-content';
import { CardFrame, cardTextWidth } from './card-frame';
import { LoadBar } from './load-bar';
import { NodeMenuItems } from './node-menu-items';

export interface NodeCardContent {
  readonly node: NodeId;
  readonly slot: Box;
  readonly colour: string;
  readonly isLive: boolean;
  readonly notes: readonly CardNote[];
  readonly values: readonly CardValue[];
  readonly load: KeyLoad | undefined;
  /** The key whose whole values a click shows. Undefined if they must stay hidden. */
  readonly keyName: string | undefined;
}

interface NodeCardProps {
  readonly content: NodeCardContent;
  readonly area: CardArea;
  readonly controls: 'none' | 'power' | 'all';
}

const BUTTON = 'grid size-[1.85em] min-h-0! min-w-0! shrink-0 place-items-center rounded-md disabled:opacity-45';
const QUIET = 'text-ink-2 not-disabled:hover:bg-raised not-disabled:hover:text-ink';
const BUTTONS_WIDTH = { none: 0, power: 24, all: 48 };

export const NodeCard = memo(function NodeCard({ content, area, controls }: NodeCardProps) {
  const { node, slot, colour, isLive, values } = content;
  const { toggleNode } = useActions();
  const canAct = useCanAct();
  const mayKill = useAllows('kill');
  const isSelected = useUiStore((ui) => ui.selectedNode === node);
  const isRow = area.kind === 'rows';
  const { heading, below } = arrangeNotes(content, area, BUTTONS_WIDTH[controls]);

  // Like a click on the node itself. Clicks in the card's menu and popover bubble here too.
  const select = ({ target, currentTarget }: MouseEvent<HTMLElement>) => {
    if (controls === 'all' && target instanceof Element && currentTarget.contains(target) && !target.closest('button'))
      useUiStore.getState().select({ selectedNode: isSelected ? undefined : node });
  };

  const PowerIcon = isLive ? Power : Play;
  const power = `${isLive ? 'Kill' : 'Start'} ${node}`;
  const border = isSelected ? 'border-accent forced-colors:outline-2' : isLive ? 'border-line' : 'border-bad';

  return (
    <CardFrame
      area={area}
      slot={slot}
      data-card={node}
      aria-current={isSelected || undefined}
      onClick={select}
      className={border}
    >
      <span
        className="absolute -inset-y-px -left-px w-[0.35em] rounded-l-lg forced-color-adjust-none"
        style={{ background: isLive ? colour : 'var(--bad)' }}
      />
      <div className={isRow ? 'contents' : 'flex h-[2.3em] shrink-0 items-center'}>
        <span
          title={[node, ...content.notes.map(({ text }) => text)].join(' · ')}
          className="flex h-[1.85em] min-w-0 flex-1 items-center gap-[0.5em]"
        >
          <span
            className={`shrink-0 truncate text-[1.08em] font-bold ${heading.length > 0 ? 'max-w-[60%]' : 'max-w-full'}`}
          >
            {node}
          </span>
          <Notes notes={heading} />
        </span>
        {isRow && values.length > 0 && <Values content={content} isRow />}
        {controls !== 'none' && (
          <span data-controls="" className="flex! shrink-0">
            {mayKill && (
              <button
                type="button"
                aria-label={power}
                title={power}
                disabled={!canAct}
                className={`${BUTTON} ${isLive ? QUIET : 'bg-accent text-accent-ink'}`}
                onClick={ignoreDoubleClick(() => void toggleNode(node))}
              >
                <PowerIcon aria-hidden size="1.1em" />
              </button>
            )}
            {controls === 'all' && (
              <Menu
                trigger={
                  <button type="button" aria-label={`More actions for ${node}`} className={`${BUTTON} ${QUIET}`}>
                    <Ellipsis aria-hidden size="1.1em" />
                  </button>
                }
              >
                <NodeMenuItems node={node} />
              </Menu>
            )}
          </span>
        )}
      </div>
      {!isRow && values.length > 0 && <Values content={content} isRow={false} />}
      {content.load && <LoadBar {...content.load} {...{ colour, isRow }} />}
      {below.map((line) => (
        <div key={line[0]?.text} title={notesText(line)} className="flex h-[1.7em] items-center">
          <Notes notes={line} />
        </div>
      ))}
    </CardFrame>
  );
});

const notesText = (notes: readonly CardNote[]): string => notes.map(({ text }) => text).join(' · ');

/** Fills the heading and then the lines that the values leave free. The card's tooltip has the notes that do not fit. */
function arrangeNotes({ node, notes, values }: NodeCardContent, area: CardArea, buttonsWidth: number) {
  const width = area.first.width / area.scale - 18;
  const valuesWidth = area.kind === 'rows' ? values.reduce((sum, one) => sum + valueWidth(one), 0) : 0;
  const headingWidth = width - buttonsWidth - valuesWidth - 1.08 * cardTextWidth(node, 700) - 8;
  const rooms = [headingWidth, ...Array<number>(Math.max(0, area.lines - values.length)).fill(width)];
  const lines = rooms.map((): CardNote[] => []);
  let current = 0;
  for (const note of notes) {
    const fits = (i: number, text = note.text) =>
      cardTextWidth(notesText([...(lines[i] ?? []), { ...note, text }]), 400) <= (rooms[i] ?? 0);
    // The key count fills an otherwise empty card, and does not make a card with values taller.
    if (note.isOptional && values.length > 0 && (!fits(current) || area.kind === 'rows')) continue;
    const startsBody = current === 0 && values.length === 0 && note.isOptional === true;
    if ((!fits(current) || startsBody) && current + 1 < rooms.length && (current === 0 || lines[current]?.length))
      current++;
    if (fits(current) || note.tone !== 'plain' || (lines[current]?.length === 0 && area.kind !== 'rows'))
      lines[current]?.push({
        ...note,
        text: [note.text, ...(note.shorter ?? [])].find((text) => fits(current, text)) ?? note.text,
      });
  }
  return { heading: lines[0] ?? [], below: lines.slice(1).filter((line) => line.length > 0) };
}

const NOTE_COLOURS = { plain: 'text-ink-2', warn: 'text-warn', bad: 'text-bad' };

function Notes({ notes }: { readonly notes: readonly CardNote[] }) {
  return (
    <span className="truncate text-ink-2">
      {notes.map(({ text, tone, part }, i) => (
        <span key={text} data-part={part} className={NOTE_COLOURS[tone]}>
          {i === 0 ? text : ` · ${text}`}
        </span>
      ))}
    </span>
  );
}

const STATUSES = {
  current: { word: '✓', style: 'border-ok/50 bg-ok-soft text-ok' },
  sibling: { word: 'sibling', style: 'border-warn/70 bg-warn-soft text-warn' },
  losing: { word: 'losing', style: 'border-warn/70 text-warn' },
  stale: { word: 'stale', style: 'border-warn/70 text-warn' },
  stored: { word: '', style: 'border-line-strong bg-raised' },
  hint: { word: '◆', style: 'border-dashed border-warn bg-warn-soft text-warn' },
  conflict: { word: 'conflict', style: 'border-bad bg-bad-soft text-bad' },
  lost: { word: 'lost', style: 'border-dashed border-bad bg-bad-soft text-bad' },
  replaced: { word: 'replaced', style: 'border-dashed border-line-strong text-ink-2' },
  delivered: { word: 'delivered', style: 'border-dashed border-warn text-warn' },
};

const isFormer = ({ status }: CardValue): boolean => ['lost', 'replaced', 'delivered'].includes(status);

function holderAttribute(value: CardValue): string {
  if (isFormer(value)) return 'data-former';
  return value.status === 'hint' ? 'data-hints' : 'data-replica';
}

const statusWord = ({ status, short, isUnmarked }: CardValue): string =>
  isUnmarked || (short.isCount && status === 'sibling') ? '' : STATUSES[status].word;

/** The width of a value with its frame and status, in px at the default size. */
export const valueWidth = (value: CardValue): number =>
  value.short.parts.reduce((sum, { text, isMarked }) => sum + cardTextWidth(text, isMarked ? 700 : 400), 20) +
  textWidthOfStatus(statusWord(value));

const textWidthOfStatus = (word: string): number => (cardTextWidth(word) * 12) / 13;

function Values({ content: { node, values, keyName, isLive }, isRow }: { content: NodeCardContent; isRow: boolean }) {
  const layout = `flex min-w-0! gap-[0.15em] text-left ${isRow ? 'min-h-[1.85em]! max-w-[78%] items-center' : 'mr-[0.3em] min-h-0! flex-col'}`;
  // A tick on a node that is down would suggest that it can answer.
  const isServed = ({ status }: CardValue) => isLive || status !== 'current';
  const chips = values.map((value) => (
    <div
      key={`${value.status} ${value.short.text} ${values.indexOf(value)}`}
      {...{ [holderAttribute(value)]: node }}
      data-status={value.status}
      data-part={value.status === 'hint' ? 'hint' : `replica ${value.status}`}
      title={value.short.text}
      className={`flex min-w-0 items-center justify-between gap-[0.4em] rounded-md border px-[0.45em] ${isRow ? 'h-[1.55em]' : 'h-[1.77em] w-full'} ${value.stamp ? 'max-sm:gap-0.5 max-sm:pr-0.5 max-sm:text-xs' : ''} ${STATUSES[isServed(value) ? value.status : 'stored'].style}`}
    >
      <span className={`truncate ${isFormer(value) ? 'line-through' : 'text-ink'}`}>
        <MarkedText short={value.short} />
      </span>{' '}
      <span
        className={`text-[0.925em] font-medium empty:hidden ${value.stamp ? 'mr-auto' : ''} ${value.stamp && value.status !== 'lost' ? 'max-sm:sr-only' : ''}`}
      >
        {isServed(value) && statusWord(value)}
      </span>
      {value.stamp !== undefined && keyName !== undefined && <VersionStamp {...{ keyName }} id={value.stamp} />}
    </div>
  ));
  if (keyName === undefined) return <div className={layout}>{chips}</div>;
  return (
    <Popover
      label={`Values on ${node}`}
      className="max-h-80 w-80 max-w-[90vw] space-y-2 overflow-auto p-3"
      trigger={
        <button type="button" className={layout}>
          {chips}
        </button>
      }
    >
      {() => <WholeValues node={node} keyName={keyName} />}
    </Popover>
  );
}

function WholeValues({ node, keyName }: { readonly node: NodeId; readonly keyName: string }) {
  const { stored, hinted } = versionsHeld(useView().view, keyName, node);
  if (stored.length + hinted.length === 0) return <p>{node} holds no version of this key.</p>;
  const titled = [
    ...stored.map((version) => ({ version, title: version.label })),
    ...hinted.map((version) => ({ version, title: `${version.label}, in a hint` })),
  ];
  return titled.map(({ version, title }) => (
    <div key={title}>
      <p className="text-xs text-ink-2">{title}</p>
      <WholeValue name={keyName} value={version.value} />
    </div>
  ));
}
