// The legend of the Overview. Its samples are drawn by the code that draws the view.
import { nodeId } from '#base/ids.ts';
import type { MessageKind } from '#simulator/trace/events/event.ts';
import { Heading } from '../components/heading';
import { beginDrawing } from '../views/common/canvas';
import { drawLostMarks, drawShape, MESSAGE_STYLES, messageColour } from '../views/common/message-styles';
import { useTheme } from '../views/common/use-theme';
import type { CardContent, LabelledValue } from '../views/network/cards/card-content';
import { NodeCard } from '../views/network/cards/node-card';

const BOX = { x: 0, y: 0, width: 164, height: 60 };

const sampleValue = (text: string, colour: number, status: LabelledValue['status'], word = ''): LabelledValue => ({
  id: text,
  text,
  colour,
  status,
  word,
});

const PLAIN_CARD: CardContent = {
  kind: 'card',
  node: nodeId('node'),
  box: BOX,
  fontPx: 13,
  state: 'live',
  suspicion: 'none',
  markedDownBy: 0,
  confirmed: 0,
  needed: 0,
  paused: false,
  utilisation: 0,
  loadLevel: 'normal',
  isMember: false,
  isChanging: false,
  isActing: false,
  colour: undefined,
  emphasis: undefined,
  heading: [],
  rows: [[sampleValue('ink', 1, 'current')]],
  emptySlot: undefined,
  load: undefined,
  below: [],
  hasStamps: false,
  hasSmallValues: false,
  hasDetails: false,
  keyName: undefined,
};

const CARDS: readonly (readonly [meaning: string, look: Partial<CardContent>])[] = [
  ['A node with its value of the selected key. Each version has its own colour.', {}],
  ['A stale replica, which lacks a newer version.', { rows: [[sampleValue('pen', 0, 'stale', 'stale')]] }],
  [
    'Siblings: concurrent versions of the key.',
    { rows: [[sampleValue('ink', 1, 'sibling'), sampleValue('cup', 2, 'sibling')]] },
  ],
  [
    'A hint: a write that is kept for a replica that was unreachable.',
    { keeps: 'hint', heading: [{ text: 'for n3', tone: 'hint' }], rows: [[sampleValue('ink', 1, 'hint')]] },
  ],
  ['A node that is down. Its disk keeps its data.', { state: 'dead' }],
  [
    'In a lesson, a suspected node. Each filled dot is a peer’s confirmation.',
    { suspicion: 'suspected', confirmed: 1, needed: 2 },
  ],
];

const MESSAGES: readonly (readonly [meaning: string, kind: MessageKind | 'lost'])[] = [
  ['write', 'ReplicatePut'],
  ['acknowledgement', 'AcknowledgePut'],
  ['read', 'ReadReplica'],
  ['response', 'ReturnReplica'],
  ['rejection', 'RefuseWrite'],
  ['hint', 'DeliverHint'],
  ['repair', 'RepairReplica'],
  ['Merkle comparison', 'CompareMerkle'],
  ['gossip', 'Gossip'],
  ['lost', 'lost'],
];

export const Legend = () => (
  <section aria-label="Legend">
    <Heading>Nodes</Heading>
    <ul className="mt-2 grid gap-x-5 gap-y-2.5 sm:grid-cols-2">
      {CARDS.map(([meaning, look]) => (
        <li key={meaning} className="flex items-center gap-3">
          <ul inert className="relative shrink-0" style={{ width: BOX.width, height: BOX.height }}>
            <NodeCard content={{ ...PLAIN_CARD, ...look, text: { notes: '', values: '' } }} controls="none" />
          </ul>
          {meaning}
        </li>
      ))}
    </ul>
    <div className="mt-4">
      <Heading>Messages</Heading>
    </div>
    <p className="mt-1 text-ink-2">The messages that a caption describes carry a label. The others are marks:</p>
    <ul className="mt-1 flex flex-wrap gap-x-4 gap-y-1">
      {MESSAGES.map(([meaning, kind]) => (
        <li key={kind} className="flex items-center gap-1">
          <MessageMark kind={kind} />
          {meaning}
        </li>
      ))}
    </ul>
  </section>
);

const MARK_PX = 18;
const CENTRE = MARK_PX / 2;
const RADIUS = 5;

function MessageMark({ kind }: { readonly kind: MessageKind | 'lost' }) {
  const theme = useTheme();
  const draw = (canvas: HTMLCanvasElement | null): void => {
    const context = canvas && beginDrawing(canvas, MARK_PX, MARK_PX);
    if (!context) return;
    if (kind === 'lost') drawLostMarks(context, [{ x: CENTRE, y: CENTRE }], RADIUS, theme.bad, theme.stage);
    else
      drawShape(context, MESSAGE_STYLES[kind].shape, CENTRE, CENTRE, RADIUS, messageColour(kind, theme), theme.stage);
  };
  return <canvas ref={draw} style={{ width: MARK_PX, height: MARK_PX }} />;
}
