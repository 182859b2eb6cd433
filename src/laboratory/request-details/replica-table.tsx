// A request's replicas and fallbacks, one row each, with their role and response.

import { quorumOptionsText } from '#simulator/trace/text/shared-text.ts';
import type { RequestView } from '#simulator/trace/views/views.ts';
import { NodeName } from '../components/node-name';
import { failoverText, replicaRows } from '../selectors/request-summary';
import { TONE_CLASSES } from './tone-classes';

export function ReplicaTable({ request }: { readonly request: RequestView }) {
  const failover = failoverText(request);
  const rows = replicaRows(request);
  return (
    <>
      {request.quorum !== undefined && (
        <p className="mt-1 text-xs text-ink-2">Request quorum{quorumOptionsText(request.quorum)}</p>
      )}
      {failover !== undefined && <p className="mt-1 text-xs break-words text-ink-2">{failover}</p>}
      {rows.length > 0 && (
        <table aria-label="Replica responses" className="my-1 w-full text-xs wrap-anywhere">
          <tbody className="align-baseline">
            {rows.map(({ node, role, text, tone }) => (
              <tr key={node}>
                <th scope="row" className="w-8 pr-2 text-left font-normal">
                  <NodeName node={node} className="block w-max max-w-24" />
                </th>
                <td className="pr-2 text-ink-2">{role}</td>
                <td className={`text-right tabular-nums ${TONE_CLASSES[tone]}`}>{text}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </>
  );
}
