// Reads and writes an assignment's file and its link (docs/formats.md).
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { parseFile } from '#base/text/parse-file.ts';
import { decodeLinkParameter, encodeLinkParameter } from '#simulator/lab/runs/run-link.ts';
import { ASSIGNMENT_VERSION, type Assignment, assignmentSchema, currentItemKey, type Item } from './assignment';
import { itemTitle, kindOf } from './item-kinds';

/** Throws LabError `bad-assignment` if the file is invalid. */
export function parseAssignment(text: string): Assignment {
  const assignment = parseFile(text, assignmentSchema, 'bad-assignment', 'Invalid assignment');
  const keys = assignment.items.map(currentItemKey);
  for (const [i, item] of assignment.items.entries()) {
    checkContents(item);
    const title = itemTitle(item);
    if (keys.indexOf(currentItemKey(item)) < i)
      throw new LabError('bad-assignment', `Invalid assignment: “${title}” is listed twice.`);
  }
  return assignment;
}

function checkContents(item: Item): void {
  try {
    kindOf(item).check?.(item);
  } catch (cause) {
    throw new LabError('bad-assignment', `Invalid assignment: item '${item.name}': ${thrownMessage(cause)}`, { cause });
  }
}

export const assignmentText = (assignment: Assignment): string =>
  `${JSON.stringify({ ...assignment, version: ASSIGNMENT_VERSION }, undefined, 2)}\n`;

/** Returns the students' URL fragment, which omits recorded solutions. Throws LabError `long-link`. */
export function assignmentLink(assignment: Assignment): string {
  const items = assignment.items.map((item) => ({ ...item, solution: undefined }));
  try {
    return encodeLinkParameter('assignment', JSON.stringify({ ...assignment, version: ASSIGNMENT_VERSION, items }));
  } catch (cause) {
    throw new LabError(
      'long-link',
      'This assignment is too large for a link. Shorten its custom exercises, design tasks or lessons, or split it.',
      { cause },
    );
  }
}

/** Throws LabError `bad-link` or `bad-assignment` if the link is invalid. */
export const parseAssignmentLink = (link: string): Assignment =>
  parseAssignment(decodeLinkParameter('assignment', link) ?? '');
