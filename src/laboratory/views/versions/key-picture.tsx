// Arranges the Versions view: the graph and, with Details, a row for each replica below it and a column of explanations.

import { useMemo, useState } from 'react';
import type { LabTime } from '#base/ids.ts';
import { truncateEnd } from '#base/text/truncate.ts';
import type { KeyNote, KeyView, VersionNode } from '#simulator/trace/views/views.ts';
import { whyKey, whyRequest } from '#simulator/trace/why/why.ts';
import { answerText } from '#simulator/trace/why/why-text.ts';
import type { Size } from '../../browser/use-size';
import { WholeValue } from '../../components/whole-value';
import { useLab, useViewSelector, useViewSource } from '../../context/lab-context';
import type { DiagramPart } from '../../guidance/parts';
import { useScreen } from '../../screen/use-screen';
import { describeKeyNote } from '../../selectors/key-notes';
import { describeTombstone } from '../../selectors/tombstones';
import { askWhy, useUiStore } from '../../state/ui-store';
import { goToNode, MomentRow } from '../common/moment-row';
import { useTheme } from '../common/use-theme';
import { useDetail } from '../common/view-frame';
import { describeValueChanges } from '../picture/value-change';
import { WhyRows } from '../why/why-rows';
import { ClockComparison, VersionLink } from './clock-comparison';
import type { KeyModel } from './key-model';
import { PreferenceList } from './preference-list';
import { compareVersions, orderByCreation, type Pair, pickPairToCompare, pickVersionToCompare } from './relation';
import type { ShownKey } from './shown-key';
import { VersionGraph } from './version-graph';
import { describeFate, originText, scaledTextVariables } from './version-text';

const DETAILS: readonly DiagramPart[] = ['details', 'lanes'];
/** The minimum width for two columns, and the width of the second, in px at the default text size. */
const TWO_COLUMNS = 760;
const COLUMN_WIDTH = 300;
const COLUMN_GAP = 16;
/** In a room larger than this, the details' text is enlarged in proportion. */
const ROOMY = { width: 1000, height: 480 } as const;
const MAX_ZOOM = 1.35;
/** If the version graph is hidden, the replicas' rows are laid out at this width and scaled to fill the room. */
const LANES_WIDTH = 640;
const MIN_HEIGHT = 200;

export function KeyVersionsLayout({ followed, room }: { readonly followed: ShownKey; readonly room: Size }) {
  const { model, wholeValueOf } = followed;
  const { mode, omitted } = useDetail(DETAILS);
  const { scale } = useTheme();

  const [pickedIds, setPickedIds] = useState<readonly string[]>([]);
  const picked = pickedIds.flatMap((id) => model.key.versions.get(id) ?? []);
  const togglePicked = ({ id }: VersionNode) =>
    setPickedIds((ids) => (ids.includes(id) ? ids.filter((other) => other !== id) : [...ids.slice(-1), id]));

  const pair = followed.hasComparison ? pickedOrDefaultPair(picked, model) : undefined;
  const relation = pair && compareVersions(pair, model);

  // Selecting a version opens its explanation even without Details.
  const isBrief = mode === 'brief';
  const hasColumn = !omitted.includes('details') || (isBrief && picked.length > 0);
  const hasGraph = !omitted.includes('graph');
  const isStacked = hasColumn && room.width < TWO_COLUMNS * scale;
  const fitting = Math.min(MAX_ZOOM * scale, room.width / ROOMY.width, room.height / ROOMY.height);
  const unit = Math.max(scale, hasGraph ? fitting : room.width / LANES_WIDTH);

  const selected = picked.at(-1);
  const comparison = pair && relation && { pair, relation };
  const comparesInGraph = isBrief || hasColumn;
  const height = Math.max(MIN_HEIGHT, room.height);

  return (
    <div
      style={{ ...scaledTextVariables(unit), gap: COLUMN_GAP * unit }}
      className={`flex ${isStacked ? 'flex-col' : ''}`}
    >
      <div className="flex min-w-0 grow flex-col gap-1" style={isStacked ? undefined : { height }}>
        {hasGraph && (
          <div className="flex min-h-0 grow flex-col" style={isStacked ? { height: 0.8 * height } : undefined}>
            <VersionGraph
              {...{ picked, room, isBrief }}
              shown={followed}
              comparison={comparesInGraph ? comparison : undefined}
              onPick={togglePicked}
            />
          </div>
        )}
        {!omitted.includes('lanes') && (
          <div className={hasGraph ? 'max-h-1/2 shrink-0 overflow-y-auto' : 'my-auto'}>
            <Replicas model={model} isAlone={!hasGraph} />
          </div>
        )}
      </div>
      {hasColumn && (
        <div
          data-part="details"
          className={`flex shrink-0 flex-col gap-3 ${isStacked ? '' : 'overflow-y-auto p-1 in-[.lesson-stage]:justify-center-safe'}`}
          style={isStacked ? undefined : { width: COLUMN_WIDTH * unit, height }}
        >
          {selected && <VersionCard version={selected} {...{ model, wholeValueOf }} />}
          {comparison && <ClockComparison {...comparison} />}
          {!isBrief && <KeyEvents keyView={model.key} />}
          {!isBrief && <PreferenceList model={model} />}
        </div>
      )}
    </div>
  );
}

