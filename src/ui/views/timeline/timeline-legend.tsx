// The timeline's legend: the commonest symbols inline, and all of them in a popover.
import { memo, useEffect, useRef } from 'react';
import { Button } from '../../components/button';
import { Popover } from '../../components/popover';
import { beginDrawing } from '../common/canvas';
import { drawLostMarks, drawShape, type Shape } from '../common/message-styles';
import { useTheme } from '../common/use-theme';

const COMMON = [
  ['square', 'write'],
  ['ring', 'read'],
  ['check', 'ack'],
  ['diamond', 'hint'],
  ['lost', 'lost'],
] as const;

const MEANINGS: Readonly<Record<SymbolName, string>> = {
  square: 'Write',
  check: 'Acknowledgement',
  ring: 'Read or streaming request',
  answer: 'Response with data',
  diamond: 'Hint delivery or ring update',
  cross: 'Repair or tombstone purge',
  triangle: 'Merkle tree comparison',
  question: 'Membership or tombstone query',
  reply: 'Query reply or rejection',
  dot: 'Gossip',
  lost: 'Lost message',
};

const legendItems = (entries: readonly (readonly [SymbolName, string])[]) =>
  entries.map(([symbol, meaning]) => (
    <li key={symbol} className="flex items-center gap-1">
      <MessageSymbol symbol={symbol} />
      {meaning}
    </li>
  ));

/** Memoised, because the timeline renders on every view change. */
export const TimelineLegend = memo(Legend);

function Legend() {
  return (
    <div className="ml-auto flex shrink-0 items-center gap-3.5 text-xs">
      <ul className="flex gap-3.5 @max-xl:hidden">{legendItems(COMMON)}</ul>
      <Popover label="Timeline legend" className="w-72 p-3" trigger={<Button look="link">Legend</Button>}>
        {() => (
          <>
            <p className="mb-2 text-ink-2">Each lane is a node. Each line between lanes is a message.</p>
            <ul className="space-y-1">{legendItems(Object.entries(MEANINGS) as [SymbolName, string][])}</ul>
          </>
        )}
      </Popover>
    </div>
  );
}

type SymbolName = Shape | 'lost';

const SIZE = 16;
const CENTRE = SIZE / 2;
const RADIUS = 4.5;

/** A legend symbol, drawn by the code that draws the messages so that the two always match. */
function MessageSymbol({ symbol }: { readonly symbol: SymbolName }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const { ink, bad, bg } = useTheme();
  useEffect(() => {
    const context = canvas.current === null ? undefined : beginDrawing(canvas.current, SIZE, SIZE);
    if (context === undefined) return;
    if (symbol === 'lost') drawLostMarks(context, [{ x: CENTRE, y: CENTRE }], RADIUS, bad, bg);
    else drawShape(context, symbol, CENTRE, CENTRE, RADIUS, ink, bg);
  }, [symbol, ink, bad, bg]);
  return <canvas ref={canvas} className="size-4" />;
}
