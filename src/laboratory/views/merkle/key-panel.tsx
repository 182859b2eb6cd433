// The key that the tree has found: its versions on both replicas, what chooses between them, and which way one travels.

import type { CSSProperties } from 'react';
import type { NodeId } from '#base/ids.ts';
import { LAG_TEXTS, lagText } from '#simulator/trace/facts/replicas.ts';
import { actorNotes } from '#simulator/trace/text/shared-text.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { useLab, useViewSelector, useViewSource } from '../../context/lab-context';
import { estimateWidth } from '../picture/geometry/text-fit';
import { moving } from '../picture/picture-motion';
import { type Sibling, SiblingChips } from '../picture/sibling-chips';
import { findKeyRepair, heldBy, type KeyRepair } from './key-repair';
import type { FoundKey } from './merkle-model';
import { type Clocked, clockOf, decisionText, describeKeyDifference, valuesText } from './merkle-text';
import { Sign } from './sign';
import type { ShownMerkle } from './use-merkle';

/** In a narrower panel, the decision is below the replicas. */
const MIN_ROW_WIDTH = 820;
const DECISION_WIDTH = 330;
const NOTE_FONT_PX = 14;
/** The longest decision on one line, with room for its line breaks. */
const DECISION_TEXT_WIDTH = 780;

/** In a picture's units. */
export function panelHeight(width: number): number {
  if (width >= MIN_ROW_WIDTH) return 98;

  const decisionLines = Math.ceil(DECISION_TEXT_WIDTH / (width - 24));
  return 104 + 18 * decisionLines;
}

interface KeyPanelProps extends Pick<ShownMerkle, 'progress' | 'overtakenBy'> {
  readonly found: FoundKey;
  readonly pair: readonly [NodeId, NodeId];
  readonly hasClocks: boolean;
  /** In a picture's units. */
  readonly width: number;
  readonly style: CSSProperties;
}

