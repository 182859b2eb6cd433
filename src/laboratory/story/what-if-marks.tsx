// What Story adds while there is another ending: a mark under each row that differs, and a row for each command that the
// other ending could not apply.

import { noRepairText, rowText, skippedText } from '#simulator/analysis/what-if/difference-text.ts';
import type { Repair } from '#simulator/analysis/what-if/ending.ts';
import type { BeatTopic } from '#simulator/trace/story/beat.ts';
import { useLab, useViewSelector } from '../context/lab-context';
import { endingIn, hasSameCommands, type OtherEnding, ownLabOf, useWhatIf } from '../state/what-if';
import type { ShownLine } from './story-model';

const MARK_CLASS = 'mr-2 mb-1 ml-6 w-fit rounded-sm border px-1.5 text-xs wrap-anywhere';

interface WhatIfMarksProps {
  /** Undefined for the place before the first line. */
  readonly line: ShownLine | undefined;
  /** The time of the following line. */
  readonly until: number;
}

const REPAIR_TOPICS: Readonly<Record<Repair, BeatTopic>> = {
  'hint-delivery': 'hint',
  'read-repair': 'read-repair',
  'anti-entropy': 'anti-entropy',
};

/** Says what the ending that is not displayed has in place of the line, if that differs. */
function markOf(line: ShownLine, { differences }: OtherEnding, hidden: 'mine' | 'other'): string | undefined {
  const request = line.request?.request;
  const topic = request === undefined ? line.beats[0]?.topic : undefined;

  for (const each of differences) {
    if ('request' in each && each.request === request) return rowText(each, hidden);
    if (each.kind === 'skipped' && each.command.kind === 'Request' && each.command.request.request === request)
      return 'cannot be sent';
    if (each.kind === 'repair' && REPAIR_TOPICS[each.repair] === topic && each[hidden].length === 0)
      return noRepairText(each.repair);
  }
  return undefined;
}

/** Follows a line of Story. The marks go once the user has acted again, because they may no longer be true. */
export function WhatIfMarks({ line, until }: WhatIfMarksProps) {
  const lab = useLab();
  const ending = useWhatIf(endingIn);
  const isCurrent = useViewSelector(() => ending !== undefined && hasSameCommands(ending, ownLabOf(lab)));
  if (ending === undefined || !isCurrent || line?.isLater) return null;

  const isOther = ending.lab === lab;
  const skipped = isOther ? ending.skipped.filter(({ after }) => after >= (line?.at ?? -1) && after < until) : [];
  const text = line && markOf(line, ending, isOther ? 'mine' : 'other');

  return (
    <>
      {text !== undefined && (
        <li data-difference="" className={`${MARK_CLASS} ${isOther ? 'border-ink' : 'other-ending border-ink bg-bg'}`}>
          <b className="font-semibold">{isOther ? 'My cluster' : 'What if'}:</b> {text}
        </li>
      )}
      {skipped.map((each) => (
        <li key={ending.skipped.indexOf(each)} data-skipped="" className="px-2 py-1 pl-6 wrap-anywhere">
          <span className="other-ending rounded-sm bg-bg px-1 font-semibold">
            {skippedText(each)} {each.command.kind === 'Request' ? 'could not be sent' : 'was skipped'}
          </span>
          <p className="text-xs text-ink-2">{each.reason}</p>
        </li>
      ))}
    </>
  );
}
