// The service in a node's worker: handles the executor's requests one at a time and passes incoming message batches to
// the `NodeHost`.
import { assert, assertUnreachable } from '#base/assert.ts';
import type { NodeId } from '#base/ids.ts';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { prepareBoot } from '#store/protocol/boot.ts';
import type { Disk, DiskSession } from '#store/storage/disk/disk.ts';
import { SwitchableDisk } from '#store/storage/disk/switchable-disk.ts';
import { diskFrom } from '#store/storage/import-export/disk-copy.ts';
import { META_KEYS } from '#store/storage/import-export/import-files.ts';
import { indexedDbDisk } from '#store/storage/indexeddb/indexeddb-disk.ts';
import type { WallClock } from '../wall-clock';
import { parseBatch } from '../wire/batch-check';
import type { Batch } from '../wire/envelope';
import { FIRST_SENDER, type ForeignTraffic, type Grant, type StartSpec } from '../wire/grant';
import {
  type ChannelNames,
  type FollowedInput,
  type Hello,
  type NodeWorkerRequest,
  type NodeWorkerResponse,
  nodeResourceName,
} from '../wire/worker-messages';
import { openNodeEngine } from './node-engine';
import { NodeHost } from './node-host';

/** Detects a browser that loses messages. It is long because a busy machine can take 30 s to deliver one. */
const ARRIVAL_TIMEOUT_MINUTES = 5;
/** Maximum number of message batches buffered before the node starts. */
const MAX_EARLY_BATCHES = 10_000;

interface RunningNode {
  readonly host: NodeHost;
  readonly spec: StartSpec;
}

export class NodeService {
  readonly #clock: WallClock;
  readonly #openChannel: OpenChannel;
  #channels: NodeChannels | undefined;
  #running: RunningNode | undefined;
  /** Undefined while the node follows a replay, and so must send nothing. */
  #lab: string | undefined;
  #followedDisk: SwitchableDisk | undefined;
  #early: Batch[] = [];
  #onArrival: () => void = () => {};

  constructor(clock: WallClock, openChannel: OpenChannel) {
    this.#clock = clock;
    this.#openChannel = openChannel;
  }

  async handle(request: NodeWorkerRequest): Promise<NodeWorkerResponse> {
    try {
      switch (request.kind) {
        case 'Listen':
          this.#channels = new NodeChannels(request, this.#openChannel, (batch) => this.#onBatch(batch));
          return { kind: 'Listening' };
        case 'Start':
          return await this.#start(request.spec, request.lab);
        case 'Run':
          return await this.#run(request.grant);
        case 'Follow':
          return await this.#follow(request.inputs);
        case 'TakeOver':
          return await this.#takeOver(request.lab);
        case 'Export':
          return { kind: 'Exported', files: await this.#requireNode().host.exportFiles() };
        case 'Inspect':
          return { kind: 'Inspected', result: await this.#requireNode().host.inspect(request.query) };
        default:
          return assertUnreachable(request);
      }
    } catch (thrown) {
      const code = thrown instanceof LabError ? thrown.code : 'lab-failed';
      return { kind: 'Refused', code, message: thrownMessage(thrown) };
    }
  }

  async #start(spec: StartSpec, lab: string): Promise<NodeWorkerResponse> {
    this.#lab = lab;
    const host = this.#createHost(spec, this.#databaseOf(lab, spec));
    for (const batch of this.#early) this.#onBatch(batch);
    this.#early = [];
    return { kind: 'Started', report: await host.start() };
  }

  async #follow(inputs: readonly FollowedInput[]): Promise<NodeWorkerResponse> {
    for (const input of inputs) {
      if (input.kind === 'Start') {
        this.#followedDisk = new SwitchableDisk(diskFrom(input.disk));
        await this.#createHost(input.spec, this.#followedDisk).start();
      } else if (input.kind === 'Batch') this.#requireNode().host.receive(input.batch);
      else await this.#requireNode().host.run(input.grant);
    }
    return { kind: 'Followed' };
  }

  async #takeOver(lab: string): Promise<NodeWorkerResponse> {
    const { spec } = this.#requireNode();
    const followed = this.#followedDisk;
    assert(followed !== undefined, 'only a node that has followed a replay can take over');
    const database = this.#databaseOf(lab, spec);
    const session = await database.open();

    // These records have the checksums and the ends of the disk's logs.
    const recordsOf = (disk: DiskSession) => Promise.all(META_KEYS.map((name) => disk.readMeta(name)));
    const [stored, own] = await Promise.all([recordsOf(session), recordsOf(followed.session)]);
    if (stored.join(' ') !== own.join(' '))
      throw new LabError('replay-differs', `The worker of ${spec.node} did not reach the state of its disk.`);

    followed.switchTo(database, session);
    this.#lab = lab;
    return { kind: 'TookOver' };
  }

