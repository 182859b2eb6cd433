// The model of the panel: which choices it offers, and the changes to which each leads.

import { type Baseline, type Changes, planFor } from '#simulator/analysis/what-if/plan.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { designName } from '#simulator/trace/text/shared-text.ts';

export interface Choice {
  readonly label: string;
  readonly note?: string | undefined;
  readonly isChosen: boolean;
  /** Whether the user's cluster has this value. */
  readonly isOwn: boolean;
  /** All changes after a click. Undefined if a click changes nothing. */
  readonly changes: Changes | undefined;
}

export interface ChoiceRow {
  readonly label: string;
  readonly layout: 'grid' | 'line' | 'numbers' | 'quorum';
  readonly choices: readonly Choice[];
  /** Stands in place of the choices if the setting does not apply. */
  readonly fixed?: string;
}

type Option = readonly [label: string, settings: Changes, note?: string | undefined];

const MODES = [
  [{ consistency: 'ap', hintedHandoff: true }, 'hinted handoff'],
  [{ consistency: 'ap', hintedHandoff: false }, 'no hinted handoff'],
  [{ consistency: 'cp' }],
  [{ consistency: 'ca' }],
] as const;
const CONFLICTS = ['siblings', 'last-write-wins', 'merge'] as const;
const REPAIRS = [
  ['readRepair', 'read repair'],
  ['antiEntropy', 'anti-entropy'],
] as const;

/** The panel offers numbers up to this one, and those that the cluster has. */
const MAX_OFFERED = 5;

export function choiceRows(baseline: Baseline, changes: Changes, hasFanout: boolean): readonly ChoiceRow[] {
  const plan = planFor(baseline, changes);
  const settings = plan?.settings ?? baseline.settings;
  const own: Changes = { ...baseline.settings, r: baseline.r, w: baseline.w };
  // If the requests used several values of R or W, none is chosen until one replaces them.
  const now: Changes = plan?.replacesQuorums ? settings : { ...settings, r: baseline.r, w: baseline.w };

  const choiceOf = ([label, wanted, note]: Option): Choice | [] => {
    const has = (values: Changes) => Object.entries(wanted).every(([name, value]) => values[name] === value);
    const next = { ...withoutMode(changes, wanted), ...wanted };
    const result = planFor(baseline, next)?.settings;
    if (result === undefined || !has(result)) return [];

    // A second click takes a change back.
    const rest = Object.fromEntries(Object.entries(withoutMode(changes, wanted)).filter(([name]) => !(name in wanted)));
    const undone = has(own) || planFor(baseline, rest) === undefined ? undefined : rest;
    return { label, note, isChosen: has(now), isOwn: has(own), changes: has(now) ? undone : next };
  };
  const row = (label: string, layout: ChoiceRow['layout'], options: readonly Option[]): ChoiceRow => ({
    label,
    layout,
    choices: options.flatMap(choiceOf),
  });
  const numbers = (label: string, name: 'n' | 'r' | 'w' | 'fanout', most = MAX_OFFERED) => {
    const usual = Array.from({ length: Math.min(most, MAX_OFFERED) }, (_, i) => i + 1);
    const values = [...new Set([...usual, baseline.settings[name], settings[name]])].sort((a, b) => a - b);
    const options = values.map((value): Option => [String(value), { [name]: value }]);
    return withoutSingleChoice(row(label, name === 'r' || name === 'w' ? 'quorum' : 'numbers', options));
  };

  const modes = MODES.map(([mode, note]): Option => [designName({ hintedHandoff: true, ...mode }), mode, note]);
  const conflicts = CONFLICTS.map((each): Option => [each, { conflicts: each }]);
  return [
    row('Replication', 'grid', modes),
    conflictRow(row('Conflicts', 'line', conflicts), settings),
    { label: 'Repair', layout: 'grid', choices: REPAIRS.map((repair) => repairChoice(repair, own, now, changes)) },
    numbers('N', 'n'),
    numbers('R', 'r'),
    numbers('W', 'w'),
    ...(hasFanout || 'fanout' in changes ? [numbers('Fanout', 'fanout', settings.nodes.length - 1)] : []),
  ];
}

/** A new mode replaces both settings of the previous one. */
function withoutMode(changes: Changes, wanted: Changes): Changes {
  const { consistency: _, hintedHandoff: __, ...others } = changes;
  return 'consistency' in wanted ? others : changes;
}

function withoutSingleChoice(row: ChoiceRow): ChoiceRow {
  const [only, ...others] = row.choices;
  return only === undefined || others.length > 0 ? row : { ...row, choices: [], fixed: only.label };
}

function conflictRow(row: ChoiceRow, { consistency }: Settings): ChoiceRow {
  if (consistency === 'cp') return { ...row, choices: [], fixed: 'A linearizable key has no conflicts.' };
  return withoutSingleChoice(row);
}

/** Offers the opposite of what the user's cluster has. */
function repairChoice([name, repair]: (typeof REPAIRS)[number], own: Changes, now: Changes, changes: Changes): Choice {
  const label = own[name] ? `no ${repair}` : repair;
  return { label, isChosen: now[name] !== own[name], isOwn: false, changes: { ...changes, [name]: !now[name] } };
}
