// Words a key moment from the statements of its steps. It says nothing that those statements do not.
import type { NodeId } from '#base/ids.ts';
import { countText } from '../text/units';
import { falseSiblingTexts } from './statements/request-statements';
import { type Statement, type StatementOfKind, wordingsOf } from './statements/statement';
import { quorumText, versionsText } from './statements/terms';
import { agree, clientText, firstThatFits, nodesText } from './statements/wording';

export interface Telling {
  /** A `step` keeps the sentence of its statement. */
  readonly form: 'step' | 'sent' | 'outcome' | 'hint-kept' | 'hint-delivered' | 'repaired';
  /** The story has not had such a moment yet, so it explains the mechanism in full. */
  readonly isFirst: boolean;
  /** The last key that the story named was another one. */
  readonly isNewKey: boolean;
}

/** A forwarded write has one caption for two steps. Many of its words are the short names of nodes. */
const MAX_FORWARDING_WORDS = 24;

type Parts = readonly Statement[];

const partOf = <Kind extends Statement['kind']>(parts: Parts, kind: Kind) =>
  parts.find((part): part is StatementOfKind<Kind> => part.kind === kind);

/** Names the value of the put that these steps belong to: by its version, once a step has created that. */
export function putValueIn(parts: Parts): string | undefined {
  const version = (partOf(parts, 'write-succeeded') ?? partOf(parts, 'write-stored') ?? partOf(parts, 'write-replaces'))
    ?.value;
  const value = version ?? (partOf(parts, 'routine-write') ?? partOf(parts, 'request-sent'))?.value;
  return value?.digest === undefined ? undefined : value.text;
}

/** If no wording of the form fits, the main step's own sentence is used. */
export function momentText(telling: Telling, parts: Parts): string {
  const main = (telling.form === 'sent' ? parts[0] : parts.at(-1)) as Statement;
  const maxWords = partOf(parts, 'request-forwarded') && MAX_FORWARDING_WORDS;
  return firstThatFits([...FORMS[telling.form](parts, telling), ...wordingsOf(main)], maxWords);
}

const FORMS: Readonly<Record<Telling['form'], (parts: Parts, telling: Telling) => readonly string[]>> = {
  step: () => [],
  sent: sentTexts,
  outcome: outcomeTexts,
  'hint-kept': hintKeptTexts,
  'hint-delivered': hintDeliveredTexts,
  repaired: repairedTexts,
};

function sentTexts(parts: Parts, { isNewKey }: Telling): readonly string[] {
  const forwarded = partOf(parts, 'request-forwarded');
  const [sent, step, loss] = parts.filter((part) => part !== forwarded);
  if (sent?.kind !== 'request-sent' || sent.via === undefined || sent.wasStalled) return [];

  const { op, key, via } = sent;
  const value = putValueIn(parts);
  const put = `puts ${isNewKey ? `${key.text} = ` : ''}${value}`;
  const action = `${clientText(sent.client)} ${{ put, get: `asks for ${key.text}`, delete: `deletes ${key.text}` }[op]}`;
  const through = `${action} through ${via}.`;

  if (step?.kind === 'write-replaces') {
    const written = [isNewKey && key.text, value].filter(Boolean).join(' = ');
    const write = written === '' ? `its ${op}` : `its ${op} of ${written}`;
    const routed = forwarded
      ? [write, `its ${op}`].map((each) => `${each}, forwarded to ${forwarded.to},`)
      : [`${write} through ${via}`];
    const writes = [...routed, write, `its ${op}`];
    return [...writes.flatMap((each) => replacementTexts(step, each)), through];
  }

  if (forwarded !== undefined) return [...forwardedTexts(sent, forwarded, isNewKey, step, loss), through];
  if (step === undefined) return [through];

  if (step.kind === 'write-stored' && loss?.kind === 'message-lost')
    return [`${action}. ${storesText(step)}, but cannot reach ${anyOf(loss.to)}.`, through];
  if (step.kind === 'read-sent' && op !== 'get')
    return [`${action}. ${step.node} first reads from ${nodesText(step.to)}.`, through];

  // A long label gives way to what the node does.
  const actions = [action, `${clientText(sent.client)} sends a ${op}${isNewKey ? ` of ${key.text}` : ''}`];
  return [...actions.flatMap((each) => sequelTexts(step).map((sequel) => `${each}. ${sequel}`)), through];
}

