// Some remedies repeat a put or delete. That replaces whatever the key has by then, so it must be checked first.
import { ancestorsOf, isSameWrite } from '../facts/overwrite';
import { hasUntracedLoad } from '../facts/replicas';
import { KeyFates } from '../facts/write-fate';
import type { Named } from '../story/statements/terms';
import { labelledName } from '../text/version-names';
import type { FactView, VersionNode } from '../views/views';
import type { Answer, Write } from './answer';
import type { Diagnosis } from './diagnosis';

export interface Repeat {
  readonly write: Write;
  /** Whether the trace shows that a repeat would destroy no value. */
  readonly isSafe: boolean;
  /** The current values that it would destroy, and those that are current although they were deleted. */
  readonly endangered: readonly Named[];
  readonly deleted: readonly Named[];
}

/** Returns the write that did not have its effect. */
function writeToRepeat({ writes, request, rules }: Answer, diagnosis: Diagnosis | undefined): Write | undefined {
  const deletion = writes.findLast(({ version }) => version.digest === undefined);
  switch (diagnosis?.kind) {
    case 'early-purge':
    case 'old-backup':
      return deletion;
    case 'all-copies-lost':
      return diagnosis.write;
    case 'wrong-clock':
      return diagnosis.loser;
    case 'unfinished-write':
      // A retry has the same context, so only a timestamp lets it replace more.
      return rules.conflicts === 'last-write-wins' ? diagnosis.write : undefined;
    default:
      return request?.hasSiblings && (request.op === 'delete' || request.undeleted.length > 0) ? deletion : undefined;
  }
}

/** Undefined if no remedy would repeat a write. REQUIRES: `view` is the present, in which the advice is followed. */
export function repeatOf(view: FactView, answer: Answer, diagnosis: Diagnosis | undefined): Repeat | undefined {
  const write = writeToRepeat(answer, diagnosis);
  if (write === undefined) return undefined;

  const fates = new KeyFates(view, answer.key);
  const own = fates.versions.find(({ id }) => id === write.version.id);
  const seen = own ? ancestorsOf(own.context, fates.versions) : [];
  const { conflicts, consistency } = answer.rules;
  const replacesAllEarlier = write.isBlind || conflicts === 'last-write-wins' || consistency === 'cp';
  const wasToBeReplaced = (version: VersionNode) =>
    seen.some((other) => other === version || isSameWrite(other, version)) ||
    (replacesAllEarlier && version.mintedAt < write.at);

  const values = fates.state.siblings.filter((version) => version.value && !isSameWrite(version, write));
  const deleted = values.filter((version) => fates.deleteUndoneBy(version));
  const endangered = values.filter((version) => !deleted.includes(version) && !wasToBeReplaced(version));
  const name = (version: VersionNode): Named => ({
    id: version.id,
    digest: version.value?.digest,
    text: labelledName(fates.state.key, version),
  });

  const isKnown = fates.state.key !== undefined && !hasUntracedLoad(view, answer.key);
  return {
    write,
    isSafe: isKnown && endangered.length === 0,
    endangered: isKnown ? endangered.map(name) : [],
    deleted: isKnown ? deleted.map(name) : [],
  };
}
