// The parts that statements are made of: versions, keys and quorums, each with the short name that a sentence uses.
import { joinWithAnd } from '#base/text/format-list.ts';
import type { Operation, QuorumLevel, QuorumOptions } from '../../events/event';

/** A sentence, or several wordings of it from the fullest to the shortest. */
export type Wording = string | readonly string[];

/** The statements that a table of wordings defines: each has a key of the table as its kind, and that function's fields. */
export type StatementOf<Wordings extends Record<string, (fields: never) => Wording>> = {
  [Kind in keyof Wordings]: { readonly kind: Kind } & Readonly<Parameters<Wordings[Kind]>[0]>;
}[keyof Wordings];

export interface Named {
  /** The version's dot, such as `n1:2`. Undefined for a value that has no version of its own. */
  readonly id: string | undefined;
  /** Undefined for a tombstone. */
  readonly digest: string | undefined;
  /** The shortened value in quotes, or the version's label. */
  readonly text: string;
}

export interface KeyName {
  readonly name: string;
  readonly text: string;
}

export interface Quorum {
  readonly name: 'R' | 'W';
  readonly needed: number;
  /** The request's own R or W, and its PR or PW. */
  readonly level: QuorumLevel | undefined;
  readonly homeLevel: QuorumLevel | 0 | undefined;
}

export function quorumOf({ op, quorum }: { op: Operation; quorum?: QuorumOptions }, needed: number): Quorum {
  return op === 'get'
    ? { name: 'R', needed, level: quorum?.r, homeLevel: quorum?.pr }
    : { name: 'W', needed, level: quorum?.w, homeLevel: quorum?.pw };
}

export const MAX_NAMED_VERSIONS = 2;

/** Names up to two versions, and counts more. */
export function versionsText(versions: readonly Named[]): string {
  if (versions.length > MAX_NAMED_VERSIONS) return `${versions.length} siblings`;
  return versions.length === 0 ? 'nothing' : joinWithAnd(versions.map(({ text }) => text));
}

/** Names a version as the write that made it. */
export const writeText = ({ digest, text }: Named): string => (digest === undefined ? 'the delete' : text);

/** `W=2`, `W=2, PW=1` or `W=each_quorum`. */
export function quorumText({ name, needed, level, homeLevel }: Quorum): string {
  const size = level === 'local_quorum' || level === 'each_quorum' ? level : needed;
  return `${name}=${size}${homeLevel ? `, P${name}=${homeLevel}` : ''}`;
}
