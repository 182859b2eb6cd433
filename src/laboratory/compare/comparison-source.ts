// Finds the comparison that the page shows. It is kept in the history entry, so that a reload and Back both restore it.

import { useCallback, useEffect, useState } from 'react';
import { z } from 'zod';
import { thrownMessage } from '#base/lab-error.ts';
import { parseJsonFile } from '#base/text/json-text.ts';
import {
  type Comparison,
  type Design,
  hasLoad,
  parseComparison,
  type Scenario,
  serialiseComparison,
  validateComparison,
  validateScenario,
} from '#simulator/analysis/comparison/comparison.ts';
import { contrastingDesign } from '#simulator/analysis/comparison/designs.ts';
import { EXPERIMENTS, linkedComparisonText } from '#simulator/analysis/comparison/experiments.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { branchOf, withoutReloads } from '#simulator/lab/runs/branch.ts';
import { currentHash, entryState, navigate, onEntryChange, writeEntry } from '../browser/address';
import { readStored, writeStored } from '../browser/local-storage';
import { toast } from '../browser/toast';
import { REGION_LEVELS } from '../selectors/datacenters';
import { openMainLab } from '../state/main-lab';
import { COMPARE_ROUTE, isCompareRoute, LAST_COMPARISON_ROUTE } from '../state/routes';
import { labOf, MAIN_RUN, useRuns, waitFor } from '../state/runs';

const LAST_KEY = 'ringside.comparison';
const savedSchema = z.object({ hash: z.string(), text: z.string() });

/** Also kept here, in case it exceeds the storage quota. */
let lastText: string | undefined;

function rememberAsLast(comparison: Comparison): string {
  lastText = serialiseComparison(comparison);
  writeStored(LAST_KEY, lastText, 'sessionStorage');
  return lastText;
}

/** Shows the comparison in a new history entry. */
export function openComparison(comparison: Comparison): void {
  rememberAsLast(comparison);
  navigate(LAST_COMPARISON_ROUTE);
}

/** Opens the text of a comparison, a script or a run. Throws a LabError. */
export const compareFile = (text: string): void => openComparison(comparisonOfFile(text));

export function comparisonOfFile(text: string): Comparison {
  const { value, where } = parseJsonFile(text, 'bad-comparison', 'Invalid file');
  const isComparison = typeof value === 'object' && value !== null && 'scenario' in value;
  return isComparison ? validateComparison(value, where) : comparisonOf(validateScenario(value, where));
}

/** Puts a second design beside the scenario's own: by default, one that contrasts with it. */
export function comparisonOf(scenario: Scenario, second = contrastingDesign(scenario)): Comparison {
  const isHandMade = !('steps' in scenario || hasLoad(scenario));
  return { scenario, designs: [{}, second], ...(isHandMade && { timing: 'ordered' }) };
}

/** Resolves to undefined if the run has had no request. Rejects with a LabError. */
export async function comparisonOfRun(id: string): Promise<Comparison | undefined> {
  if (id === MAIN_RUN && labOf(id) === undefined && (await openMainLab()).state === 'open')
    await waitFor(useRuns, () => labOf(id));
  const lab = labOf(id);
  if (lab === undefined) return undefined;

  const run = withoutReloads(await branchOf(lab, lab.now()));
  const hasRequests = run.commands.some(({ command }) => command.kind === 'Request' || command.kind === 'Load');
  return hasRequests ? comparisonOf(run) : undefined;
}

/** Opens the lab's run with a second design. Rejects with a LabError. */
export async function compareLab(lab: ObservableLab, second: Design | undefined): Promise<void> {
  openComparison(comparisonOf(withoutReloads(await branchOf(lab, lab.now())), second));
}

/** Replays a run with regions at each of their consistency levels, or shows a ready experiment if it has no request. */
export async function compareLevels(id: string): Promise<void> {
  const comparison = await comparisonOfRun(id);
  if (comparison === undefined) {
    navigate(`${COMPARE_ROUTE}/regions`);
    return;
  }

  const designs = REGION_LEVELS.map((level) => ({ name: level, quorum: level }));
  openComparison({ ...comparison, title: 'The same workload and faults at three consistency levels', designs });
}

async function findComparison(hash: string): Promise<Comparison | undefined> {
  const saved = savedSchema.safeParse(entryState().comparison).data;
  if (saved?.hash === hash) return parseComparison(saved.text);
  if (hash === COMPARE_ROUTE) return comparisonOfRun(useRuns.getState().shown);

  const isLast = hash === LAST_COMPARISON_ROUTE;
  const text = isLast ? (lastText ?? readStored(LAST_KEY, z.string(), 'sessionStorage')) : linkedComparisonText(hash);
  return text === undefined ? undefined : parseComparison(text);
}

/** The comparison is undefined while it loads. Once it is changed, the address no longer names where it came from. */
export function useComparison(): readonly [Comparison | undefined, (changed: Comparison) => void] {
  const [comparison, setComparison] = useState<Comparison>();
  const show = useCallback((shown: Comparison, hash = COMPARE_ROUTE) => {
    writeEntry('replace', { hash, state: { comparison: { hash, text: rememberAsLast(shown) } } });
    setComparison(shown);
  }, []);

  useEffect(() => {
    let latest = 0;
    const load = async () => {
      const attempt = ++latest;
      const hash = currentHash();
      if (!isCompareRoute(hash)) return;

      const found = await findComparison(hash).catch((thrown: unknown) => {
        const message = `${thrownMessage(thrown)} A ready experiment is shown instead.`;
        toast.error(message, { duration: Number.POSITIVE_INFINITY, closeButton: true });
      });
      if (attempt !== latest) return;
      if (found) show(found, hash === LAST_COMPARISON_ROUTE ? COMPARE_ROUTE : hash);
      else show(validateComparison(EXPERIMENTS.get('partition')));
    };

    void load();
    const stopListening = onEntryChange(() => void load());
    return () => {
      latest++;
      stopListening();
    };
  }, [show]);

  return [comparison, show];
}
