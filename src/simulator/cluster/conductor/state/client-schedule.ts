// The conductor's copy of the schedule of one load's clients on one node. A node that is paused or down reports nothing,
// so without it the requests that fall due meanwhile would vanish (coordinated omission; Tene 2013).
import { addTime, type LabTime, type NodeId, type RequestId } from '#base/ids.ts';
import { clientsName, loadRequestId } from '#base/load-request-ids.ts';
import type { HostLoad, LoadTally } from '../../wire/load';
import { type ClientsIdentity, clientsRandomStream, createKeyChooser, sampleGapUs } from '../../wire/load-sampling';

const NEVER = Number.POSITIVE_INFINITY as LabTime;

export class ClientSchedule {
  readonly #host: HostLoad;
  readonly #identity: ClientsIdentity;
  /** An open loop's arrivals. They are drawn only while the node is stalled, so a healthy run pays nothing. */
  readonly #arrivals: Generator<LabTime, never>;
  #nextArrival: LabTime | undefined;
  /** When the clients that are between two requests send their next, latest first. */
  #nextDue: LabTime[];
  /** The numbers of the last request that the node sent, and of the last that was reported as stalled. */
  #sent = 0;
  #reported = 0;
  /** Why the node cannot take requests now. */
  obstacle: 'paused' | 'down' | undefined;

  constructor(host: HostLoad, identity: ClientsIdentity, startedAt: LabTime) {
    this.#host = host;
    this.#identity = identity;
    this.#arrivals = arrivalTimes(host, identity, startedAt);
    this.#nextDue = Array.from({ length: host.clients }, () => startedAt);
  }

  get load(): RequestId {
    return this.#host.plan.load;
  }

  get node(): NodeId {
    return this.#identity.self;
  }

  /** The number of stalled requests that the node has not sent since. */
  get unsent(): number {
    return Math.max(0, this.#reported - this.#sent);
  }

  /** When the next request is due. REQUIRES: the node is stalled. */
  get nextAt(): LabTime {
    const next = Math.min(this.#nextArrival ?? NEVER, this.#nextDue.at(-1) ?? NEVER) as LabTime;
    return next < this.#host.until ? next : NEVER;
  }

  addTally({ asked, nextDue }: LoadTally): void {
    this.#sent += asked;
    this.#nextDue = nextDue.toSorted((a, b) => b - a);
  }

  /** A closed loop has no schedule of its own, so its clients offer nothing while their node is down. */
  stall(obstacle: 'paused' | 'down', at: LabTime): void {
    this.obstacle = obstacle;
    if (obstacle === 'down') this.#nextDue = [];

    const from = Math.min(at, this.#host.until);
    while (this.#nextArrival === undefined || this.#nextArrival < from) this.#nextArrival = this.#arrivals.next().value;
  }

  /** Takes the request that is due at `nextAt`. Returns the ID that the node gives it if it resumes in time. */
  takeNext(): RequestId {
    if (this.#nextDue.at(-1) === this.nextAt) this.#nextDue.pop();
    else this.#nextArrival = this.#arrivals.next().value;

    this.#reported = Math.max(this.#reported, this.#sent) + 1;
    return loadRequestId(this.load, clientsName(this.node, this.#identity.start), this.#reported, true);
  }
}

/** Repeats the draws of the node's own clients (load-clients.ts), and keeps only the times. */
function* arrivalTimes({ plan, gapUs }: HostLoad, identity: ClientsIdentity, from: LabTime): Generator<LabTime, never> {
  while (gapUs === undefined) yield NEVER;

  const random = clientsRandomStream(identity, plan.load);
  const chooseKey = createKeyChooser(plan);
  for (let at = addTime(from, sampleGapUs(random, gapUs)); ;) {
    yield at;
    at = addTime(at, sampleGapUs(random, gapUs));
    chooseKey(random);
    random.chance(plan.reads);
  }
}