  #databaseOf(lab: string, { node, settings }: StartSpec): Disk {
    return indexedDbDisk({
      name: nodeResourceName(lab, node),
      durability: settings.durability,
      startTimer: this.#clock.after,
      onError: (error) => {
        if (error.code !== 'disk-blocked') this.#running?.host.crashOnNextRun(error); // a blocked open has its own timeout
      },
    });
  }

  #createHost(spec: StartSpec, disk: Disk): NodeHost {
    const host = new NodeHost(spec, {
      boot: prepareBoot,
      openEngine: (onEvent, tracesReads) => openNodeEngine(disk, spec.settings, onEvent, tracesReads),
      post: (batch) => {
        if (this.#lab !== undefined) this.#channels?.post(this.#lab, batch);
      },
    });
    this.#running = { host, spec };
    return host;
  }

  #requireNode(): RunningNode {
    if (this.#running === undefined)
      throw new LabError('lab-failed', 'A node received a request before it was started.');
    return this.#running;
  }

  async #run(grant: Grant): Promise<NodeWorkerResponse> {
    const { host, spec } = this.#requireNode();
    if (host.missingMessageCount(grant) > 0) await this.#waitForMessages(host, spec, grant);
    return { kind: 'Ran', report: await host.run(grant, this.#channels?.takeForeignTraffic()) };
  }

  #onBatch(batch: Batch): void {
    if (this.#running === undefined) {
      if (this.#early.length < MAX_EARLY_BATCHES) this.#early.push(batch);
      return;
    }
    const { host, spec } = this.#running;
    if (!isFromMemberToNode(batch, spec.node, spec.settings.nodes)) {
      this.#channels?.countForeignMessage(`a batch from '${batch.from}' to '${batch.to}'`);
      return;
    }
    if (batch.session !== spec.session) {
      this.#channels?.countForeignMessage(`a batch from session ${batch.session}, but this is session ${spec.session}`);
      return;
    }
    if (host.receive(batch)) this.#onArrival();
  }

  #waitForMessages(host: NodeHost, spec: StartSpec, grant: Grant): Promise<void> {
    return new Promise((resolve, reject) => {
      const cancel = this.#clock.after(ARRIVAL_TIMEOUT_MINUTES * 60_000, () => {
        const message = `${host.missingMessageCount(grant)} of ${grant.expect} messages sent to ${spec.node} have not arrived within ${ARRIVAL_TIMEOUT_MINUTES} minutes. Reload the page; if it happens again, this browser's BroadcastChannel loses messages.`;
        reject(new LabError('messages-missing', message));
      });
      this.#onArrival = () => {
        if (host.missingMessageCount(grant) > 0) return;
        this.#onArrival = () => {};
        cancel();
        resolve();
      };
    });
  }
}

type OpenChannel = (name: string) => BroadcastChannel;

const MAX_DETAIL = 200;

/**
 * A node's BroadcastChannels: its own, plus pairwise channels shared with one peer each. Messages from outside the
 * cluster are counted and ignored.
 */
class NodeChannels {
  readonly #own: BroadcastChannel;
  readonly #pairs: ReadonlyMap<string, BroadcastChannel>;
  readonly #open: OpenChannel;
  #foreign: ForeignTraffic | undefined;

  constructor({ channel: own, pairs }: ChannelNames, open: OpenChannel, onBatch: (batch: Batch) => void) {
    const listenOn = (name: string): BroadcastChannel => {
      const channel = open(name);
      channel.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
        const batch = parseBatch(data);
        if (typeof batch === 'string') this.countForeignMessage(batch);
        else onBatch(batch);
      });
      channel.addEventListener('messageerror', () => this.countForeignMessage('the message cannot be read'));
      return channel;
    };
    this.#open = open;
    this.#pairs = new Map([...pairs].map(([other, name]) => [other, listenOn(name)]));
    this.#own = listenOn(own); // last, so Hello proves that all channels are connected
    const hello: Hello = { hello: own };
    this.#own.postMessage(hello);
  }

  /**
   * Sends a batch on the channel shared with its destination, which stays open because opening is costly. Without a
   * shared channel, opens the destination's own and closes it at once, to avoid receiving that node's other messages.
   */
  post(lab: string, batch: Batch): void {
    const pair = this.#pairs.get(batch.to);
    const channel = pair ?? this.#open(nodeResourceName(lab, batch.to));
    channel.postMessage(batch);
    if (pair === undefined) channel.close();
  }

  countForeignMessage(detail: string): void {
    const ignored = (this.#foreign?.ignored ?? 0) + 1;
    this.#foreign = { ignored, detail: this.#foreign?.detail ?? detail.slice(0, MAX_DETAIL) };
  }

  /** Returns and resets the count of ignored messages from outside the cluster. `detail` describes the first one. */
  takeForeignTraffic(): ForeignTraffic | undefined {
    const taken = this.#foreign;
    this.#foreign = undefined;
    return taken;
  }
}

/** A sender is a member if it is among the configured `nodes`, or was added later and so has a higher `source`. */
const isFromMemberToNode = (batch: Batch, to: NodeId, nodes: readonly { readonly id: NodeId }[]): boolean =>
  batch.to === to && (batch.source >= FIRST_SENDER + nodes.length || nodes.some(({ id }) => id === batch.from));
