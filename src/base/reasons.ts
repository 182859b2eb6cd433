// The failure reasons that appear in results and trace events. Never change a reason's code or arguments. The texts
// here can be reworded freely, because the trace hash uses those in frozen-reasons.ts.

/** Plain data, so that it can be sent in messages and events. */
export interface Reason {
  readonly code: string;
  readonly args: readonly unknown[];
  /** Further details, which follow the main text. */
  readonly notes?: readonly Reason[];
}

/** An unmet per-request quorum option, such as PW=quorum: only `count` of the `needed` replicas qualified. */
export interface UnmetCondition {
  readonly option: string;
  readonly level: string | number;
  readonly dc: string | null;
  readonly isHomeOnly: boolean;
  readonly count: number;
  readonly needed: number;
}

type Names = readonly string[];

const fullDisksText = (nodes: Names): string =>
  nodes.length === 1 ? `the disk of ${nodes[0]} is full` : `the disks of ${nodes.join(', ')} are full`;

const SEEMED_UP = 'seemed up';

function shortfallText({ dc, isHomeOnly, count, needed }: UnmetCondition, verb: string): string {
  const [home, place] = [isHomeOnly ? 'home ' : '', dc === null ? '' : ` in ${dc}`];
  if (verb !== SEEMED_UP) return `${count} of ${needed} required ${home}replicas${place} ${verb}`;
  return `it needed ${needed} ${home}${needed === 1 ? 'replica' : 'replicas'}${place}, and ${count || 'none'} ${verb}`;
}

const unmetConditionText = (unmet: UnmetCondition, verb: string): string =>
  `${unmet.option.toUpperCase()}=${unmet.level}: ${shortfallText(unmet, verb)}`;

const WITHOUT_MAJORITY =
  '; if too many nodes have failed permanently, remove or replace each of them, then remove it again to stop waiting for it';

/** A text, with the clause that names only its cause. `brief` is shorter still. A plain string is its own clause. */
interface Wording {
  readonly text: string;
  readonly clause: string;
  readonly brief?: string;
}

const advise = (clause: string, advice: string, separator = ': '): Wording => ({
  clause,
  text: clause + separator + advice,
});

const unavailable = (clause: string): Wording => ({ clause, text: `unavailable: ${clause}` });

function seemedUpText(reached: Names): string {
  if (reached.length === 0) return 'none';
  return `only ${reached.length > 2 ? reached.length : reached.join(' and ')}`;
}

const tooFewReached = (needed: string, reached: Names): Wording =>
  unavailable(`needs ${needed}, reached ${reached.length}${reached.length > 0 ? ` (${reached.join(' ')})` : ''}`);

/** In the clause, a datacenter's name stands for the option. The brief form prefers a condition on home replicas. */
function unmetConditions(unmet: readonly UnmetCondition[], verb: string): Wording {
  const clauses = unmet.map((each) => (each.dc === null ? unmetConditionText : shortfallText)(each, verb));
  return {
    text: unmet.map((each) => unmetConditionText(each, verb)).join('; '),
    clause: [...new Set(clauses)].join('; '),
    brief: clauses[unmet.findIndex(({ isHomeOnly }) => isHomeOnly)] ?? clauses[0] ?? '',
  };
}

const diskError = (clause: string): Wording => ({
  clause: `the ${clause}`,
  text: `The ${clause}. Start the node again.`,
});

function detailed(brief: string, detail: string, advice = ''): Wording {
  const clause = `${brief}, ${detail}`;
  return { brief, clause, text: clause + advice };
}

