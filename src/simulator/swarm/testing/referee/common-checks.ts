// What must hold for the fields of any statement: its names belong to its subject, and no list repeats a name.
import type { LabEvent } from '#simulator/cluster/wire/lab-event.ts';
import { areDistinct, type Claims, type Moment, ofAll } from './moment';

type Fields = Readonly<Record<string, unknown>>;

/** These lists may name a node or a version twice. */
const MAY_REPEAT = ['coordinators', 'args', 'latencies', 'wiped'];
/** These name the writer of a version, who need not be the client of the beat's request. */
const ABOUT_A_WRITER = ['siblings-explained', 'siblings-from-retry'];
/** These name a node that acted at another event than that of their beat. */
const ABOUT_ANOTHER_EVENT = ['version-created', 'node-bridges', 'claimant-awaited', 'ring-change-waits'];

const keyOf = ({ key }: Fields): string | undefined =>
  typeof key === 'string' ? key : (key as { name?: string })?.name;

const merged = (...all: readonly Claims[]): Claims => ofAll(all, (claims) => claims);

function partClaims(part: unknown, outer: Moment, name = ''): Claims {
  if (typeof part !== 'object' || part === null || part instanceof Map) return {};
  if (Array.isArray(part)) {
    const names = part.flatMap((item) =>
      typeof item === 'string' || Array.isArray(item) ? String(item) : (item?.text !== undefined && item.id) || [],
    );
    return merged(
      { repeatsNoName: MAY_REPEAT.includes(name) || areDistinct(names) },
      ...part.map((item) => partClaims(item, outer, name)),
    );
  }

  const fields = part as Fields;
  const m = outer.with({ key: keyOf(fields) ?? outer.subject.key });
  if ('text' in fields && 'id' in fields) {
    const version = m.with({ at: Number.POSITIVE_INFINITY }).version(fields as { id: string });
    return { namesItsValue: version === undefined || version.created.value?.digest === fields.digest };
  }

  const { operation } = 'op' in fields && typeof fields.request === 'string' ? m.with({ request: fields.request }) : {};
  const isThatRequest =
    operation === undefined || (fields.op === operation.op && (keyOf(fields) ?? operation.key) === operation.key);
  return merged(
    { namesItsRequest: isThatRequest },
    ...Object.entries(fields).map(([field, value]) => partClaims(value, m, field)),
  );
}

const actorOf = (event: LabEvent): string => ('subject' in event ? event.subject : event.node);

export function commonClaims(statement: { readonly kind: string }, m: Moment): Claims {
  const { kind, op, client, via, node } = statement as Fields & typeof statement;
  const { attempt, subject } = m;
  const { events = [] } = subject;

  return {
    ...partClaims(statement, m),
    namesItsKey: subject.key === undefined || kind === 'key-unread' || (keyOf(statement) ?? m.key) === m.key,
    namesItsOperation: op === undefined || attempt === undefined || op === attempt.operation.op,
    namesItsClient:
      client === undefined ||
      attempt === undefined ||
      ABOUT_A_WRITER.includes(kind) ||
      client === attempt.received?.client,
    namesItsEntryNode:
      via === undefined ||
      attempt === undefined ||
      via === attempt.via ||
      m.ownEvents('RequestStalled').some((stalled) => stalled.via === via),
    namesTheActor:
      node === undefined ||
      events.length === 0 ||
      ABOUT_ANOTHER_EVENT.includes(kind) ||
      events.some((event) => actorOf(event) === node),
  };
}
