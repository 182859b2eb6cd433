// The teacher's client for a live class: publishes the class state and tracks students, votes and cart requests.
import { choiceIn } from '../wire/ballot';
import type { Participant, RoomInfo, TeacherCalls, TeacherSnapshot } from '../wire/events';
import { MAX_POLLS } from '../wire/limits';
import type { CartResponse, ClassState, Poll } from '../wire/schemas';
import { Connection, type ConnectionStatus } from './connection';
import { newerBySequence } from './newest';

export interface TeacherCredentials {
  /** Identifies the room and its teacher. */
  readonly secret: string;
  /** The key from the teacher link. Needed only to create the room. */
  readonly key?: string | undefined;
}

export interface TeacherListeners {
  readonly onChange?: () => void;
  /** Called for each new or updated participant, before `onChange`. */
  readonly onParticipant?: (participant: Participant) => void;
}

export class TeacherClient {
  /** `room` and `state` are undefined until the first connection. */
  room: RoomInfo | undefined;
  /** The latest state, even if the server has not received it yet. */
  state: ClassState | undefined;
  readonly #participants = new Map<number, Participant>();
  /** Participant updates that arrived before the first snapshot. */
  readonly #early: Participant[] = [];
  readonly #connection: Connection<TeacherCalls>;
  readonly #listeners: TeacherListeners;
  #storedVersion = 0;
  #publishing: Promise<void> = Promise.resolve();

  constructor(url: string, { secret, key }: TeacherCredentials, listeners: TeacherListeners = {}) {
    this.#listeners = listeners;
    this.#connection = new Connection<TeacherCalls>({
      url,
      // Send the key only until the room exists, because resending it would reopen a room that has ended.
      auth: () => ({ role: 'teacher', secret, ...(this.room === undefined && { key }) }),
      onSnapshot: (snapshot) => this.#applySnapshot(snapshot),
      onStatus: () => listeners.onChange?.(),
      isExpectingEvents: () => true,
    });
    this.#connection.socket.on('participant', (update) => {
      if (this.room === undefined) return void this.#early.push(update);
      this.#mergeParticipant(update);
      listeners.onChange?.();
    });
    // Resend the state after a disconnect: the server may have stored it and crashed before forwarding it.
    this.#connection.socket.on('disconnect', () => {
      this.#storedVersion = 0;
    });
  }

  get status(): ConnectionStatus {
    return this.#connection.status;
  }

  get problem(): string | undefined {
    return this.#connection.problem;
  }

  /** The students who have not been removed, in order of joining. */
  get students(): readonly Participant[] {
    return [...this.#participants.values()].filter(({ isRemoved }) => !isRemoved).sort((a, b) => a.number - b.number);
  }

  countVotes({ id, answers }: Poll): number[] {
    const counts = answers.map(() => 0);
    for (const { vote, isRemoved } of this.#participants.values()) {
      const choice = choiceIn(vote, id);
      if (choice !== undefined && !isRemoved) counts[choice] = (counts[choice] ?? 0) + 1;
    }
    return counts;
  }

  /** Resolves once the server has stored these changes or later ones. Rejects with a RejectedError. */
  publish(changes: Partial<Omit<ClassState, 'version' | 'closedPolls'>>): Promise<void> {
    const { state } = this;
    if (state === undefined || JSON.stringify(state) === JSON.stringify({ ...state, ...changes }))
      return Promise.resolve();
    this.state = withClosedPoll({ ...state, ...changes, version: state.version + 1 });
    this.#listeners.onChange?.();
    return this.#sendState();
  }

  async respond(response: CartResponse): Promise<void> {
    await this.#connection.call('respond', response);
  }

  async removeStudent(student: number): Promise<void> {
    await this.#connection.call('remove', { student });
  }

  /** Deletes the room and disconnects everyone. */
  async end(): Promise<void> {
    await this.#connection.call('end', {}).catch((thrown: unknown) => {
      if (typeof this.status !== 'object') throw thrown; // the connection may close before the acknowledgement
    });
    this.close();
  }

  close = (): void => this.#connection.close();

  /** Sends the latest state. Changes made while an earlier send is in flight are combined into the next one. */
  #sendState(): Promise<void> {
    const sent = this.#publishing.then(async () => {
      const { state } = this;
      if (state === undefined || state.version <= this.#storedVersion) return;
      await this.#connection.call('publish', state);
      this.#storedVersion = state.version;
    });
    this.#publishing = sent.catch(() => undefined);
    return sent;
  }

  #applySnapshot({ room, state, participants }: TeacherSnapshot): void {
    this.room = room;
    if (state.version > (this.state?.version ?? 0)) this.state = state;
    for (const participant of [...participants, ...this.#early.splice(0)]) this.#mergeParticipant(participant);
    this.#sendState().catch(() => undefined); // the next snapshot tries again
    this.#listeners.onChange?.();
  }

  #mergeParticipant(update: Participant): void {
    const known = this.#participants.get(update.number);
    const merged = {
      ...update,
      isRemoved: known?.isRemoved || update.isRemoved,
      vote: newerBySequence(known?.vote, update.vote),
      request: newerBySequence(known?.request, update.request),
    };
    this.#participants.set(update.number, merged);
    this.#listeners.onParticipant?.(merged);
  }
}

/** Adds the state's poll to its closed ones, if the votes are revealed. */
function withClosedPoll(state: ClassState): ClassState {
  const { activity, closedPolls = [] } = state;
  if (activity.kind !== 'lesson' || activity.poll?.counts === undefined) return state;

  const { id, correct } = activity.poll;
  const others = closedPolls.filter((closed) => closed.id !== id);
  return { ...state, closedPolls: [...others, { id, correct }].slice(-MAX_POLLS) };
}
