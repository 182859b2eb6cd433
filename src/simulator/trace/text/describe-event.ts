// Describes each event in one sentence, for the event feed, reports and screen readers.
import { type EventOf, LAB, type LabEvent } from '../events/event';
import { CONDUCTOR_DESCRIPTIONS, NETWORK_DESCRIPTIONS } from './lab-text';
import { LOAD_DESCRIPTIONS } from './load-text';
import { MEMBERSHIP_DESCRIPTIONS } from './membership-text';
import { OPERATOR_DESCRIPTIONS } from './operator-text';
import { REPAIR_DESCRIPTIONS } from './repair-text';
import { REQUEST_DESCRIPTIONS } from './request-text';
import { RING_DESCRIPTIONS } from './ring-text';
import type { Descriptions } from './shared-text';
import { STORAGE_DESCRIPTIONS } from './storage-text';
import { HANDOFF_DESCRIPTIONS, VERSION_DESCRIPTIONS } from './version-text';

const DESCRIPTIONS: Descriptions<LabEvent> = {
  ...NETWORK_DESCRIPTIONS,
  ...CONDUCTOR_DESCRIPTIONS,
  ...LOAD_DESCRIPTIONS,
  ...MEMBERSHIP_DESCRIPTIONS,
  ...OPERATOR_DESCRIPTIONS,
  ...REPAIR_DESCRIPTIONS,
  ...REQUEST_DESCRIPTIONS,
  ...RING_DESCRIPTIONS,
  ...STORAGE_DESCRIPTIONS,
  ...VERSION_DESCRIPTIONS,
  ...HANDOFF_DESCRIPTIONS,
  CustomFunctionCalled: describeCustomFunctionCall,
};

/** The result contains user-supplied keys and values, so never render it as HTML. */
export function describeEvent(event: LabEvent): string {
  const word = DESCRIPTIONS[event.kind] as (event: LabEvent, who: string) => string;
  return word(event, event.node === LAB ? 'the lab' : event.node);
}

function describeCustomFunctionCall(event: EventOf<'CustomFunctionCalled'>): string {
  const result = event.error === undefined ? `returned ${event.output}` : `failed: ${event.error}`;
  return `${event.node} called ${event.name}(${event.input.slice(1, -1)}), which ${result}`;
}
