// The data model as the user writes it. docs/merge-reference.md is the reference.
import { z } from 'zod';
import { exactObject } from '#base/text/exact-object.ts';
import type { Json } from '#store/protocol/value.ts';
import { functionSource } from '#store/protocol/versions/merge-function-source.ts';

/** The options that each field type accepts. */
const TYPE_OPTIONS = {
  counter: ['min', 'growOnly'],
  register: ['values'],
  constant: [],
  max: ['values'],
  min: ['values'],
  text: ['inPlace'],
  timestamp: ['offsets'],
  version: ['offsets', 'stamped'],
  writer: ['unique'],
  set: ['values', 'growOnly', 'sorted', 'tombstones'],
  'ordered-list': ['key', 'growOnly', 'appendOnly', 'moves', 'repeats', 'conflict', 'tombstones'],
  'keyed-list': ['key', 'growOnly', 'sorted', 'conflict', 'tombstones'],
  map: ['growOnly', 'conflict', 'tombstones'],
  tombstones: [],
  record: ['by', 'atomic', 'deletedFlag', 'conflict'],
  'per-client-counter': [],
  lww: ['by', 'deletedFlag', 'conflict'],
  custom: ['unordered'],
  ignore: [],
} as const;

export type FieldType = keyof typeof TYPE_OPTIONS;
const FIELD_TYPES = Object.keys(TYPE_OPTIONS) as FieldType[];

/** The outcome when one sibling removes an item and another updates it. */
export type RemovalPolicy = 'remove-wins' | 'update-wins';

export interface FieldSpec {
  readonly type: FieldType;
  /** The field or fields that identify a list item. */
  readonly key?: string | readonly string[] | undefined;
  /**
   * For a last-write-wins object, its timestamp field. For a record, the timestamp of each register, where `*` stands
   * for the register's name (`*UpdatedAt`).
   */
  readonly by?: string | undefined;
  /** The field of the same record in which clients list their removals from this collection. */
  readonly tombstones?: string | undefined;
  /** The field that clients set to mark this record as deleted. */
  readonly deletedFlag?: string | undefined;
  /** The record is merged as one register. */
  readonly atomic?: boolean | undefined;
  /** Clients edit lines of the text, but do not add or remove any. */
  readonly inPlace?: boolean | undefined;
  /** Clients write times with different UTC offsets. Default: true if the data has a non-zero offset. */
  readonly offsets?: boolean | undefined;
  /** The merge function writes the current time, which may be earlier than a client's. */
  readonly stamped?: boolean | undefined;
  /** One writer never uses the same timestamp twice. Default: true only for logical clocks. */
  readonly unique?: boolean | undefined;
  /** All allowed values; in ascending order for `max` and `min`. */
  readonly values?: readonly Json[] | undefined;
  readonly min?: number | undefined;
  readonly growOnly?: boolean | undefined;
  readonly appendOnly?: boolean | undefined;
  readonly moves?: boolean | undefined;
  /** An item may occur more than once in the list. */
  readonly repeats?: boolean | undefined;
  readonly sorted?: boolean | undefined;
  readonly unordered?: boolean | undefined;
  /** The outcome when a removal conflicts with an update. Default: either outcome is accepted. */
  readonly conflict?: RemovalPolicy | undefined;
  /** Clients may remove this field from its record. */
  readonly optional?: boolean | undefined;
  /** Clients may set this field of a record to null. */
  readonly nullable?: boolean | undefined;
}

/** A self-contained function, or its source text. */
// biome-ignore lint/suspicious/noExplicitAny: the arguments have the user's types
export type UserFunction = string | ((...args: any[]) => unknown);

export const ALGEBRAIC_LAWS = ['commutativity', 'associativity', 'idempotence'] as const;

export interface ModelSpec<Code = string> {
  /** Field types by path, such as `items[].qty`. Omitted fields are inferred. */
  readonly fields?: Readonly<Record<string, FieldType | FieldSpec>> | undefined;
  /** Clients may delete the key. Default: true only if a sibling is a deletion. */
  readonly deletes?: boolean | RemovalPolicy | undefined;
  /** Clients may create the key concurrently. Default: true only if there is no base. */
  readonly missingBase?: boolean | undefined;
  /** The side that wins when both changed a register. Setting this waives commutativity and associativity. */
  readonly winner?: 'local' | 'remote' | undefined;
  readonly waive?: readonly (typeof ALGEBRAIC_LAWS)[number][] | undefined;
  /** The function may leave a conflict unresolved: it returns nothing, throws an Error or reports a conflict. */
  readonly declines?: boolean | undefined;
  /** The function may add fields of its own to a record. */
  readonly extraFields?: boolean | undefined;
  /** Titles of rows in the behaviour table whose losses are intended. */
  readonly intended?: readonly string[] | undefined;
  /** The absolute tolerance for fractional numbers. */
  readonly tolerance?: number | undefined;
  /** Named operations, `(value, { client, id, time, random, pick }) => value`, that replace the built-in edits. */
  readonly edits?: Readonly<Record<string, Code>> | undefined;
  /** `(merged, base, siblings) => boolean | string`. False or a message reports a violation. */
  readonly invariant?: Code | undefined;
}