/** Names both steps of a forwarded write: what the entry node does, and `step`, which is what comes of it. */
function forwardedTexts(
  { client, op, key }: StatementOfKind<'request-sent'>,
  { node, to, isNoReplica }: StatementOfKind<'request-forwarded'>,
  isNewKey: boolean,
  step: Statement | undefined,
  loss: Statement | undefined,
): readonly string[] {
  const write = `${clientText(client)}’s ${op}`;
  const ofKey = isNewKey ? ` of ${key.text}` : '';
  const starts = [
    ...(isNoReplica ? [`${node} is not a replica${ofKey}, so it forwards ${write} to ${to}`] : []),
    `${node} forwards ${write}${ofKey} to ${to}`,
    `${node} forwards the ${op} to ${to}`,
  ];

  const endings = step === undefined ? ['.'] : forwardingResults(to, step, loss);
  return [...endings, '.'].flatMap((ending) => starts.map((start) => start + ending));
}

/** Ends a sentence that has just named the `coordinator`. */
function forwardingResults(coordinator: NodeId, step: Statement, loss: Statement | undefined): readonly string[] {
  if (step.kind === 'write-stored' && step.node === coordinator && step.keeps === undefined && !step.isUncertain) {
    const stores = `, which stores ${step.value.digest === undefined ? 'a tombstone' : 'it'}`;
    if (loss?.kind === 'message-lost') return [`${stores} but cannot reach ${anyOf(loss.to)}.`];
    return [step.to.length === 0 ? `${stores}.` : `${stores} and sends it to ${nodesText(step.to)}.`];
  }

  if (step.kind === 'read-sent' && step.node === coordinator)
    return [`, which first reads from ${nodesText(step.to)}.`];
  if (step.kind === 'message-lost' && step.type === 'CoordinateWrite' && step.to[0] === coordinator) {
    if (step.because === 'cut') return [', which it cannot reach.'];
    if (step.because === 'dead') return [', which is down.'];
  }
  return sequelTexts(step).map((sequel) => `. ${sequel}`);
}

/** Says what the client had seen, and so what its `write` replaces. */
function replacementTexts(step: StatementOfKind<'write-replaces'>, write: string): readonly string[] {
  if (step.areKept) return falseSiblingTexts(step, write);

  const { replaced, concurrent } = step;
  const client = clientText(step.client);
  const them = ({ length }: readonly unknown[]) => ['it', 'both'][length - 1] ?? 'them all';

  if (concurrent.length === 0)
    return [versionsText(replaced), 'the siblings'].map(
      (what) => `${client} has seen ${what}, so ${write} replaces ${them(replaced)}.`,
    );
  return [versionsText(concurrent), agree(concurrent, 'the other write', 'the other writes')].map(
    (what) => `${client} has not seen ${what}, so ${write} does not replace ${agree(concurrent, 'it', 'them')}.`,
  );
}

const storesText = ({ node, value }: StatementOfKind<'write-stored'>): string =>
  `${node} stores ${value.digest === undefined ? 'a tombstone' : 'it'}`;

const anyOf = (nodes: readonly NodeId[]): string => nodesText(nodes).replace(' and ', ' or ');

/** The second sentence of a request's first caption. */
function sequelTexts(step: Statement): readonly string[] {
  switch (step.kind) {
    case 'write-stored': {
      const { node, keeps, isUncertain, to } = step;
      if (keeps !== undefined)
        return [keeps.text, 'its own version'].map((what) => `${node} keeps ${what}, which has a later timestamp.`);
      if (isUncertain) return [];
      return [`${storesText(step)}${to.length === 0 ? '' : `, and sends it to ${nodesText(to)}`}.`];
    }

    case 'read-sent':
      return [`${step.node} asks ${nodesText(step.to)} for ${agree(step.to, 'its value', 'their values')}.`];
    case 'node-skipped': {
      const { node, skipped } = step;
      return [...wordingsOf(step), `${node} believes that ${nodesText(skipped)} ${agree(skipped, 'is', 'are')} down.`];
    }
    case 'message-lost':
      return step.because === 'cut' ? [`${step.from} cannot reach ${anyOf(step.to)}.`] : wordingsOf(step);
    default:
      return wordingsOf(step);
  }
}

/** A routine request has no other caption, so its own sentence is needed to name a new key or its forwarding. */
function outcomeTexts(parts: Parts, telling: Telling): readonly string[] {
  const isRoutine = parts[0]?.kind === 'routine-write' || parts[0]?.kind === 'routine-read';
  const isForwarded = partOf(parts, 'routine-write')?.forwarding !== undefined;
  return isRoutine && (telling.isNewKey || isForwarded) ? [] : [...successTexts(parts, telling), ...readTexts(parts)];
}

