// Node actions (kill, start, pause, wipe, clock and disk faults) and membership actions (add, remove, replace).
import { type NodeId, nodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { MAX_ZIP_BYTES } from '#simulator/lab/api/arguments.ts';
import type { AddNodeOptions, DamagedFile, ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { DiskLatency } from '#simulator/trace/events/event.ts';
import { download } from '../browser/download';
import { toast } from '../browser/toast';
import { nodeListText } from '../format/numbers';
import { nextNodeName } from '../selectors/next-node-name';
import { powerVerb } from '../selectors/node-conditions';
import type { ActionRunner } from './action-runner';
import { loadRewind } from './undo-action';

export const nodeActions = (lab: ObservableLab, run: ActionRunner) => ({
  ...lifecycleActions(lab, run),
  ...datacenterActions(lab, run),
  ...clockAndDiskActions(lab, run),
  ...ringActions(lab, run),
});

const nodeStateOf = (lab: ObservableLab, node: NodeId) => lab.view('nodes').get(node);

function lifecycleActions(lab: ObservableLab, run: ActionRunner) {
  const switchNodes = (verb: 'kill' | 'start') => (nodes: readonly NodeId[]) =>
    run(
      async () => void (await Promise.all(nodes.map((node) => lab[verb](node)))),
      `${powerVerb(verb === 'kill').toLowerCase()} ${nodeListText(nodes)}`,
    );
  const killNodes = switchNodes('kill');
  const startNodes = switchNodes('start');
  const killNode = (node: NodeId) => killNodes([node]);
  const startNode = (node: NodeId) => startNodes([node]);

  /** Asks first if Undo could not bring the disk back. */
  const wipeNode = (node: NodeId) => {
    const name = `wipe the disk of ${node}`;
    return run(async () => {
      const { askAbout, whyNextActionIsFinal } = await loadRewind();
      const reason = await whyNextActionIsFinal(lab);
      if (reason === undefined) return lab.wipe(node);

      const choice = { label: 'Wipe the disk', choose: () => void run(() => lab.wipe(node), name) };
      askAbout(lab, `Wipe the disk of ${node}?`, `This cannot be undone. ${reason}`, choice);
    }, name);
  };

  return {
    killNode,
    startNode,
    killNodes,
    startNodes,
    toggleNode: (node: NodeId) => (nodeStateOf(lab, node)?.state === 'live' ? killNode(node) : startNode(node)),
    wipeNode,
    /** Flips one bit on the node's disk. A running node is restarted. */
    flipBit: (node: NodeId, file: DamagedFile) => run(() => lab.flipBit(node, file), `flip a bit on ${node}`),
    exportDisk: (node: NodeId) =>
      run(async () =>
        download(new Blob([(await lab.exportDisk(node)).slice()], { type: 'application/zip' }), `${node}-leveldb.zip`),
      ),
    importDisk: (node: NodeId, zip: Blob) =>
      run(async () => {
        // Read at most one byte past the limit, so that a huge file is rejected quickly.
        const bytes = new Uint8Array(await zip.slice(0, MAX_ZIP_BYTES + 1).arrayBuffer());
        await lab.importDisk(node, bytes);
        const imported = lab.view('storage').get(node)?.imported;
        if (imported !== undefined)
          toast(`Imported a disk with ${countOf(imported.records, 'record')} for ${node}. Restart ${node} to use it.`);
      }, `import a disk for ${node}`),
    /** Resuming never waits, because queued requests may be waiting for that node. */
    togglePause: (node: NodeId) => {
      const paused = nodeStateOf(lab, node)?.paused === true;
      const name = paused ? `resume ${node}` : `pause ${node}`;
      return paused
        ? run(() => lab.resumeNode(node), { kind: 'immediate', name })
        : run(() => lab.pauseNode(node), name);
    },
  };
}

function datacenterActions(lab: ObservableLab, run: ActionRunner) {
  const datacenterAction = (verb: 'kill' | 'start') => (dc: string) =>
    run(() => lab[`${verb}Datacenter`](dc), `${powerVerb(verb === 'kill').toLowerCase()} datacenter ${dc}`);
  return { killDatacenter: datacenterAction('kill'), startDatacenter: datacenterAction('start') };
}

function clockAndDiskActions(lab: ObservableLab, run: ActionRunner) {
  return {
    setClock: (node: NodeId, { offsetMs, driftPpm }: { readonly offsetMs: number; readonly driftPpm: number }) =>
      run(
        () => lab.setClock(node, { offsetMs, driftPpm }),
        `set the clock of ${node} (${offsetMs} ms, ${driftPpm} ppm)`,
      ),
    setDisk: (node: NodeId, { minMs, maxMs }: DiskLatency) =>
      run(
        () => lab.setDisk(node, { latency: [minMs, maxMs] }),
        `set the disk latency of ${node} to ${minMs}–${maxMs} ms`,
      ),
  };
}

/** Actions that add, remove or replace a node. */
function ringActions(lab: ObservableLab, run: ActionRunner) {
  /** Announces a change that waits for the lab to play. Once it begins or is refused, the ring shows it. */
  const announce = (label: string, request: () => Promise<string>) =>
    run(async () => {
      let isPending = true;
      const stop = lab.on('events', (events) => {
        if (!events.some(({ kind }) => kind === 'RingChangeBegun' || kind === 'RingChangeRefused')) return;
        isPending = false;
        stop();
        toast.dismiss('ring');
      });
      const text = await request();
      if (isPending && lab.status().transport !== 'playing') toast(text, { id: 'ring' });
    }, label);
  return {
    /** `unreachable` are the nodes on the other sides of a partition. */
    addNode: (options: AddNodeOptions, unreachable: readonly NodeId[] = []) =>
      announce(
        `add ${options.id ?? 'a node'}`,
        async () => `${await joinOneSide(lab, lab.addNode, options, unreachable)} is about to join the ring.`,
      ),
    removeNode: (node: NodeId) =>
      announce(`remove ${node}`, () => lab.removeNode(node).then(() => `${node} is about to leave the ring.`)),
    replaceNode: (node: NodeId, options: AddNodeOptions, unreachable: readonly NodeId[] = []) =>
      announce(`replace ${node}`, async () => {
        const added = await joinOneSide(lab, (named) => lab.replaceNode(node, named), options, unreachable);
        return `${added} is about to replace ${node}.`;
      }),
  };
}

/** Starts a node and cuts its links to `unreachable` at the same lab time, so that it never bridges a partition. */
async function joinOneSide(
  lab: ObservableLab,
  join: ObservableLab['addNode'],
  options: AddNodeOptions,
  unreachable: readonly NodeId[],
): Promise<NodeId> {
  const view = lab.trace.latest();
  const id = options.id ?? nextNodeName(view);
  // The lab rejects a name that is in use, and the node that has it must keep its links.
  if (unreachable.length === 0 || view.nodes.has(nodeId(id))) return join(options);

  const [added] = await Promise.all([join({ ...options, id }), ...unreachable.map((other) => lab.cut(id, other))]);
  return added;
}