export const sourceSchemaUpTo = (characters: number) =>
  z.preprocess(
    (code) => (typeof code === 'function' ? functionSource(code as () => unknown) : code),
    z
      .string('must be the source text of a function')
      .max(characters, `must be at most ${characters.toLocaleString('en')} characters`),
  );
const sourceSchema = sourceSchemaUpTo(19_900);

/** False if the user has specified nothing, so that the checker can only guess what is correct. */
export const isModelGiven = (model: ModelSpec): boolean => Object.values(model).some((part) => part !== undefined);

/** The title of a row. Captures the paths, the action of both sides or of local and remote, and the notes. */
export const TITLE =
  /^(.+): (?:only )?(?=both |local |remote )(?:both ([a-z ]+?)|(?:local ([a-z ]+?))?(?:, )?(?:remote ([a-z ]+?))?)(?: \((.+)\))?$/s;
const titleSchema = z
  .string()
  .overwrite((text) => text.trimEnd())
  .regex(TITLE, 'must be the title of a row, such as "tags: only local removes an item"');

const flag = z.boolean().optional();
const policy = z.enum(['remove-wins', 'update-wins']);

const fieldSchema = z.preprocess(
  (field) => (typeof field === 'string' ? { type: field } : field),
  exactObject('option', {
    type: z.enum(FIELD_TYPES),
    key: z.union([z.string(), z.array(z.string()).min(1)]).optional(),
    by: z.string().optional(),
    tombstones: z.string().optional(),
    deletedFlag: z.string().optional(),
    atomic: flag,
    inPlace: flag,
    offsets: flag,
    stamped: flag,
    unique: flag,
    values: z.array(z.json()).min(2).optional(),
    min: z.number().optional(),
    conflict: policy.optional(),
    growOnly: flag,
    appendOnly: flag,
    moves: flag,
    repeats: flag,
    sorted: flag,
    unordered: flag,
    optional: flag,
    nullable: flag,
  }).superRefine(({ type, ...options }, context) => {
    const allowed: readonly string[] = [...TYPE_OPTIONS[type], 'optional', 'nullable'];
    for (const [option, value] of Object.entries(options))
      if (value !== undefined && !allowed.includes(option))
        context.addIssue(`${type} has no option "${option}"; its options are ${allowed.join(', ')}`);
  }),
);

export const modelSchema = exactObject('model property', {
  fields: z.record(z.string(), fieldSchema).optional(),
  deletes: z.union([z.boolean(), policy], 'must be true, false, "remove-wins" or "update-wins"').optional(),
  missingBase: flag,
  winner: z.enum(['local', 'remote']).optional(),
  waive: z.array(z.enum(ALGEBRAIC_LAWS)).optional(),
  declines: flag,
  extraFields: flag,
  intended: z.array(titleSchema).optional(),
  tolerance: z.number().min(0).optional(),
  edits: z.record(z.string(), sourceSchema, 'must be an object that maps names to functions').optional(),
  invariant: sourceSchema.optional(),
});

/** Formats a field type, such as `keyed-list (key: "sku", growOnly)`. */
export function specText({ type, ...options }: FieldSpec): string {
  const shown = Object.entries(options)
    .filter(([, value]) => value !== undefined && value !== false)
    .map(([name, value]) => (value === true ? name : `${name}: ${JSON.stringify(value)}`));
  return shown.length === 0 ? type : `${type} (${shown.join(', ')})`;
}

const TYPE_WORDS: Partial<Record<FieldType, string>> = {
  register: 'replaced as a whole',
  constant: 'never edited',
  ignore: 'ignored',
  text: 'text',
  custom: 'of your own type',
  record: 'merged field by field',
  lww: 'taken whole from the later side',
  max: 'a maximum',
  min: 'a minimum',
  'ordered-list': 'an ordered list',
  'keyed-list': 'an unordered list',
};

/** Words a field type so that it can follow "is", such as `an unordered list that only grows (key: "sku")`. */
export function typeText({ growOnly, atomic, ...spec }: FieldSpec): string {
  const words = TYPE_WORDS[atomic ? 'register' : spec.type] ?? `a ${spec.type}`;
  return `${words}${growOnly ? ' that only grows' : ''}${specText(spec).slice(spec.type.length)}`;
}
