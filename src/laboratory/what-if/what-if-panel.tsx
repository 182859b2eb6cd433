// The panel of What if: the few settings that a lecture asks about. Compare has all others.

import { X } from 'lucide-react';
import { useEffect, useMemo, useRef } from 'react';
import { useShallow } from 'zustand/shallow';
import { joinWithAnd } from '#base/text/format-list.ts';
import {
  type Baseline,
  baselineOf,
  type Changes,
  changeText,
  designOf,
  losesOverlap,
  planFor,
} from '#simulator/analysis/what-if/plan.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { withChunkRetry } from '../browser/chunk-retry';
import { showError } from '../browser/toast';
import { Button } from '../components/button';
import { IconButton } from '../components/icon-button';
import { useLab, useViewSelector } from '../context/lab-context';
import { useNarration } from '../context/use-narration';
import { endingIn, ownLabOf, useWhatIf, WHAT_IF_BUTTON_ID } from '../state/what-if';
import { type Choice, type ChoiceRow, choiceRows } from './choices';
import { tryChanges } from './flip';
import { replayWorker, runOf } from './other-ending';

const NO_CHANGES: Changes = {};
const SHEET_CLASS =
  'fixed inset-x-0 bottom-0 z-30 max-h-[80dvh] overflow-y-auto border-t border-line-strong shadow-raised';

function closePanel(): void {
  useWhatIf.setState({ isPanelOpen: false, error: undefined });
  document.getElementById(WHAT_IF_BUTTON_ID)?.focus();
}

export function WhatIfPanel({ isSheet = false }: { readonly isSheet?: boolean }) {
  const own = ownLabOf(useLab());
  const baseline = useViewSelector(useShallow(() => baselineOf(own.config, own.view('requests'))));
  const changes = useWhatIf((state) => state.replay?.changes ?? endingIn(state)?.plan.asked ?? NO_CHANGES);
  const error = useWhatIf((state) => state.error);
  const hasFanout = useNarration(({ stage }) => stage === 'gossip');
  const rows = useMemo(() => choiceRows(baseline, changes, hasFanout), [baseline, changes, hasFanout]);

  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    panel.current?.focus();
    replayWorker();
  }, []);

  return (
    <section
      ref={panel}
      tabIndex={-1}
      aria-label="What if"
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.preventDefault();
        closePanel();
      }}
      className={`shrink-0 bg-panel px-3 pt-1 pb-2 text-xs outline-none ${isSheet ? SHEET_CLASS : ''}`}
    >
      <div className="flex items-center justify-between">
        <h2 className="text-sm font-semibold">What if my cluster had…</h2>
        <IconButton small icon={X} label="Close the panel" className="-mr-1.5" onClick={closePanel} />
      </div>
      <div className="flex flex-wrap gap-x-3 gap-y-1">
        {rows.map((row) => (
          <Row key={row.label} row={row} />
        ))}
      </div>
      <div role="status">
        <Notes baseline={baseline} changes={changes} />
      </div>
      {error !== undefined && (
        <p role="alert" className="mt-1.5 text-bad">
          {error}
        </p>
      )}
      <p className="mt-1.5 flex items-center justify-between gap-2 text-ink-2">
        Other settings, and a table:
        <Button size="tiny" className="px-2" onClick={() => void compare(own, baseline).catch(showError)}>
          Compare
        </Button>
      </p>
    </section>
  );
}

const ROW_CLASSES: Readonly<Record<ChoiceRow['layout'], string>> = {
  grid: 'grid w-full grid-cols-2',
  line: 'flex w-full *:grow',
  numbers: 'flex w-full flex-wrap items-center',
  quorum: 'flex flex-wrap items-center',
};

function Row({ row: { label, layout, choices, fixed } }: { readonly row: ChoiceRow }) {
  const isNamed = layout === 'numbers' || layout === 'quorum';

  return (
    <fieldset aria-label={label} className={`min-w-0 gap-0.5 ${ROW_CLASSES[layout]}`}>
      {isNamed && <b className="mr-1 min-w-3 font-semibold">{label}</b>}
      {fixed !== undefined && <p className="content-center text-ink-2">{fixed}</p>}
      {choices.map((choice) => (
        <ChoiceButton key={choice.label} choice={choice} name={isNamed ? label : undefined} />
      ))}
    </fieldset>
  );
}

/** A chosen setting has the colour of the other ending, unless the user's cluster has it too. */
function ChoiceButton({ choice, name }: { readonly choice: Choice; readonly name: string | undefined }) {
  const { label, note, isChosen, isOwn, changes } = choice;
  const chosenClass = isOwn ? 'border-ink bg-raised font-semibold' : 'other-ending border-ink bg-bg font-semibold';

  return (
    <button
      type="button"
      aria-label={name && `${name} = ${label}`}
      aria-pressed={isChosen}
      title={isOwn ? 'As in my cluster' : undefined}
      onClick={() => changes && void tryChanges(changes)}
      className={`min-h-6 min-w-6 rounded-md border px-1 leading-tight ${isChosen ? chosenClass : 'border-line hover:bg-raised'}`}
    >
      {label} {note && <span className="block pb-0.5 font-normal text-ink-2">{note}</span>}
    </button>
  );
}

function Notes({ baseline, changes }: { readonly baseline: Baseline; readonly changes: Changes }) {
  const plan = useMemo(() => planFor(baseline, changes), [baseline, changes]);
  if (plan === undefined) return null;

  const { n, r, w } = plan.settings;
  return (
    <>
      {plan.forced.length > 0 && (
        <p className="mt-1.5">This also sets {joinWithAnd(plan.forced.map((name) => changeText(plan, name)))}.</p>
      )}
      {losesOverlap(plan) && (
        <p className="mt-1.5 font-medium text-warn">
          R + W = {r + w} does not exceed N = {n}, so a read can miss the latest write.
        </p>
      )}
    </>
  );
}

/** Opens the table of the user's cluster and the designs that were tried last. */
async function compare(own: ObservableLab, baseline: Baseline): Promise<void> {
  const { comparisonOf, openComparison } = await withChunkRetry(() => import('../compare/comparison-source'));
  const run = await runOf(own);
  const plans = useWhatIf.getState().tried.flatMap((changes) => planFor(baseline, changes) ?? []);
  const designs = plans.map((plan) => designOf(plan, run));

  openComparison({ ...comparisonOf(run), ...(designs.length > 0 && { designs: [{}, ...designs] }) });
}
