// The storage interface for rooms. A room is a set of versioned JSON fields that expire together.

export interface NewRoom {
  readonly id: string;
  readonly code: string;
  readonly lifetimeMs: number;
  readonly maxRooms: number;
  /** The initial fields, stored with version 1. */
  readonly fields: Readonly<Record<string, unknown>>;
}

/** Every method is atomic, also across servers, and rejects if the storage is unreachable. */
export interface RoomStore {
  /** Stores the key that permits creating rooms, unless one is already stored. Returns the stored key. */
  adoptKey(candidate: string): Promise<string>;
  /** Whether another server uses this teacher key in the link that it printed at startup. */
  hasKey(key: string): Promise<boolean>;
  create(room: NewRoom): Promise<'created' | 'exists' | 'code-taken' | 'full'>;
  idOf(code: string): Promise<string | undefined>;
  /** Returns the fields' values. A value is undefined if the field or the room does not exist. */
  read(id: string, fields: readonly string[]): Promise<readonly unknown[]>;
  /**
   * Writes the field unless its stored version is `version` or higher. Returns the value now stored, or undefined if
   * the room does not exist.
   */
  write(id: string, field: string, version: number, value: unknown): Promise<unknown>;
  /** Returns the field's new value, or undefined if the room does not exist. */
  increment(id: string, field: string): Promise<number | undefined>;
  delete(id: string, code: string): Promise<void>;
}
