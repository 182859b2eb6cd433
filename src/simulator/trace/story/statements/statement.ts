// A statement is what the story says, as data. Its text is made from that value alone, so a test can check the value
// against what really happened.
import { COUNTED_WORDINGS } from './counted-statements';
import { FATE_WORDINGS } from './fate-statements';
import { FAULT_WORDINGS } from './fault-statements';
import { MEMBERSHIP_WORDINGS } from './membership-statements';
import { OPERATOR_WORDINGS } from './operator-statements';
import { REPAIR_WORDINGS } from './repair-statements';
import { REQUEST_WORDINGS } from './request-statements';
import { RESPONSE_WORDINGS } from './response-statements';
import { RING_WORDINGS } from './ring-statements';
import { STORAGE_WORDINGS } from './storage-statements';
import type { StatementOf, Wording } from './terms';
import { TRAFFIC_WORDINGS } from './traffic-statements';

const WORDINGS = {
  ...REQUEST_WORDINGS,
  ...RESPONSE_WORDINGS,
  ...FAULT_WORDINGS,
  ...FATE_WORDINGS,
  ...OPERATOR_WORDINGS,
  ...REPAIR_WORDINGS,
  ...MEMBERSHIP_WORDINGS,
  ...RING_WORDINGS,
  ...STORAGE_WORDINGS,
  ...TRAFFIC_WORDINGS,
  ...COUNTED_WORDINGS,
};

export type Statement = StatementOf<typeof WORDINGS>;
export type StatementOfKind<Kind extends Statement['kind']> = Extract<Statement, { readonly kind: Kind }>;

/** Returns the statement's wordings, from the fullest to the shortest. */
export function wordingsOf(statement: Statement): readonly string[] {
  const word = WORDINGS[statement.kind] as (fields: Statement) => Wording;
  return [word(statement)].flat();
}

/** Lessons replace captions by the kind of their beat, which these statements share with another. */
const SHARED_KINDS = {
  'newest-sent': 'write-stored',
  'coordinator-silent': 'timed-out',
  'routine-write': 'write-succeeded',
  'routine-read': 'read-returned',
  'read-resurrected': 'read-returned',
  'read-survivor': 'read-returned',
  'read-overlaps-write': 'read-returned',
  'read-reveals-write': 'read-returned',
  'siblings-from-retry': 'siblings-explained',
  'siblings-from-truncation': 'siblings-explained',
  'duplicate-survives': 'siblings-explained',
  'gossip-marked-down': 'marked-down',
} as const satisfies Partial<Record<Statement['kind'], Statement['kind']>>;

const sharesKind = (kind: Statement['kind']): kind is keyof typeof SHARED_KINDS => kind in SHARED_KINDS;

/** A statement that stands for several kinds of beat names its own in `beat`. */
export function beatKindOf(statement: Statement) {
  if ('beat' in statement) return statement.beat;
  if (statement.kind === 'summarised') return `${statement.what}-summarised` as const;
  if (statement.kind === 'replica-repaired') return `${statement.by}-stored` as const;

  const { kind } = statement;
  return sharesKind(kind) ? SHARED_KINDS[kind] : kind;
}
