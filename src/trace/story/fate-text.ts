// One sentence for what became of a write.

import { assertUnreachable } from '../../base/assert';
import type { Loss, WriteFate } from '../facts/write-fate';
import { valuesOfKey } from '../text/short-value';
import { timeSpanText } from '../text/units';
import type { FactView, VersionNode } from '../views/views';
import { agree, nodesText, quoted } from './wording';

export type Namer = (version: VersionNode) => string;

/** Names the versions of a key by their shortened values. */
export function byValue(view: FactView, key: string): Namer {
  const others = valuesOfKey(view, key);
  return ({ value }) => (value === undefined ? 'the delete' : quoted(value, others));
}

/** Names versions as the Versions view does: `D2`. */
export const byLabel: Namer = ({ label }) => label;

/** Returns a sentence such as `“ink” is lost: its last copy was on n2, whose disk was wiped.` */
export function fateText(fate: WriteFate, name: Namer): string {
  return `${name(fate.version).replace(/^the /, 'The ')} ${predicateOf(fate, name)}.`;
}

function predicateOf(fate: WriteFate, name: Namer): string {
  const on = nodesText(fate.holders);
  switch (fate.kind) {
    case 'current':
    case 'sibling': {
      if (fate.undoes !== undefined) return `was deleted, but is back on ${on}: ${undoneText(fate.undoes)}`;
      if (fate.kind === 'current') return `is the current version, stored on ${on}`;
      const [other] = fate.others;
      const others =
        other !== undefined && fate.others.length === 1 ? name(other) : `${fate.others.length} other versions`;
      return fate.isLosing
        ? `is still on ${on}, but will lose to ${others}, which has a later timestamp`
        : `is a sibling of ${others}, stored on ${on}`;
    }
    case 'replaced':
      if (fate.by.request === fate.version.request && !fate.hadSeen)
        return 'was replaced by a retry of the same request';
      if (!fate.hadSeen) return `was replaced by ${name(fate.by)}, which cp ordered after it`;
      if (fate.by.overwrote !== undefined) return `was replaced by ${name(fate.by)}, which came later`;
      return fate.by.value === undefined
        ? 'was removed by a delete that had seen it'
        : `was replaced by ${name(fate.by)}, whose writer had seen it`;
    case 'discarded': {
      const because = fate.skewed === undefined ? '' : `, because ${skewText(fate.skewed)}`;
      return `was discarded: ${fate.by === undefined ? 'another write' : name(fate.by)} has a later timestamp${because}`;
    }
    case 'unreachable':
      return `is only on ${on}, which ${agree(fate.holders, 'is', 'are')} down or paused`;
    case 'lost':
      return `is lost: ${lossText(fate.loss)}`;
    case 'purged':
      return 'took effect, and its tombstone has been purged';
    default:
      return assertUnreachable(fate);
  }
}

export const undoneText = ({ purge }: VersionNode): string =>
  purge === undefined ? 'its tombstone was lost' : 'its tombstone was purged';

export const skewText = ({ coordinator, skewMs = 0 }: VersionNode): string =>
  `${coordinator}’s clock was ${timeSpanText(Math.round(Math.abs(skewMs) * 1000))} ${skewMs > 0 ? 'ahead' : 'behind'}`;

export function lossText(loss: Loss | undefined): string {
  if (loss === undefined) return 'no node stores it';
  const { how, nodes } = loss;
  const where = nodesText(nodes);
  const causes: Readonly<Record<Loss['how'], string>> = {
    wiped: `its last copy was on ${where}, whose disk was wiped`,
    imported: `its last copy was on ${where}, whose disk an import replaced`,
    'corrupt-disk': `its last copy was on ${where}, whose disk was corrupt`,
    corrupt: `its last copy, on ${where}, was corrupt`,
    'not-recovered': `${where} had the last copy and restarted without it`,
    left: `${where} left without handing off the last copy`,
    'not-kept': `${where} handed off the last copy, and no replica kept it`,
    removed: `its last ${agree(nodes, 'copy was', 'copies were')} on ${where}, which ${agree(nodes, 'was', 'were')} removed while down`,
  };
  return causes[how];
}
