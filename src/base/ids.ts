// Branded types, so that the compiler rejects, for example, a key passed as a node ID.

export type Brand<T, Name extends string> = T & { readonly __brand: Name };

/** A node's name, for example `n1`. */
export type NodeId = Brand<string, 'NodeId'>;

/** The ID of a client request, numbered in command log order: `r1`, `r2`, … */
export type RequestId = Brand<string, 'RequestId'>;

/** Identifies one message transmission: `n1>n3#12`. A duplicate created by the network is `n1>n3#12'`. */
export type MessageId = Brand<string, 'MessageId'>;

/** Lab time: a whole number of microseconds since the cluster was created. */
export type LabTime = Brand<number, 'LabTime'>;

export const nodeId = (text: string): NodeId => text as NodeId;
export const requestId = (text: string): RequestId => text as RequestId;
export const messageId = (text: string): MessageId => text as MessageId;
export const labTime = (us: number): LabTime => us as LabTime;

export const usFromMs = (ms: number): number => Math.round(ms * 1000);

export const addTime = (time: LabTime, us: number): LabTime => (time + us) as LabTime;
