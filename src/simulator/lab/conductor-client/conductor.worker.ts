// The conductor's worker, which drives lab time off the main thread. It starts the node workers while the conductor's
// code is still loading. That code is loaded with `import()`, the only form for which Chromium caches compiled code.

import { LabError } from '#base/lab-error.ts';
import type { OpenOptions } from '../../cluster/conductor/conductor-api';
import { endNodeWorkersWithParent } from '../../cluster/executors/node-worker';
import { SpareWorkers } from '../../cluster/executors/spare-workers';
import { serveWorker } from '../workers/worker-rpc';
import type { CallArguments, CallName, CallResult, Feed, OpenResult } from './conductor-port';
import type { ConductorService } from './conductor-service';
import { type PackedCommand, packLinks, unpackLinks } from './packed-links';

let service: ConductorService | undefined;
const program = import('./open-in-worker');

const conductorWorker = {
  async open(
    options: OpenOptions,
    feed: (part: Feed) => void,
    onProgress?: (started: number) => void,
  ): Promise<OpenResult> {
    const { executor: wanted, settings } = options.resume?.earlier?.cluster ?? options.cluster;
    const spares = new SpareWorkers(wanted === 'workers' ? settings.nodes.map(({ id }) => id) : []);
    try {
      const { openInWorker } = await program;
      service = await openInWorker(options, feed, spares, onProgress);
      return service.opening;
    } finally {
      spares.terminateUnused();
    }
  },
  save: async (options: OpenOptions): Promise<void> => (await program).saveInWorker(options, new SpareWorkers([])),
  call: (name: CallName, args: CallArguments<CallName>): Promise<CallResult<CallName>> =>
    requireService().call(name, ...args),
  async submit(commands: readonly PackedCommand[]) {
    const { value, part } = await requireService().call('submit', commands.map(unpackLinks));
    return { value: value.map(({ at, command }) => ({ at, command: packLinks(command) })), part };
  },
  /** REQUIRES: the caller terminates this worker afterwards. */
  close(): Promise<void> {
    endNodeWorkersWithParent();
    return requireService().close();
  },
};

export type ConductorWorker = typeof conductorWorker;

function requireService(): ConductorService {
  if (service === undefined) throw new LabError('closed', 'This lab is not open: create a new one.');
  return service;
}

serveWorker(conductorWorker);
