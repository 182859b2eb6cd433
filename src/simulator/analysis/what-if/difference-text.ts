// Words the differences between two endings, for the caption and for the rows of Story.
import { assertUnreachable } from '#base/assert.ts';
import type { NodeId } from '#base/ids.ts';
import { commandText } from '../../lab/runs/command-text';
import type { Anomaly } from '../../trace/story/anomaly-text';
import { clientText, nodesText } from '../../trace/story/statements/wording';
import { OUTCOME_WORDS } from '../../trace/text/outcome-words';
import { shortKey } from '../../trace/text/short-value';
import { countText, labTimeText } from '../../trace/text/units';
import { figureText } from '../comparison/metrics';
import type { Difference, RequestDifference } from './differences';
import type { Repair, RequestEnd, Result, Values } from './ending';
import type { Skipped } from './replay';

/** A second sentence is added only if the caption stays within this length. */
const MAX_CAPTION_CHARACTERS = 115;

const REPAIR_NAMES: Readonly<Record<Repair, string>> = {
  'hint-delivery': 'hinted handoff',
  'read-repair': 'read repair',
  'anti-entropy': 'anti-entropy',
};

const WRITE_ANOMALIES: Readonly<Partial<Record<Anomaly['kind'], string>>> = {
  lost: 'is acknowledged, but lost',
  siblings: 'creates a sibling',
  undeleted: 'leaves a value',
};

const READ_ANOMALIES: Readonly<Partial<Record<Anomaly['kind'], string>>> = {
  stale: 'stale',
  backward: 'older than an earlier read',
  resurrected: 'resurrected',
  lost: 'misses a lost write',
};

/** Says how the other ending differs, in one or two sentences. Differences about `key`, the one on display, lead. */
export function captionOf(differences: readonly Difference[], key: string): string {
  const isAboutOtherKey = (each: Difference) => (keyOf(each) ?? key) !== key;
  const ranked = differences.toSorted((a, b) => Number(isAboutOtherKey(a)) - Number(isAboutOtherKey(b)));
  const outcomes = ranked.filter(({ kind }) => ['figure', 'skipped', 'outcome', 'value'].includes(kind));
  const background = ['false-suspicions', 'stale', 'hints'].flatMap((kind) =>
    ranked.filter((each) => each.kind === kind),
  );
  const [first, second] =
    outcomes.length > 0 ? [...leadingOutcomes(outcomes), ...background] : leadingMechanisms(ranked);
  if (first === undefined) return 'Nothing differs so far.';

  const lead = leadOf(first, outcomes.length > 0, key);
  const both = second === undefined ? lead : `${lead} ${sentenceOf(second, key)}`;
  return both.length <= MAX_CAPTION_CHARACTERS ? both : lead;
}

function leadOf(first: Difference, isOutcome: boolean, key: string): string {
  if (first.kind === 'figure') return `Over the whole run, ${lowerFirst(differenceText(first, key))}.`;
  // A question about gossip is often asked of a run without requests, and so without outcomes.
  if (isOutcome || first.kind === 'false-suspicions') return sentenceOf(first, key);
  return `Same outcomes, but ${differenceText(first, key)}.`;
}

const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

function keyOf(difference: Difference): string | undefined {
  if ('request' in difference) return difference.mine.key;
  return 'key' in difference ? difference.key : undefined;
}

/** Of the requests on one key, a write that fails or is lost matters most, then the latest read. */
function leadingOutcomes(outcomes: readonly Difference[]): readonly Difference[] {
  const key = outcomes.map(keyOf).find((each) => each !== undefined);
  const own = outcomes.filter((each) => (keyOf(each) ?? key) === key);
  const requests = own.filter((each): each is RequestDifference => each.kind === 'outcome').reverse();
  const isSetback = ({ result }: RequestEnd) => result.kind !== 'written' || result.anomaly === 'lost';
  const writes = requests.filter(({ mine }) => mine.op !== 'get');

  const leading = [
    ...own.filter(({ kind }) => kind === 'figure'),
    own.findLast((each) => each.kind === 'skipped' && each.command.kind !== 'Message'),
    writes.find(({ mine, other }) => isSetback(mine) || isSetback(other)),
    requests.find(({ mine }) => mine.op === 'get'),
    own.find(({ kind }) => kind === 'value'),
    writes[0],
    own.findLast((each) => each.kind === 'skipped' && each.command.kind === 'Message'),
  ];
  return [...new Set(leading)].filter((each) => each !== undefined);
}

/** Leaves out what only repeats that no hint was kept, and all but the latest request. */
function leadingMechanisms(mechanisms: readonly Difference[]): readonly Difference[] {
  const hasHints = mechanisms.some(({ kind }) => kind === 'hints');
  const isRepeated = (each: Difference) => hasHints && each.kind === 'repair' && each.repair === 'hint-delivery';
  const general = mechanisms.filter((each) => !('request' in each) && !isRepeated(each));
  const request = mechanisms.findLast((each) => each.kind === 'quorum' || (each.kind === 'hint' && !hasHints));
  if (request === undefined) return general;

  return request.kind === 'quorum' && !hasHints ? [request, ...general] : [...general, request];
}

/** The names of clients, keys and nodes keep their case. */
function sentenceOf(difference: Difference, shownKey: string): string {
  const text = `${differenceText(difference, shownKey)}.`;
  const startsWithName = ['outcome', 'quorum', 'skipped', 'value', 'replicas', 'stale'].includes(difference.kind);
  return startsWithName ? text : text.charAt(0).toUpperCase() + text.slice(1);
}

