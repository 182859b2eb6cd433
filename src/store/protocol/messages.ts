// The union of all messages between nodes, named in the imperative. Never modify a message after sending it: nodes that
// run in one thread receive it by reference.

import type { RequestMessage } from './coordinator/request-messages';
import type { HintMessage } from './handoff/hint-messages';
import type { GossipMessage } from './membership/gossip-messages';
import type { RingMessage } from './membership/ring-messages';
import type { RepairMessage } from './repair/repair-messages';
import type { TransferMessage } from './transfer/transfer-messages';

export type Message = RequestMessage | HintMessage | RepairMessage | TransferMessage | RingMessage | GossipMessage;