function successTexts(parts: Parts, { isFirst }: Telling): readonly string[] {
  const routine = partOf(parts, 'routine-write');
  const success =
    routine === undefined ? partOf(parts, 'write-succeeded') : { ...routine, stopped: [], stragglers: [] };
  if (success === undefined || success.by.length === 0 || success.stopped.length > 0) return [];

  const { by, op, quorum, stragglers } = success;
  const value = putValueIn(parts);
  // Further replicas can acknowledge while a forwarded write's response travels. The picture ticks only W of them.
  const who = by.length > Math.max(1, quorum.needed) ? 'Enough replicas' : nodesText(by);
  const acknowledge = `${who} ${agree(by, 'acknowledges', 'acknowledge')}`;
  const acknowledged = value === undefined ? acknowledge : `${acknowledge} ${value}`;
  const result = `(${quorumText(quorum)}), so ${clientText(success.client)}’s ${op} succeeds`;
  const plain = [`${acknowledged} ${result}.`, `${acknowledge} ${result}.`];

  const hints = parts.filter((part) => part.kind === 'hint-stored');
  // With more acknowledgements than it needed, the quorum had no use for some of them.
  const counted = by.length === quorum.needed ? hints.filter(({ node }) => by.includes(node)) : [];
  if (counted.length > 0) {
    const count = `That makes ${countText(by.length, 'acknowledgement')} ${result}.`;
    return [...keepingTexts(counted, value).map((kept) => `${kept} ${count}`), ...plain];
  }
  if (hints.length > 0)
    return [...plain.flatMap((text) => keepingTexts(hints, value).map((kept) => `${text} ${kept}`)), ...plain];

  const isEarly = isFirst && stragglers.length > 0;
  return isEarly ? [`${acknowledged} ${result} without waiting for ${nodesText(stragglers)}.`, ...plain] : plain;
}

function keepingTexts(hints: readonly StatementOfKind<'hint-stored'>[], value: string | undefined): readonly string[] {
  const keep = `${nodesText(hints.map(({ node }) => node))} ${agree(hints, 'keeps', 'keep')}`;
  const asHints = `as ${agree(hints, 'a hint', 'hints')} for ${nodesText(hints.map(({ owner }) => owner))}`;
  return [
    ...[value ?? 'the tombstone', 'it'].map((what) => `${keep} ${what} ${asHints}.`),
    `${keep} ${agree(hints, 'a hint', 'hints')}.`,
  ];
}

function readTexts(parts: Parts): readonly string[] {
  const returned = partOf(parts, 'read-returned');
  const read = returned ?? partOf(parts, 'routine-read');
  if (read === undefined || read.by.length === 0 || returned?.choice !== undefined) return [];

  const { by, quorum, client } = read;
  const values = read.values.length === 0 ? 'no value' : versionsText(read.values);
  return [
    `${nodesText(by)} ${agree(by, 'responds', 'respond')} (${quorumText(quorum)}), so ${clientText(client)} gets ${values}.`,
  ];
}

function hintKeptTexts(parts: Parts, { isFirst }: Telling): readonly string[] {
  const hint = partOf(parts, 'hint-stored');
  if (hint === undefined || hint.cause !== undefined || partOf(parts, 'timed-out') === undefined) return [];

  const { node, owner, versions } = hint;
  const kept = `${owner} did not respond in time, so ${node} keeps ${versionsText(versions)} as a hint`;
  return [...(isFirst ? [`${kept}, to deliver later.`] : []), `${kept} for it.`];
}

function hintDeliveredTexts([hint, result]: Parts, { isFirst, isNewKey }: Telling): readonly string[] {
  if (hint?.kind !== 'hint-sent' || (result?.kind !== 'siblings-stored' && result?.kind !== 'replica-repaired'))
    return [];

  const { node, owner } = hint;
  const versions = versionsText(result.versions);
  const has = result.versions.length === 2 ? `keeps ${versions} as siblings` : `now has ${versions}`;
  const what = isNewKey ? `its hint of ${hint.key.text}` : 'its hint';
  const brief = `${node} hands ${what} to ${owner}, which ${has}.`;
  return isFirst ? [`${node} can reach ${owner}, and hands over ${what}. ${owner} ${has}.`, brief] : [brief];
}

function repairedTexts(parts: Parts, { isFirst, isNewKey }: Telling): readonly string[] {
  const repair = partOf(parts, 'replica-repaired');
  if (repair === undefined || repair.by === 'hint-delivery') return [];

  const { node, key, by } = repair;
  const versions = versionsText(repair.versions);
  const target = isNewKey ? `${key.text} on ${node}` : node;
  const [name, finding] =
    by === 'read-repair'
      ? ['Read repair', `The get found ${node} behind, so read repair`]
      : ['Anti-entropy', 'Comparing Merkle trees finds a difference, so anti-entropy'];

  const full = `${finding} updates ${by === 'read-repair' ? 'it' : target} to ${versions}.`;
  return [...(isFirst ? [full] : []), `${name} updates ${target} to ${versions}.`];
}
