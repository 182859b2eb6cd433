// Shows the card of the selected message or node beside it, over the picture.

import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useView } from '../context/lab-context';
import { useNarration } from '../context/use-narration';
import { useShows } from '../screen/use-screen';
import { useUiStore } from '../state/ui-store';
import { rulesOf } from '../views/view-table';
import { placeBeside } from './card-placement';
import { MessageCard } from './message-card';
import { NodeCard } from './node-card';

/** What a card should not cover. */
const OBSTACLES = '[data-node], [data-controls], [data-indicator], [data-headline], [data-ring-client]';

/** Messages move, and most are drawn on a canvas, so a message's card stays where it was clicked. */
let lastClick: DOMRect | undefined;
window.addEventListener(
  'pointerdown',
  ({ clientX, clientY }) => {
    lastClick = new DOMRect(clientX - 16, clientY - 16, 32, 32);
  },
  { capture: true, passive: true },
);

export function FloatingCards() {
  const message = useUiStore((ui) => ui.selectedMessage);
  const node = useUiStore((ui) => (ui.showsNodeDetails ? ui.selectedNode : undefined));
  const stage = useNarration((story) => story.stage);
  const isCovered = useUiStore((ui) => ui.question !== undefined);
  const selectedIn = useUiStore((ui) => ui.nodeSelectedIn);
  const hasNodeCard = useShows('node-details') && !rulesOf(stage).describesNode && !rulesOf(selectedIn).describesNode;

  if (isCovered) return null;
  return (
    <>
      {node !== undefined && hasNodeCard && <NodeFloat key={node} node={node} />}
      {message !== undefined && <MessageFloat key={message} />}
    </>
  );
}

/** A card is about a place in one picture, so it is left behind with that view. Only the ring always has a node's. */
function useIsLeftBehind(): boolean {
  const stage = useNarration((story) => story.stage);
  const [openedIn] = useState(stage);
  return stage !== openedIn;
}

function NodeFloat({ node }: { readonly node: string }) {
  const isRing = useNarration(({ stage }) => stage === 'ring');
  if (useIsLeftBehind() && !isRing) return null;

  return (
    <Float findAnchor={() => document.querySelector(`main [data-node="${CSS.escape(node)}"]`)?.getBoundingClientRect()}>
      <NodeCard />
    </Float>
  );
}

function MessageFloat() {
  const [anchor] = useState(lastClick);
  if (useIsLeftBehind()) return null;

  return (
    <Float findAnchor={() => anchor}>
      <MessageCard />
    </Float>
  );
}

function Float({
  findAnchor,
  children,
}: {
  readonly findAnchor: () => DOMRect | undefined;
  readonly children: ReactNode;
}) {
  const float = useRef<HTMLDivElement>(null);
  useView(); // a partition or a join moves the nodes

  const place = (): void => {
    const card = float.current;
    const stage = document.querySelector('[data-stage]');
    if (card === null || stage === null) return;

    const room = stage.getBoundingClientRect();
    card.style.maxHeight = `${room.height}px`;
    const obstacles = [...stage.querySelectorAll(OBSTACLES)].map((each) => each.getBoundingClientRect());
    const { x, y } = placeBeside(findAnchor(), card.getBoundingClientRect(), room, obstacles);
    Object.assign(card.style, { left: `${x}px`, top: `${y}px` });
  };
  useLayoutEffect(place);
  useEffect(() => {
    const listening = new AbortController();
    for (const type of ['resize', 'transitionend', 'click'])
      window.addEventListener(type, place, { signal: listening.signal });
    return () => listening.abort();
  });

  return (
    <div
      ref={float}
      data-floating=""
      className="fixed z-20 w-64 overflow-y-auto rounded-lg bg-panel shadow-raised *:m-0! empty:hidden"
    >
      {children}
    </div>
  );
}
