// Judges each conflict of a list as the debugger judges one.
import { LabError } from '#base/lab-error.ts';
import { isTooLarge, type MergeCheck, type MergeCheckInput, parseMergeCheck, sizeOf } from './check-input';
import { judgeOwnConflict, loadCheck, type MergeCheckOptions } from './check-merge';
import { type ListedConflict, type ListedVerdict, rankOfKind } from './conflict-list';
import { listedVerdict } from './listed-verdict';
import type { CallListener } from './module-function';

export interface ListInput extends Pick<MergeCheckInput, 'mergeFunction' | 'imports' | 'call' | 'signature' | 'model'> {
  readonly conflicts: readonly ListedConflict[];
}

/** Returns the verdicts, the worst first. Rejects with LabError `bad-arguments` if the code or the call is invalid. */
export async function judgeList(
  { conflicts, ...shared }: ListInput,
  options: MergeCheckOptions = {},
  onCall?: CallListener,
): Promise<readonly ListedVerdict[]> {
  const common = parseMergeCheck({ ...shared, siblings: [null, null] });
  const verdicts: ListedVerdict[] = [];
  const checks = new Map<string, MergeCheck>();
  for (const { key, base, siblings, incomplete } of conflicts) {
    const skip = (kind: ListedVerdict['group'], text: string) =>
      verdicts.push({
        key,
        group: kind,
        tone: 'neutral',
        text,
        outcomes: [{ kind, path: '', text }],
        complexity: [1, siblings.length, 0, sizeOf({ base, siblings })],
      });
    try {
      if (incomplete === undefined) checks.set(key, withData(common, parseMergeCheck({ base, siblings })));
      else skip('incomplete', incomplete);
    } catch (thrown) {
      if (!(thrown instanceof LabError)) throw thrown;
      skip(isTooLarge({ base, siblings }) ? 'too large' : 'unjudged', thrown.message);
    }
  }

  let guessed: string | undefined;
  // A conflict with a base gives the better guess of the call.
  const ordered = [...checks].sort(([, a], [, b]) => Number(a.base === undefined) - Number(b.base === undefined));
  for (const [key, check] of ordered) {
    // A function that takes a list may be meant to get all leaves, which only a conflict with more than two can show.
    const mayTakeAll = check.siblings.length > 2 && guessed?.includes('[local, remote]');
    const call = options.call ?? (mayTakeAll ? undefined : guessed);
    const { given, load } = loadCheck(check, { ...options, call }, onCall);
    const code = await load(true);
    const { own } = await judgeOwnConflict(given, code);
    verdicts.push(listedVerdict(key, own, check, code.call));

    // Guessing takes many calls, so the first trustworthy guess serves for the rest.
    if (code.doubt === undefined && own.editCount > 1 && (check.base === undefined || 'value' in own.results[0]))
      guessed ??= code.call;
  }
  return verdicts.sort((a, b) => rankOfKind(a.group) - rankOfKind(b.group) || (a.key < b.key ? -1 : 1));
}

function withData(common: MergeCheck, { base, siblings, ancestry, asWritten }: MergeCheck): MergeCheck {
  return { ...common, base, siblings, ancestry, asWritten };
}
