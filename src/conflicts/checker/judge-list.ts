// Judges each conflict of a list as the debugger judges one.
import { LabError } from '../../base/lab-error';
import { type MergeCheck, type MergeCheckInput, parseMergeCheck } from './check-input';
import { judgeOwnConflict, loadCheck, type MergeCheckOptions } from './check-merge';
import { groupOf, type ListedConflict, type ListedVerdict, worstFirst } from './conflict-list';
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
    try {
      if (incomplete === undefined) checks.set(key, withData(common, parseMergeCheck({ base, siblings })));
      else verdicts.push({ key, group: 'incomplete', tone: 'neutral', text: incomplete });
    } catch (thrown) {
      if (!(thrown instanceof LabError)) throw thrown;
      verdicts.push({ key, group: 'unjudged', tone: 'neutral', text: thrown.message });
    }
  }

  let { call } = options;
  // A conflict with a base gives the better guess of the call.
  const ordered = [...checks].sort(([, a], [, b]) => Number(a.base === undefined) - Number(b.base === undefined));
  for (const [key, check] of ordered) {
    const { given, load } = loadCheck(check, { ...options, call }, onCall);
    const code = await load(true);
    const { own } = await judgeOwnConflict(given, code);
    verdicts.push({ key, group: groupOf(own), tone: own.verdict.tone, text: own.verdict.text });

    // Guessing takes many calls, so the first trustworthy guess serves for the rest.
    if (code.doubt === undefined && own.editCount > 1 && (check.base === undefined || 'value' in own.results[0]))
      call ??= code.call;
  }
  return verdicts.sort(worstFirst);
}

function withData(common: MergeCheck, { base, siblings, ancestry, asWritten }: MergeCheck): MergeCheck {
  return { ...common, base, siblings, ancestry, asWritten };
}
