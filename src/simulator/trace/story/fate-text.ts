// One sentence for what became of a write.

import { assertUnreachable } from '#base/assert.ts';
import { versionId } from '../events/causality';
import type { EventOf } from '../events/event';
import { isSameWrite } from '../facts/overwrite';
import { isLoss, type LossFate, type WriteFate } from '../facts/write-fate';
import { labelledName } from '../text/version-names';
import type { FactView, VersionNode } from '../views/views';
import { type LateAttempt, type LostWrite, lostWriteText, type Undone, undoneText } from './statements/fate-statements';
import type { Named } from './statements/terms';
import { agree, nodesText } from './statements/wording';

export type Namer = (version: VersionNode) => string;

/** Names versions as the captions do. */
export const byName: Namer = ({ value, name }) => (value === undefined ? 'the delete' : name);

/** Adds the label, for a text that has no picture of the key beside it. */
export const byLabelledName =
  (view: FactView, key: string): Namer =>
  (version) =>
    version.value === undefined ? byName(version) : labelledName(view.versions.get(key), version);

/** Names versions as the Versions view does: `D2`. */
export const byLabel: Namer = ({ label }) => label;

const namedBy = (name: Namer, version: VersionNode): Named => ({
  id: version.id,
  digest: version.value?.digest,
  text: name(version),
});

/** Returns a sentence such as `“ink” is a sibling of “cup”, stored on n1 and n2.` */
export function fateText(fate: WriteFate, name: Namer): string {
  if (isLoss(fate)) return lostWriteText(lostWriteOf(fate, name));
  return `${name(fate.version).replace(/^the /, 'The ')} ${predicateOf(fate, name)}.`;
}

export const lostWriteOf = (fate: LossFate, name: Namer): LostWrite => ({
  version: namedBy(name, fate.version),
  fate: fate.kind,
  by: fate.kind === 'discarded' && fate.by ? namedBy(name, fate.by) : undefined,
});

/** Returns undefined unless the event creates a version for an attempt whose client has given up. */
export function lateAttemptOf(view: FactView, { key, dot }: EventOf<'VersionMinted'>): LateAttempt | undefined {
  const version = view.versions.get(key)?.versions.get(versionId(dot));
  if (version?.late === undefined) return undefined;

  const { since, repeats } = version.late;
  const named = namedBy(byLabelledName(view, key), version);
  return { version: named, lateUs: version.mintedAt - since, isRepeat: repeats !== undefined };
}

function predicateOf(fate: Exclude<WriteFate, LossFate>, name: Namer): string {
  const on = nodesText(fate.holders);
  switch (fate.kind) {
    case 'current':
    case 'sibling': {
      if (fate.undoes !== undefined)
        return `was deleted, but is back on ${on}: ${undoneText(tombstoneFate(fate.undoes))}`;
      if (fate.kind === 'current') return `is the current version, stored on ${on}`;
      const [other] = fate.others;
      const others =
        other !== undefined && fate.others.length === 1 ? name(other) : `${fate.others.length} other versions`;
      return fate.isLosing
        ? `is still on ${on}, but will lose to ${others}, which has a later timestamp`
        : `is a sibling of ${others}, stored on ${on}`;
    }
    case 'replaced':
      if (isSameWrite(fate.by, fate.version)) return 'was replaced by a retry of the same request';
      if (!fate.hadSeen) return `was replaced by ${name(fate.by)}, which cp ordered after it`;
      if (fate.by.overwrote !== undefined) return `was replaced by ${name(fate.by)}, which came later`;
      return fate.by.value === undefined
        ? 'was removed by a delete that had seen it'
        : `was replaced by ${name(fate.by)}, whose writer had seen it`;
    case 'unreachable':
      return `is only on ${on}, which ${agree(fate.holders, 'is', 'are')} down or paused`;
    case 'purged':
      return 'took effect, and its tombstone has been purged';
    default:
      return assertUnreachable(fate);
  }
}

export const tombstoneFate = ({ purge }: VersionNode): Undone => (purge === undefined ? 'lost' : 'purged');
