// The failure reasons as worded in release 00dde93. The trace hash uses these texts, so saved runs keep their hash.
// Users never see them. Do not edit or extend this table: a reason that is not listed is hashed by its code.
import { type Reason, type ReasonTexts, renderReason, type UnmetCondition } from './reasons';

const unmetConditionsText = (unmet: readonly UnmetCondition[], verb: string): string =>
  unmet
    .map(({ option, level, dc, isHomeOnly, count, needed }) => {
      const replicas = `${isHomeOnly ? 'home ' : ''}replicas${dc === null ? '' : ` in ${dc}`}`;
      return `${option.toUpperCase()}=${level}: ${count} of ${needed} ${replicas} ${verb}`;
    })
    .join('; ');

const FROZEN: ReasonTexts = {
  unavailable: (needed, among, reached) =>
    `unavailable: needs ${among === null ? `${needed} healthy nodes` : `${needed} of ${among.join(' ')}`}, reached ${reached.length}${reached.length > 0 ? ` (${reached.join(' ')})` : ''}`,
  'unavailable-majority': (needed, among, reached) =>
    `unavailable: needs ${needed} of ${among.join(' ')}, reached ${reached.length} (${reached.join(' ')})`,
  'unavailable-quorum': (unmet) => `unavailable: ${unmetConditionsText(unmet, 'reachable')}`,
  'unavailable-primary': (primary) =>
    `unavailable: ${primary}, the primary that takes all writes of this key, is not reached: writes are refused until it is back`,
  conflict: (context, stored) =>
    `conflict: the context covers [${context}], but ${stored} is stored by now: read it and resolve first`,
  'quorum-not-met': (isRead, count, needed, nodes) =>
    `${isRead ? 'R' : 'W'}=${needed}: ${count} of ${needed} ${isRead ? 'answered' : 'acknowledged'}${nodes.length > 0 ? ` (${nodes.join(', ')})` : ''}`,
  'request-quorum-not-met': (isRead, unmet) => unmetConditionsText(unmet, isRead ? 'answered' : 'acknowledged'),
  'ring-changed': (ring, mayBeStored) =>
    `the ring has changed under way, to ${ring}: ${mayBeStored ? 'it may have taken effect' : 'nothing is stored'}; send the request again`,
  'not-a-home-replica': (node, key, ring) =>
    `the ring has changed: by ring ${ring} ${node} is no primary of ${key} that could store it; send the request again`,
  'not-a-member': (node) => `${node} is no member of the ring that it follows: send the request through another node`,
  overloaded: (node, limit) => `${node} has ${limit} requests under way already: try again when some have ended`,
  'key-overloaded': (node, key, limit) => `${node} has ${limit} changes of ${key} waiting already: try again later`,
  'coordinator-rebuilding': (node) =>
    `${node} has lost copies and is rebuilding them from the other primaries: nothing is stored; send the request through another node, or again later`,
  'coordinator-disk-full': (node) =>
    `${node}'s disk is full: it stores nothing until there is room; put via another node, or make room`,
  'coordinators-disk-full': (nodes) => `the disk of ${nodes.join(', ')} is full; put via another node, or make room`,
  'coordinator-hint-limit': (node, owner) =>
    `${node} would have to keep a hint for ${owner} and can keep no more of them; nothing is stored: put via another node, or start ${owner}`,
  'coordinator-timeout': (nodes) => `${nodes.join(', ')} did not report in time; the write may have taken effect`,
  'all-nodes-down': () => 'every node is down or paused: start or resume one, then send the request again',
  'node-down': (node) => `${node} is down: start it, or send the request through another node`,
  'node-down-before-receipt': (node) => `${node} went down before the request reached it`,
  'node-down-during-read': (node) => `${node} went down before it answered: ask another node`,
  'node-down-during-write': (node) => `${node} went down before it answered; the write may have taken effect`,
  'replicas-timed-out': (nodes) => `${nodes.join(', ')} did not answer in time`,
  'replicas-disk-full': (nodes) => `the disk of ${nodes.join(', ')} is full`,
  'replicas-rebuilding': (nodes) => `${nodes.join(', ')} has lost copies and does not answer until they are rebuilt`,
  'replicas-hint-limit': (nodes) => `${nodes.join(', ')} can keep no more hints`,
  'replicas-skipped': (nodes) => `${nodes.join(', ')} skipped as suspected or down`,
  'nothing-stored': () => 'nothing is stored',
  'may-be-stored': (nodes) => `${nodes.join(', ')} was asked first, did not answer, and may have stored it`,
  'not-removable': (node) => `${node} is not a member of the ring, or is leaving it already`,
  'name-used': (node) =>
    `the name ${node} has been used in this cluster: choose a new one, so that nobody takes a newcomer for a node that was`,
  'too-many-changes': (limit) =>
    `this cluster has changed ${limit} times, which is all that its configuration keeps: create a new one`,
  'too-many-proposals': (node, limit) =>
    `${node} has ${limit} changes to bring to the claimant already: ask again when one of them is done`,
  'all-members-down': () => 'every member is down or paused: start or resume one, then ask again',
  'too-few-nodes': (node, count, n) => `without ${node} there are ${count} nodes for N=${n} copies: add a node first`,
  'capacity-unsupported': () =>
    "'consistent-hash' gives each node one token, whatever its capacity: give every node capacity 1",
  'too-few-partitions': (partitions, capacity) =>
    `partitions is ${partitions} but the capacities would add up to ${capacity}: at least one partition for each`,
  'too-many-slots': (limit, capacity) =>
    `'modulo' can change with at most ${limit} slots, and this would make ${capacity}`,
  'dc-of-replacement': (node, dc) => `${node} is in datacenter ${dc}, so its replacement must be there too`,
  'dc-unexpected': (node, dc) =>
    `${node} has a dc, but the cluster has no replicasPerDc: omit dc, or create the cluster with replicasPerDc, such as {"${dc}": 3}`,
  'dc-missing': (node, known) => `${node} has no dc: set its dc to one of ${known.join(', ')}`,
  'dc-unknown': (node, dc, known) =>
    `${node} is in '${dc}', which is not in replicasPerDc: set its dc to one of ${known.join(', ')}`,
  'dc-too-many-nodes': (limit) => `a cluster with datacenters can have at most ${limit} nodes`,
  'dc-too-few-nodes': (dc, count, replicas) =>
    `datacenter ${dc} would have fewer nodes (${count}) than replicas (${replicas}): add a node to it`,
  'awaiting-votes': (node, votes, voters) =>
    `${node} has the promise of ${votes} of ${voters} nodes to follow it, and needs a majority`,
  'awaiting-majority': (ring, late) =>
    `a majority must follow ring ${ring} first, and ${late.join(', ')} did not confirm it`,
  'awaiting-transfer': (nodes) => `${nodes.join(', ')} must receive what it gains first`,
  'awaiting-rebuild': (node, sources) =>
    `${node} needs what it gains from more of its owners, and ${sources.join(', ')} must rebuild lost copies first`,
  'awaiting-contact': (node, contact) =>
    `${node} joins through ${contact} and has no answer from it: if ${contact} is down, start it, or kill ${node} and start it again to join through another node`,
  'claimant-disk-full': (node) => `${node}'s disk is full: it stores nothing until there is room`,
  'event-queue-full': (limit) =>
    `${limit} events wait at this node, which is all it can hold. Start it again and send fewer requests at once.`,
  'disk-open-timed-out': () => 'The disk could not be opened in time. Start the node again.',
  'disk-read-failed': () => 'The disk could not be read. Start the node again.',
  'disk-write-failed': () => 'The disk could not be written. Start the node again.',
  'disk-disconnected': () => 'The connection to the disk is closed. Start the node again.',
  'disk-full': () => 'The disk is full: nothing more can be stored. Make room.',
  corrupt: (damage) =>
    `${hashedText(damage)}. Let the node's peers repair it, or wipe its disk so that they rebuild it.`,
  damage: (where, detail) => `${where} ${hashedText(detail)}`,
  'damage-before-restart': (hashed) => hashed,
  'entry-type': (type) => `has an entry of type ${type}`,
  'entry-count': (count, found) => `says ${count} entries and has ${found}`,
  'log-record': (fault, offset) => `is damaged: ${hashedText(fault)} at byte ${offset}`,
  'fragment-order': () => 'fragments do not join',
  'fragment-torn': () => 'broken record',
  'fragment-length': () => 'a record is longer than its block',
  'fragment-checksum': () => 'a checksum does not match',
  'fragment-type': (type) => `a record has the unknown type ${type}`,
  'counter-range': () => 'has counted further than any engine does',
  comparator: (stored, own) => `orders keys by ${stored}, this engine by ${own}`,
  'no-manifest': () => 'does not name a MANIFEST',
  'file-missing': () => 'is missing',
  'manifest-incomplete': () => 'is missing or has a hole',
  'manifest-altered': () => 'is not as it was written: something is missing or stands elsewhere',
  'manifest-truncated': () => 'ends in the middle of a record',
  'log-hole': () => 'has a hole',
  'sequence-order': (sequence, previous) => `has record ${sequence} behind record ${previous}`,
  'bytes-missing': (first, last) => `lacks bytes ${first} to ${last}`,
  'compression-type': (type) => `is compressed in an unknown way, ${type}`,
  decompression: () => 'cannot be unpacked',
  'key-type': (type) => `has type ${type}, which does not exist`,
  'record-checksum': () => 'its checksum is wrong',
  'read-past-end': (offset) => `cannot be read past byte ${offset}`,
  'edit-tag': (tag) => `has the unknown tag ${tag}`,
  'restart-points': () => 'has no valid restart points',
  'filter-size': () => 'is too short',
  'filter-offsets': () => 'has no valid offsets',
  'block-size': () => 'is shorter than its trailer',
  'block-checksum': () => 'does not match its checksum',
  'footer-size': () => 'is too short for a footer',
  'table-magic': () => 'has no table magic at its end',
  'section-bounds': () => 'lies outside the file',
  'block-bounds': () => 'has a block outside the file',
  'foreign-table': () => 'holds what another table held',
  'manifest-empty': () => 'holds nothing',
  'block-empty': () => 'is empty',
  'foreign-block': () => 'holds keys of another block',
  'merge-failed': (line, cause) => `${line === null ? '' : `line ${line}: `}${hashedText(cause)}`.slice(0, 300),
  'merge-ancestors': () => 'it has no answer for the versions that the siblings grew out of',
  'merge-syntax': (message) => `this is no JavaScript: ${message}`,
  'merge-not-a-function': () => 'this is no function: write (base, siblings) => …',
  'merge-no-result': () => 'it returns nothing: is a “return” missing?',
  'merge-not-json': (found, path) => `it returns ${found}${path === '' ? '' : ` at ${path}`}, which JSON cannot hold`,
  'merge-nondeterministic': (what) => `${what} is not there: every node must come to the same value`,
  'merge-threw': (value) => `it throws ${value}`,
  'merge-outside-variable': (message) => `${message}. The function runs alone: what it needs must stand in its text`,
  'merge-steps': (millions) => `stopped after ${millions} million steps: does a loop never end?`,
  'merge-stack': () => 'stopped: it calls itself without end',
  'merge-memory': (mib) => `stopped: it needs more memory than a merge may take, ${mib} MiB`,
  exception: (name, message) => `${name}: ${message}`.slice(0, 300),
  'code-missing': (name) => `The code must declare a function named ${name}`,
  'code-long-result': (limit) => `The result is longer than ${limit} characters`,
  'code-long-arguments': (limit) => `The arguments are longer than ${limit} characters`,
  'code-nondeterministic': () => 'Math.random and the current time are unavailable, because a run must be reproducible',
  'code-threw': (value) => `The function threw ${value}`.slice(0, 300),
  'code-steps': (millions) => `Stopped after ${millions} million steps. Check for an infinite loop`,
  'code-stack': () => 'Stack overflow. Check for infinite recursion',
  'code-memory': () => 'Out of memory. Check for a loop that keeps adding to an array or string',
  'code-no-result': () => 'The function returned undefined. Check for a missing return statement',
  'code-merge-failed': () => 'mergeCarts has failed',
  'code-invalid-result': (path, requirement) => `Invalid return value: ${path} ${hashedText(requirement)}`,
  'must-be-node': (nodes) => `must be one of ${nodes.join(', ')}`,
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

/** Returns the text that the trace hash uses for a reason. It stays the same when the user-facing wording changes. */
export const hashedText = (reason: Reason): string => renderReason(FROZEN, reason);