const without = (nodes: readonly NodeId[], others: readonly NodeId[]) => nodes.filter((node) => !others.includes(node));

/** Words what the other ending has. A key is named unless it is `shownKey`. */
function differenceText(difference: Difference, shownKey: string): string {
  switch (difference.kind) {
    case 'outcome': {
      const { mine, other } = difference;
      const before = mine.result.kind === 'read' ? mine.result.values : undefined;
      const after = other.result.kind === 'read' ? other.result.values : undefined;
      const contrast = before && after && before.signature !== after.signature ? `, not ${valuesText(before)}` : '';
      return `${requestText(other, shownKey)} ${resultText(other.result, mine.result)}${contrast}`;
    }
    case 'quorum': {
      const { mine, other } = difference;
      return `${requestText(other, shownKey)} waits for ${countText(other.needed, 'replica')}, not ${mine.needed}`;
    }
    case 'hint':
      return `${hintsText(difference.mine.hintsFor, difference.other.hintsFor)} by ${requestText(difference.other, shownKey)}`;
    case 'hints':
      return hintsText(difference.mine, difference.other);
    case 'skipped':
      return `${skippedText(difference)} ${difference.command.kind === 'Request' ? 'cannot be sent' : 'is skipped'}`;
    case 'figure': {
      const { metric, mine, other } = difference;
      return `${metric.label}: ${figureText(metric, other)}, not ${figureText(metric, mine)}`;
    }
    case 'value':
      return `${keyText(difference.key)} ends with ${valuesText(difference.other)}, not ${valuesText(difference.mine)}`;
    case 'replicas':
      return `${keyText(difference.key)} belongs on ${nodesText(difference.other)}`;
    case 'stale': {
      const behind = without(difference.other, difference.mine);
      const nodes = behind.length > 0 ? behind : without(difference.mine, difference.other);
      const verb = (behind.length > 0 ? ['lacks', 'lack'] : ['has', 'have'])[nodes.length > 1 ? 1 : 0];
      const of = difference.key === shownKey ? '' : ` of ${keyText(difference.key)}`;
      return `${nodesText(nodes)} ${verb} the latest version${of}`;
    }
    case 'repair': {
      const name = REPAIR_NAMES[difference.repair];
      const more = without(difference.other, difference.mine);
      if (more.length > 0) return `${name} updated ${nodesText(more)}`;
      return `${name} did not update ${nodesText(without(difference.mine, difference.other))}`;
    }
    case 'false-suspicions': {
      const { mine, other, first } = difference;
      const count = `gossip had ${countText(other, 'false suspicion')}, not ${mine}`;
      if (first === undefined) return count;
      return `${count}: ${first.node} suspected ${first.of} at ${labTimeText(first.at)}${other > 1 ? ', for example' : ''}`;
    }
    default:
      return assertUnreachable(difference);
  }
}

const keyText = (key: string): string => shortKey(key, []).text;

function hintsText(mine: readonly NodeId[], other: readonly NodeId[]): string {
  const missing = without(mine, other);
  if (missing.length > 0) return `no hint was kept for ${nodesText(missing)}`;
  return `a hint was kept for ${nodesText(without(other, mine))}`;
}

function requestText({ client, op, key, written }: RequestEnd, shownKey: string): string {
  const value = written === undefined ? '' : ` of ${written}`;
  const place = key === shownKey ? '' : ` ${op === 'put' ? 'to' : 'of'} ${keyText(key)}`;
  return `${clientText(client)}’s ${op}${value}${place}`;
}

export function skippedText({ command }: Skipped): string {
  if (command.kind !== 'Request') return `“${commandText(command)}”`;
  return `${clientText(command.request.client)}’s ${command.request.op}`;
}

function valuesText({ names }: Values): string {
  return names.length > 1 ? countText(names.length, 'sibling') : (names[0] ?? 'no value');
}

/** Completes "the put …". A result without an anomaly denies that of `contrast`. */
function resultText(result: Result, contrast: Result): string {
  switch (result.kind) {
    case 'unanswered':
      return 'gets no response';
    case 'failed':
      return 'is rejected';
    case 'unknown':
      return `is not acknowledged (${OUTCOME_WORDS.unknown.label})`;
    case 'written': {
      if (result.anomaly !== undefined) return WRITE_ANOMALIES[result.anomaly] ?? OUTCOME_WORDS.ok.verb;
      const avoided = contrast.kind === 'written' ? contrast.anomaly : undefined;
      if (avoided === 'lost') return 'is not lost';
      return avoided === 'siblings' ? 'creates no sibling' : OUTCOME_WORDS.ok.verb;
    }
    case 'read': {
      const isSame = contrast.kind === 'read' && contrast.values.signature === result.values.signature;
      const note = result.anomaly === undefined ? isSame && 'up to date' : READ_ANOMALIES[result.anomaly];
      return `returns ${valuesText(result.values)}${note ? ` (${note})` : ''}`;
    }
    default:
      return assertUnreachable(result);
  }
}

export const noRepairText = (repair: Repair): string => `${REPAIR_NAMES[repair]} updates nothing`;

/** Says what a request does in one of the endings, for its row in the Story of the other. */
export function rowText(difference: RequestDifference, ending: 'mine' | 'other'): string {
  const own = difference[ending];
  const contrast = difference[ending === 'mine' ? 'other' : 'mine'];
  if (difference.kind === 'outcome') return resultText(own.result, contrast.result);
  if (difference.kind === 'quorum') return `waits for ${countText(own.needed, 'replica')}`;
  return own.hintsFor.length === 0 ? 'leaves no hint' : `leaves a hint for ${nodesText(own.hintsFor)}`;
}