const TEXTS = {
  // Why a request failed. A text starts with "unavailable" or "conflict" exactly when its code does.
  unavailable: (needed: number, among: Names | null, reached: Names) => {
    // The arguments describe the old ring. If that has a quorum, the new ring lacks one.
    const hasOldQuorum = reached.filter((node) => among?.includes(node)).length >= needed;
    if (hasOldQuorum) return unavailable('the ring is changing, and too few of the new replicas seemed up');

    return {
      ...tooFewReached(among === null ? `${needed} healthy nodes` : `${needed} of ${among.join(' ')}`, reached),
      clause: `it needed ${needed} ${needed === 1 ? 'replica' : 'replicas'}, and ${seemedUpText(reached)} seemed up`,
    };
  },
  'unavailable-majority': (needed: number, among: Names, reached: Names) => {
    const wording = tooFewReached(`${needed} of ${among.join(' ')}`, reached);
    // During a ring change, a node that responded may belong only to the other ring.
    const count = reached.filter((node) => among.includes(node)).length;
    return count < needed
      ? { ...wording, clause: `it reached ${count} of the ${needed} replicas that its quorum needs` }
      : wording;
  },
  'unavailable-quorum': (unmet: readonly UnmetCondition[]) => ({
    ...unmetConditions(unmet, SEEMED_UP),
    text: unavailable(unmetConditions(unmet, 'reachable').text).text,
  }),
  'unavailable-primary': (primary: string) => {
    const { clause, text } = unavailable(`${primary}, the primary of this key, is unreachable`);
    return { clause, text: `${text}: writes are rejected until it is back` };
  },
  conflict: (context: string, stored: string) => ({
    clause: 'conflict with a version that the client has not read',
    text: `conflict: the context covers [${context}], but ${stored} is now stored: read the key and retry with the new context`,
  }),
  'quorum-not-met': (isRead: boolean, count: number, needed: number, nodes: Names) => {
    const verb = isRead ? 'answered' : 'acknowledged';
    return {
      clause: `${count} of ${needed} required replicas ${verb}`,
      text: `${isRead ? 'R' : 'W'}=${needed}: ${count} of ${needed} ${verb}${nodes.length > 0 ? ` (${nodes.join(', ')})` : ''}`,
    };
  },
  'request-quorum-not-met': (isRead: boolean, unmet: readonly UnmetCondition[]) =>
    unmetConditions(unmet, isRead ? 'answered' : 'acknowledged'),
  'ring-changed': (ring: string, mayBeStored: boolean) =>
    advise(
      `the ring changed during the request, to version ${ring}`,
      `${mayBeStored ? 'the write may have taken effect' : 'nothing is stored'}; send the request again`,
    ),
  'not-a-home-replica': (node: string, key: string, ring: string) =>
    advise(
      'the ring has changed',
      `in ring version ${ring}, ${node} is not a home replica of ${key}; send the request again`,
    ),
  'coordinator-abandoned': (node: string) =>
    advise(`${node} was abandoned, so its data no longer counts`, 'send the request through another node'),
  'not-a-member': (node: string) =>
    advise(`${node} is not a member of its current ring`, 'send the request through another node'),
  overloaded: (node: string, limit: number) =>
    advise(`${node} has ${limit} requests in progress`, 'retry when some have finished'),
  'key-overloaded': (node: string, key: string, limit: number) =>
    advise(`${node} has ${limit} updates of ${key} queued, which is the limit`, 'retry later'),
  'coordinator-overloaded': (node: string, waitMs: number) =>
    advise(`${node} is overloaded, with ${waitMs} ms of work queued`, 'retry later, or add nodes'),
  'coordinator-rebuilding': (node: string) =>
    advise(
      `${node} has lost data and is rebuilding from the other home replicas`,
      'nothing is stored; use another node, or retry later',
    ),
  'coordinator-disk-full': (node: string) =>
    advise(`${node}'s disk is full and rejects writes`, 'use another node, or free some space'),
  'coordinators-disk-full': (nodes: Names) => advise(fullDisksText(nodes), 'use another node, or free some space'),
  'coordinator-hint-limit': (node: string, owner: string) =>
    advise(
      `${node} would have to keep a hint for ${owner} but has reached its hint limit`,
      `nothing is stored: use another node, or start ${owner}`,
      '; ',
    ),
  'coordinator-timeout': (nodes: Names) =>
    advise(`${nodes.join(', ')} did not report in time`, 'the write may have taken effect', '; '),
  'all-nodes-down': () => advise('every node is down or paused', 'start or resume one, then send the request again'),
  'node-down': (node: string) => advise(`${node} is down`, 'start it, or send the request through another node'),
  'node-down-before-receipt': (node: string) => `${node} went down before the request reached it`,
  'node-down-during-read': (node: string) => advise(`${node} went down before it answered`, 'use another node'),
  'node-down-during-write': (node: string) =>
    advise(`${node} went down before it answered`, 'the write may have taken effect', '; '),

  // Details appended to the reason for a failed request.
  // `pending` are those of `nodes` that still had time. They stay in that list, because it is part of the trace hash.
  'replicas-timed-out': (nodes: Names, pending: Names = []) => {
    const late = nodes.filter((node) => !pending.includes(node));
    return late.length > 0 ? `${late.join(', ')} did not answer in time` : `${nodes.join(', ')} had not answered yet`;
  },
  'replicas-overloaded': (nodes: Names) => `${nodes.join(', ')} ${nodes.length === 1 ? 'is' : 'are'} overloaded`,
  'replicas-disk-full': fullDisksText,
  'replicas-rebuilding': (nodes: Names) =>
    nodes.length === 1
      ? `${nodes[0]} has lost data and serves no reads until it is rebuilt`
      : `${nodes.join(', ')} have lost data and serve no reads until they are rebuilt`,
  'replicas-hint-limit': (nodes: Names) => `${nodes.join(', ')} reached the hint limit`,
  'replicas-skipped': (nodes: Names) => `${nodes.join(', ')} skipped as suspected or down`,
  'nothing-stored': () => 'nothing is stored',
  'may-be-stored': (nodes: Names) =>
    `${nodes.join(', ')} ${nodes.length === 1 ? 'was' : 'were'} tried first, did not answer, and may have stored the write`,

  // Why a ring change is rejected.
  'not-removable': (node: string) => `${node} is not a member of the ring, or is already leaving it`,
  'name-used': (node: string) =>
    advise(`the name ${node} has been used in this cluster`, 'choose a new one, because node names cannot be reused'),
  'too-many-changes': (limit: number) =>
    advise(`this cluster has had ${limit} ring changes, which is the limit`, 'create a new cluster'),
  'too-many-proposals': (node: string, limit: number) =>
    advise(`${node} has ${limit} ring changes queued for the claimant`, 'retry when one of them is done'),
  'all-members-down': () => advise('every member is down or paused', 'start or resume one, then retry'),
  'too-few-nodes': (node: string, count: number, n: number) =>
    advise(`without ${node} there are ${count} nodes for N=${n} replicas`, 'add a node first'),
  'capacity-unsupported': () =>
    advise("'consistent-hash' gives each node one token, whatever its capacity", 'give every node capacity 1'),
  'too-few-partitions': (partitions: number, capacity: number) =>
    advise(
      `partitions is ${partitions} but the capacities would add up to ${capacity}`,
      'each unit of capacity needs a partition',
    ),
  'too-many-slots': (limit: number, capacity: number) =>
    `a 'modulo' ring can change only up to a total capacity of ${limit}, and this change would make it ${capacity}`,
  'tokens-unexpected': (node: string) =>
    `${node} has tokens, which need a tokenRange, such as [0, 63], and a placement other than 'modulo'`,
  'tokens-missing': (node: string) => advise(`${node} has no token`, 'it needs a free number in tokenRange'),
  'token-out-of-range': (node: string, token: number, low: number, high: number) =>
    advise(`token ${token} of ${node} is outside tokenRange`, `choose a number from ${low} to ${high}`),
  'token-taken': (node: string, token: number, holder: string) =>
    advise(`token ${token} of ${node} already belongs to ${holder}`, 'choose another number'),
  'dc-of-replacement': (node: string, dc: string) =>
    `${node} is in datacenter ${dc}, so its replacement must be there too`,
  'dc-unexpected': (node: string, dc: string) =>
    advise(
      `${node} has a dc, but the cluster has no replicasPerDc`,
      `omit dc, or create the cluster with replicasPerDc, such as {"${dc}": 3}`,
    ),
  'dc-missing': (node: string, known: Names) => advise(`${node} has no dc`, `set its dc to one of ${known.join(', ')}`),
  'dc-unknown': (node: string, dc: string, known: Names) =>
    advise(`${node} is in '${dc}', which is not in replicasPerDc`, `set its dc to one of ${known.join(', ')}`),
  'dc-too-many-nodes': (limit: number) => `a cluster with datacenters can have at most ${limit} nodes`,
  'dc-too-few-nodes': (dc: string, count: number, replicas: number) =>
    advise(`datacenter ${dc} would have fewer nodes (${count}) than replicas (${replicas})`, 'add a node to it'),

  // Why a ring change waits.
  'awaiting-votes': (node: string, votes: number, voters: number) =>
    advise(
      `${node} has votes from ${votes} of ${voters} nodes and needs a majority to become claimant`,
      WITHOUT_MAJORITY,
      '',
    ),
  'awaiting-majority': (ring: string, late: Names) =>
    detailed(`a majority must adopt ring ${ring} first`, `and ${late.join(', ')} did not confirm it`, WITHOUT_MAJORITY),
  'awaiting-transfer': (nodes: Names) => ({
    clause: `${nodes.join(', ')} must first get the keys that ${nodes.length === 1 ? 'it takes' : 'they take'} over`,
    text: `${nodes.join(', ')} must first receive the transferred ranges`,
  }),
  'awaiting-rebuild': (node: string, sources: Names) =>
    detailed(
      `${node} needs its new ranges from more previous owners`,
      `and ${sources.join(', ')} must rebuild lost data first`,
    ),
  'awaiting-dead-sources': (node: string, sources: Names) =>
    detailed(
      `${node} needs its new ranges from ${sources.join(', ')}`,
      `which ${sources.length === 1 ? 'is' : 'are'} down`,
      `: start ${sources.length === 1 ? 'that' : 'each'} node, or remove it again to accept the loss of its data`,
    ),
  'awaiting-contact': (node: string, contact: string) =>
    detailed(`${node} has no response from its seed node, ${contact}`, 'and will try the other members'),
  'claimant-disk-full': (node: string) => `the disk of the claimant, ${node}, is full`,

  // Why a node crashed or cannot use its disk.
  error: (text: string) => ({ text, clause: text.endsWith('.') ? text.slice(0, -1) : text }),
  'broken-invariant': (invariant: string, seed: number) =>
    advise(
      `a bug in Ringside broke the invariant “${invariant}”`,
      `no data was deleted. Save or share this run (seed ${seed}) to reproduce the bug`,
      ', but ',
    ),
  'removal-expired': () =>
    detailed('its data expired after its removal', 'and could resurrect deleted or overwritten values'),
  'node-abandoned': () =>
    detailed('it was given up as lost in a cp cluster', 'so its data could overwrite later writes'),
  'event-queue-full': (limit: number) =>
    advise(
      `${limit} events are queued at this node, which is the limit`,
      'Start it again and send fewer requests at once.',
      '. ',
    ),
  'disk-open-timed-out': () => diskError('disk could not be opened in time'),
  'disk-read-failed': () => diskError('disk could not be read'),
  'disk-write-failed': () => diskError('disk could not be written'),
  'disk-disconnected': () => diskError('connection to the disk is closed'),
  'disk-full': () => ({
    clause: 'the disk is full',
    text: 'The disk is full: nothing more can be stored. Free some space.',
  }),
  corrupt: (damage: Reason): Wording =>
    advise(describeReason(damage), "Let the node's peers repair it, or wipe its disk so that they rebuild it.", '. '),
  damage: (where: string, detail: Reason): string => `${where} ${describeReason(detail)}`,
  'damage-before-restart': (_hashed: string) => 'some of its records are corrupt',

  // Kinds of corruption. Each text follows the name of a file, block or record.
  'entry-type': (type: number | undefined) => `has an entry of the unknown type ${type}`,
  'entry-count': (count: number, found: number) => `has ${found} entries instead of ${count}`,
  'log-record': (fault: Reason, offset: number): string => `is damaged: ${describeReason(fault)} at byte ${offset}`,
  'fragment-order': () => 'record fragments are out of sequence',
  'fragment-torn': () => 'an incomplete record',
  'fragment-length': () => 'a record is longer than its block',
  'fragment-checksum': () => 'a checksum does not match',
  'fragment-type': (type: number) => `a record has the unknown type ${type}`,
  'counter-range': () => 'has a counter that is out of range',
  comparator: (stored: string, own: string) => `orders keys by ${stored}, but this engine uses ${own}`,
  'no-manifest': () => 'does not name a MANIFEST',
  'file-missing': () => 'is missing',
  'manifest-incomplete': () => 'is missing or lacks a chunk',
  'manifest-altered': () => 'is corrupt: data is missing or misplaced',
  'manifest-truncated': () => 'ends in the middle of a record',
  'log-hole': () => 'lacks a chunk',
  'sequence-order': (sequence: number, previous: number) => `has record ${sequence} after record ${previous}`,
  'bytes-missing': (first: number, last: number) => `lacks bytes ${first} to ${last}`,
  'compression-type': (type: number | undefined) => `has the unknown compression type ${type}`,
  decompression: () => 'cannot be decompressed',
  'key-type': (type: number | undefined) => `has the unknown type ${type}`,
  'record-checksum': () => 'has a wrong checksum',
  'read-past-end': (offset: number) => `cannot be read past byte ${offset}`,
  'edit-tag': (tag: number) => `has the unknown tag ${tag}`,
  'restart-points': () => 'has no valid restart points',
  'filter-size': () => 'is too short',
  'filter-offsets': () => 'has no valid offsets',
  'block-size': () => 'is shorter than its trailer',
  'block-checksum': () => 'does not match its checksum',
  'footer-size': () => 'is too short for a footer',
  'table-magic': () => 'does not end with the SSTable magic number',
  'section-bounds': () => 'lies outside the file',
  'block-bounds': () => 'has a block outside the file',
  'foreign-table': () => 'contains data from another table',
  'manifest-empty': () => 'is empty',
  'block-empty': () => 'is empty',
  'foreign-block': () => 'contains keys of another block',

  // Why a merge function failed.
  'merge-failed': (line: number | null, cause: Reason): string =>
    `${line === null ? '' : `line ${line}: `}${describeReason(cause)}`,
  'merge-ancestors': () => 'it failed on the ancestors of the siblings',
  'merge-syntax': (message: string) => `syntax error: ${message}`,
  'merge-not-a-function': () => 'no function was found: write one such as (base, siblings) => …',
  'merge-no-result': () => 'it returns nothing: is a “return” missing?',
  'merge-not-json': (found: string, path: string) =>
    `it returns ${found}${path === '' ? '' : ` at ${path}`}, which JSON cannot hold`,
  'merge-nondeterministic': (what: string) => `${what} is unavailable: a merge function must be deterministic`,
  'merge-threw': (value: string) => `it throws ${value}`,
  'merge-outside-variable': (message: string) =>
    message.includes('not defined')
      ? `${message}. The function runs in a sandbox and cannot use outside variables`
      : message,
  'merge-steps': (millions: number) => `stopped after ${millions} million steps: check for an infinite loop`,
  'merge-stack': () => 'stack overflow: check for infinite recursion',
  'merge-memory': (mib: number) =>
    `stopped: it exceeded the memory limit of ${mib} MiB, or made one very large allocation`,
  'engine-failure': (message: string) =>
    `the sandbox’s JavaScript engine failed (${message}). This is a limit of the sandbox, not a mistake in the code`,
  exception: (name: string, message: string) => `${name}: ${message}`,

  // Why the function of a coding exercise failed.
  'code-missing': (name: string) => `The code must declare a function named ${name}`,
  'code-long-result': (limit: number) => `The result is longer than ${limit} characters`,
  'code-long-arguments': (limit: number) => `The arguments are longer than ${limit} characters`,
  'code-nondeterministic': () => 'Math.random and the current time are unavailable, because a run must be reproducible',
  'code-threw': (value: string) => `The function threw ${value}`,
  'code-steps': (millions: number) => `Stopped after ${millions} million steps. Check for an infinite loop`,
  'code-stack': () => 'Stack overflow. Check for infinite recursion',
  'code-memory': () => 'Out of memory. Check for a loop that keeps adding to an array or string',
  'code-no-result': () => 'The function returned undefined. Check for a missing return statement',
  'code-merge-failed': () => 'mergeCarts failed',
  'code-invalid-result': (path: string, requirement: Reason): string =>
    `Invalid return value: ${path} ${describeReason(requirement)}`,
  'must-be-node': (nodes: Names) => `must be one of ${nodes.join(', ')}`,
  'must-be-array': () => 'must be an array',
  'must-be-order': () => 'must be "before", "after", "equal" or "concurrent"',
  'must-be-known-sibling': () => 'must come from a sibling of local or incoming',
  'must-be-sibling': () => 'must be a sibling object',
  'must-be-distinct': () => 'must contain each sibling only once',
  'must-be-target': () => 'must be an object: { node, hintFor }',
  'must-be-other-node': () => 'must not give a node a hint for itself',
  'must-be-index': () => 'must be an integer index',
  'must-be-non-negative': () => 'must not be negative',
  'must-be-number': () => 'must be a number',
  'must-be-cart': () => 'must be an object of quantities, such as { "pen": 2 }',
};

