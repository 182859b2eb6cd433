// Entry point of a node's worker: connects NodeService to the worker's messages.

import { realClock } from '../wall-clock';
import type { NodeWorkerRequest } from '../wire/worker-messages';
import { NodeService } from './node-service';

const service = new NodeService(realClock, (name) => new BroadcastChannel(name));

addEventListener('message', ({ data }: MessageEvent<NodeWorkerRequest>) => {
  void service.handle(data).then((response) => postMessage(response));
});