/** The answer to "why?" for the stale read that the headline names, or else for the key at the playhead. */
function Replicas({ model, isAlone }: { readonly model: KeyModel; readonly isAlone: boolean }) {
  const { trace } = useLab();
  const source = useViewSource();
  const isGuided = useScreen(({ guide }) => guide !== undefined);

  const { answer, question } = useMemo(() => {
    const { viewPosition } = useUiStore.getState();
    const { live, at } = source.snapshot();
    // A live view changes in place, so `model` can be newer than `at`, and then does not change at the next refresh.
    const shownEnd = live ? trace.length : trace.indexAfter(at);
    const until = (viewPosition === 'live' ? undefined : viewPosition.index) ?? shownEnd;
    const request = model.staleRead?.request.request;
    const found = request === undefined ? whyKey(trace, model.name, until, true) : whyRequest(trace, request);
    return {
      answer: found && answerText(found),
      question: request === undefined ? { key: model.name, until } : { request },
    };
  }, [trace, source, model]);
  if (answer === undefined) return null;

  // The answer moves to the stage, because this view would change with the playhead.
  const visit = (at: LabTime) => {
    askWhy(question);
    useUiStore.getState().goTo({ at });
  };
  return (
    <section aria-label="What happened at each replica" data-part="lanes" className="text-xs">
      {!isAlone && answer.gist && (
        <p data-part="causes" className="mb-[0.6em] font-semibold">
          {answer.gist}
        </p>
      )}
      <WhyRows answer={isAlone ? { ...answer, writes: [] } : answer} onSelect={isGuided ? undefined : visit} />
    </section>
  );
}

function pickedOrDefaultPair([first, second]: readonly VersionNode[], model: KeyModel): Pair | undefined {
  if (first === undefined) return pickPairToCompare(model);
  const other = second ?? pickVersionToCompare(first, model);
  return other && orderByCreation(first, other);
}

const MAX_EVENTS = 8;

function KeyEvents({ keyView }: { readonly keyView: KeyView }) {
  if (keyView.notes.length === 0) return null;

  const latest = groupNotes(keyView).slice(-MAX_EVENTS).reverse();
  return (
    <section aria-label="Key history" data-optional="">
      <h3 className="font-semibold">Key history</h3>
      <ul className="mt-1">
        {latest.map(({ note, text, nodes }) => (
          <MomentRow key={text} at={note.at} onClick={() => goToNode(note.node, note.at)}>
            <span className={TONES[note.kind]}>{text}</span>
            {nodes.length > 1 && <span className="text-ink-2"> (at {nodes.join(' ')})</span>}
          </MomentRow>
        ))}
      </ul>
    </section>
  );
}

interface NoteGroup {
  readonly note: KeyNote;
  readonly text: string;
  readonly nodes: readonly string[];
}

/** Groups notes with identical text, keeping the earliest, because each replica reports the same fact separately. */
function groupNotes(keyView: KeyView): readonly NoteGroup[] {
  const groups = new Map<string, NoteGroup>();
  for (const note of keyView.notes) {
    const text = describeKeyNote(keyView, note);
    const before = groups.get(text);
    const nodes = [...new Set([...(before?.nodes ?? []), note.node])];
    groups.set(text, { note: before?.note ?? note, text, nodes });
  }
  return [...groups.values()];
}

const TONES = {
  merged: '',
  overruled: 'text-warn',
  truncated: 'text-warn',
  reaped: '',
  resurrected: 'text-bad',
} as const;

const MAX_CHANGE_CHARACTERS = 160;

interface VersionCardProps extends Pick<ShownKey, 'model' | 'wholeValueOf'> {
  readonly version: VersionNode;
}

function VersionCard({ version, model, wholeValueOf }: VersionCardProps) {
  const value = wholeValueOf(version);
  const parents = version.parents.flatMap((id) => {
    const parent = model.key.versions.get(id);
    return (parent && wholeValueOf(parent)) ?? [];
  });
  const changes = value === undefined ? [] : describeValueChanges(value, parents);
  const grace = useViewSelector(({ at }) =>
    version.value === undefined && model.summary.siblings.includes(version)
      ? describeTombstone(version, at, model.settings)
      : undefined,
  );

  return (
    <section
      aria-label="Selected version"
      className="space-y-1 rounded-lg border border-accent bg-panel px-3 py-2 text-xs wrap-anywhere"
    >
      <p className="font-semibold">
        <VersionLink version={version} />
        {describeFate(version, model).slice(version.label.length)}
      </p>
      {grace === undefined ? <WholeValue name={model.name} value={version.value} /> : <p>{grace}</p>}
      <p className="text-ink-2">
        {originText(version, model)}
        {changes.length > 0 && ` Change: ${truncateEnd(changes.join(', '), MAX_CHANGE_CHARACTERS)}.`}
      </p>
    </section>
  );
}