export type ReasonCode = keyof typeof TEXTS;
export type ReasonArgs<Code extends ReasonCode> = Parameters<(typeof TEXTS)[Code]>;
export type ReasonTexts = { readonly [Code in ReasonCode]?: (...args: ReasonArgs<Code>) => string | Wording };

export const reasonFor = <Code extends ReasonCode>(code: Code, ...args: ReasonArgs<Code>): Reason => ({ code, args });

export const withNotes = (reason: Reason, ...notes: readonly Reason[]): Reason =>
  notes.length === 0 ? reason : { ...reason, notes: [...(reason.notes ?? []), ...notes] };

/** Whether a node rejected the request because its service queue was too long (rule 47). */
export const isOverload = (reason: Reason | undefined): boolean =>
  reason?.code === 'coordinator-overloaded' ||
  reason?.notes?.some(({ code }) => code === 'replicas-overloaded') === true;

/** A reason without a text is worded as its code. */
function wordingOf(texts: ReasonTexts, { code, args }: Reason): Wording {
  const word = (texts as Readonly<Record<string, (...args: readonly unknown[]) => string | Wording>>)[code];
  const wording = word?.(...args) ?? code;
  return typeof wording === 'string' ? { text: wording, clause: wording } : wording;
}

/** Renders a reason and its notes using the given texts. */
export const renderReason = (texts: ReasonTexts, reason: Reason): string =>
  [wordingOf(texts, reason).text, ...(reason.notes ?? []).map((note) => renderReason(texts, note))].join('; ');

export const reasonWording = (reason: Reason): Wording => wordingOf(TEXTS, reason);

export const describeReason = (reason: Reason): string => renderReason(TEXTS, reason);

/** Converts a reason to the `message` (text) and `reasonData` (structured) fields of an error in user code. */
export const messageFields = (reason: Reason): { readonly message: string; readonly reasonData: Reason } => ({
  message: describeReason(reason),
  reasonData: reason,
});

/** Converts a reason to the `reason` (text) and `reasonData` (structured) fields of a trace event. */
export const reasonFields = (reason: Reason): { readonly reason: string; readonly reasonData: Reason } => ({
  reason: describeReason(reason),
  reasonData: reason,
});
