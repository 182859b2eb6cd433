// Answers an inspection query by asking the nodes. Lab time stands still meanwhile, so all responses are consistent.
import { assertUnreachable } from '#base/assert.ts';
import type { NodeId } from '#base/ids.ts';
import { thrownMessage } from '#base/lab-error.ts';
import { type Steps, wait } from '#base/maybe-promise.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { Executor } from '../../wire/executor';
import { MAX_INSPECTED_NODES, type NodeRecords, type Query, type ResultOf } from '../../wire/inspection';
import { type AskNode, compareReplicaTrees } from './merkle-survey';

/** REQUIRES: no node is processing events. */
export function inspectCluster<Q extends Query>(executor: Executor, settings: Settings, query: Q): Steps<ResultOf<Q>> {
  const ask: AskNode = (node, asked) => wait(executor.inspect(node, settings, asked));
  return runQuery(ask, settings, query) as Steps<ResultOf<Q>>;
}

function* runQuery(ask: AskNode, settings: Settings, query: Query): Steps<ResultOf<Query>> {
  switch (query.kind) {
    case 'Records': {
      const nodes: NodeRecords[] = [];
      for (const node of query.nodes.slice(0, MAX_INSPECTED_NODES)) nodes.push(yield* recordsOf(ask, node, query.key));
      return { nodes };
    }
    case 'Engine':
      return yield* ask(query.node, query);
    case 'Merkle':
      return yield* compareReplicaTrees(ask, settings, query);
    default:
      return assertUnreachable(query);
  }
}

function* recordsOf(ask: AskNode, node: NodeId, key: string): Steps<NodeRecords> {
  try {
    return { node, ...(yield* ask(node, { kind: 'Records', key })), problem: undefined };
  } catch (thrown) {
    return { node, replica: undefined, hints: [], problem: `${node} cannot be inspected. ${thrownMessage(thrown)}` };
  }
}