export function KeyPanel({ found, progress, overtakenBy, pair, hasClocks, width, style }: KeyPanelProps) {
  const { key, records, transfer } = found;
  const { config } = useLab();
  const holders = useViewSelector(({ view }) => transfer && view.versions.get(key)?.holders);
  const { view } = useViewSource().snapshot();

  const isSent = transfer !== undefined && progress !== 'unsent';
  const isSettled = (isSent && progress === 'stored') || overtakenBy !== undefined;
  const repair = transfer ?? findKeyRepair(view, { node: pair[0], peer: pair[1] }, key);
  const lag = repair && lagText(view, key, repair.to);
  const siblingsOf = (node: NodeId): readonly Sibling[] =>
    transfer === undefined ? (records?.get(node)?.siblings ?? []) : heldBy(view, key, node);

  // The decision is about the clocks as they were compared, and the cards show the present ones.
  const before = transfer?.holders ?? records;
  const compared: readonly [Clocked, Clocked] = [before?.get(pair[0]), before?.get(pair[1])];
  const decision = decisionText(config, pair, compared, repair?.from);
  const actors = new Set(compared.flatMap((record) => record?.clock.map(({ actor }) => actor) ?? []));

  let verdict = before === undefined ? 'a disk is unreadable' : describeKeyDifference(view, key, pair, compared);
  if (overtakenBy !== undefined) verdict = 'nothing was left to repair';
  else if (isSent) verdict = repairText(transfer, progress === 'stored');

  const isRow = width >= MIN_ROW_WIDTH;
  const middle = width > 500 ? 64 : 30;
  const cardWidth = (width - (isRow ? DECISION_WIDTH : 0) - middle - 24) / 2;
  const card = (node: NodeId) => {
    const isBehind = node === repair?.to;
    const isStale = isBehind && !isSent && !isSettled && !repair.isMutual && lag === LAG_TEXTS.stale;
    const clock = hasClocks ? clockOf((holders ?? records)?.get(node)) : '';
    const had = isBehind && isSent && `had ${valuesText(view.versions.get(key), transfer.before)}`;
    const whole = [clock && (cardWidth > 200 ? `clock ${clock}` : clock), had].filter(Boolean).join(', ');
    // The old value matters more than the clock, which the other card has too.
    const note = had && estimateWidth(`${node}  ${whole}`, NOTE_FONT_PX) > cardWidth ? had : whole;
    return (
      <div data-part={`node:${node}`} className="min-w-0 flex-1">
        <p className="flex h-5.5 items-center gap-1.5 px-0.5 text-xs">
          <b translate="no" className="text-sm">
            {node}
          </b>{' '}
          <span translate="no" title={whole} className="truncate text-ink-2">
            {note}
          </span>
        </p>
        <div
          className="relative flex h-8.5 rounded-md"
          {...(isBehind && isSent
            ? moving('repaired', { from: `on ${transfer.from}`, turn: 0 })
            : moving(`on ${node}`))}
        >
          <SiblingChips
            keyName={key}
            siblings={siblingsOf(node)}
            others={pair.flatMap(siblingsOf)}
            comparedWith={siblingsOf(node === pair[0] ? pair[1] : pair[0])}
            width={cardWidth - 8}
            isOutdated={isStale}
          />
        </div>
      </div>
    );
  };

  return (
    <section
      data-part="keys"
      data-found={key}
      aria-label={`Versions of ${key}`}
      style={style}
      className={`flex rounded-[0.6em] border-[0.11em] bg-panel px-2.5 py-1 ${isRow ? 'items-center' : 'flex-col'} ${isSettled ? 'border-ok' : 'border-warn'}`}
    >
      <div className={`min-w-0 ${isRow ? 'flex-1' : ''}`}>
        <h3 title={key} className={`h-6 truncate px-0.5 text-sm font-bold ${isSettled ? 'text-ok' : 'text-warn'}`}>
          <span translate="no">{shortKey(key, view.versions.keys(), 24).text}:</span> <span>{verdict}</span>
        </h3>
        {/* If one value needs the smaller type, both take it. */}
        <div className="flex has-[.wrap-anywhere]:text-xs" title={actorNotes([...actors]).join(' ') || undefined}>
          {card(pair[0])}
          <div
            className="flex h-8.5 shrink-0 items-center justify-center self-end px-1.5"
            style={{ width: `calc(${middle} * var(--unit))` }}
          >
            {isSent ? (
              <RepairArrow
                pointsLeft={transfer.isMutual || transfer.to === pair[0]}
                pointsRight={transfer.isMutual || transfer.to === pair[1]}
              />
            ) : (
              <span className={isSettled ? 'text-ok' : 'text-warn'}>
                <Sign state={isSettled ? 'matches' : 'differs'} />
              </span>
            )}
          </div>
          {card(pair[1])}
        </div>
      </div>
      {before !== undefined && hasClocks && (
        <p
          style={isRow ? { width: `calc(${DECISION_WIDTH} * var(--unit))` } : undefined}
          className={`shrink-0 text-xs whitespace-normal ${isRow ? 'pl-4' : 'pt-1'}`}
        >
          <b className={isRow ? 'block pb-0.5' : ''}>{overtakenBy ?? decision.rule}</b>{' '}
          <span className="text-ink-2">{overtakenBy ? 'The round itself changed nothing.' : decision.result}</span>
        </p>
      )}
    </section>
  );
}

/** Each head is a shape of its own, because a saved picture does not keep CSS rotations. */
function RepairArrow({ pointsLeft, pointsRight }: { readonly pointsLeft: boolean; readonly pointsRight: boolean }) {
  return (
    <svg aria-hidden viewBox="0 0 60 18" fill="var(--accent)" className="h-4.5 w-full">
      <path d="M6 7.5h48v3h-48z" />
      {pointsLeft && <path data-head="left" d="M0 9l14 -8v16z" />}
      {pointsRight && <path data-head="right" d="M60 9l-14 -8v16z" />}
    </svg>
  );
}

function repairText({ from, to, isMutual }: KeyRepair, isStored: boolean): string {
  if (isMutual) return 'the replicas exchange their siblings';
  return isStored ? `${to} is repaired` : `${from} sends its version to ${to}`;
}
