// Typed access to the stored fields of one room.
import type { Ballot } from '../wire/ballot';
import type { Participant } from '../wire/events';
import { MAX_JOINS, MAX_STUDENTS } from '../wire/limits';
import { RejectedError } from '../wire/rejections';
import type { CartRequest, CartResponse, ClassState } from '../wire/schemas';
import type { RoomStore } from './room-store';

export interface RoomHeader {
  readonly code: string;
  /** Milliseconds since the epoch. */
  readonly expiresAt: number;
}

interface Fields {
  readonly header: RoomHeader;
  readonly state: ClassState;
  /** The highest student number issued. */
  readonly joined: number;
  /** The student's number, by token hash. */
  readonly [field: `token:${string}`]: number;
  /** The token hash of the student who has this name, by lowercase name. */
  readonly [field: `name:${string}`]: string;
  readonly [field: `student:${number}`]: Pick<Participant, 'name' | 'isRemoved'>;
  readonly [field: `vote:${number}`]: Ballot;
  readonly [field: `request:${number}`]: CartRequest;
  /** The `seq` of the student's last response, stored separately so that snapshots need not read every cart. */
  readonly [field: `answered:${number}`]: number;
  readonly [field: `response:${number}`]: CartResponse;
}

type Values<Names extends readonly (keyof Fields)[]> = { [Index in keyof Names]: Fields[Names[Index]] | undefined };

const valueOrRejectAsEnded = <Value>(value: Value | undefined): Value => {
  if (value === undefined) throw new RejectedError('ended');
  return value;
};

/** Methods that need the room reject with `ended` once it has expired or been deleted. */
export class Room {
  constructor(
    private readonly store: RoomStore,
    readonly id: string,
  ) {}

  async read<const Names extends readonly (keyof Fields)[]>(...fields: Names): Promise<Values<Names>> {
    return (await this.store.read(this.id, fields)) as Values<Names>;
  }

  async require<Name extends keyof Fields>(field: Name): Promise<Fields[Name]> {
    const [value] = await this.store.read(this.id, [field]);
    return valueOrRejectAsEnded(value) as Fields[Name];
  }

  /** Returns the stored value, which differs from `value` if the field already had this version or a higher one. */
  async write<Name extends keyof Fields>(field: Name, version: number, value: Fields[Name]): Promise<Fields[Name]> {
    return valueOrRejectAsEnded(await this.store.write(this.id, field, version, value)) as Fields[Name];
  }

  async nextStudentNumber(): Promise<number> {
    return valueOrRejectAsEnded(await this.store.increment(this.id, 'joined'));
  }

  async hasSpaceForStudent(number: number): Promise<boolean> {
    if (number <= MAX_STUDENTS || number > MAX_JOINS) return number <= MAX_STUDENTS;
    const earlier = await this.read(...Array.from({ length: number - 1 }, (_, i) => `student:${i + 1}` as const));
    return earlier.filter((student) => !student?.isRemoved).length < MAX_STUDENTS;
  }

  async participant(number: number): Promise<Participant | undefined> {
    const [student, vote, request, answered = 0] = await this.read(
      `student:${number}`,
      `vote:${number}`,
      `request:${number}`,
      `answered:${number}`,
    );
    return student && { number, ...student, vote, request: (request?.seq ?? 0) > answered ? request : undefined };
  }

  async participants(): Promise<readonly Participant[]> {
    const [joined = 0] = await this.read('joined');
    const reads = Array.from({ length: Math.min(joined, MAX_JOINS) }, (_, index) => this.participant(index + 1));
    return (await Promise.all(reads)).filter((participant) => participant !== undefined);
  }

  async delete(): Promise<void> {
    await this.store.delete(this.id, (await this.require('header')).code);
  }
}
