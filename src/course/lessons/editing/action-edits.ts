// Reads and corrects the key, the value and the node of a recorded action.

import { omitUndefined } from '#base/collections.ts';
import type { Json } from '#store/protocol/value.ts';
import { escapeBraces } from '../command-to-steps';
import type { StepFile } from '../lesson-schema';

/** A field is absent if the action has none. A request's `node` is its coordinator, and empty if the lab chooses it. */
export interface ActionFields {
  readonly key?: string;
  readonly value?: Json;
  readonly node?: string;
}

const NODE_ACTIONS = ['kill', 'start', 'wipe', 'pauseNode', 'resumeNode', 'removeNode', 'flush', 'compact'];
/** These actions take a list that starts with the node. */
const NODE_LIST_ACTIONS = ['setDisk', 'setClock', 'flipBit'];

/** Returns undefined if the action has none of the fields, or computes one with a formula. */
export function actionFields(action: unknown): ActionFields | undefined {
  const written = writtenFields(Object(Object(action).begin ?? action));
  if (written === undefined) return undefined;

  const plain = JSON.parse(JSON.stringify(written), (_, part) =>
    typeof part === 'string' ? part.replace(/([{}])\1/g, '$1') : part,
  );
  return JSON.stringify(escapeBraces(plain)) === JSON.stringify(written) ? plain : undefined;
}

function writtenFields(step: Record<string, unknown>): object | undefined {
  const node = step.via ?? '';
  if (Array.isArray(step.put)) return { key: step.put[0], value: step.put[1], node };
  if ('get' in step || 'delete' in step) return { key: step.get ?? step.delete, node };

  const name = [...NODE_ACTIONS, ...NODE_LIST_ACTIONS].find((each) => each in step);
  return name === undefined ? undefined : { node: [step[name]].flat()[0] };
}

/** The step goes on showing the action's key. REQUIRES: `fields` has what `actionFields` gave for that action. */
export function withActionFields(step: StepFile, at: number, fields: ActionFields): StepFile {
  const { do: actions = [], show } = step;
  const action = Object(actions[at]);
  const before = Object(writtenFields(action.begin ?? action));
  const after = Object(escapeBraces({ ...fields }));

  const changed = 'begin' in action ? { begin: corrected(action.begin, after) } : corrected(action, after);
  const showsKey = show?.key !== undefined && show.key === before.key;
  return { ...step, do: actions.with(at, changed), ...(showsKey && { show: { ...show, key: after.key } }) };
}

function corrected(step: Record<string, unknown>, { key, value, node }: ActionFields): object {
  const via = node || undefined;
  if ('put' in step) return omitUndefined({ ...step, put: [key, value], via });
  if ('get' in step) return omitUndefined({ ...step, get: key, via });
  if ('delete' in step) return omitUndefined({ ...step, delete: key, via });

  const name = [...NODE_ACTIONS, ...NODE_LIST_ACTIONS].find((each) => each in step) ?? '';
  const given = step[name];
  return { ...step, [name]: Array.isArray(given) ? given.with(0, node) : node };
}
