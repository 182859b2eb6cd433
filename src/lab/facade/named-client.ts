// The implementation of `lab.client(name)`.
import { buildDelete, buildGet, buildPut, type RequestBuilder } from '../api/client-requests';
import type { ClientPutOptions, GetOptions, LabClient, OperationResult } from '../api/lab-api';
import { type Warnings, warnOnUnknownOptions } from '../warnings/warnings';

export interface ClientPorts {
  readonly send: (via: string | undefined, ask: RequestBuilder) => Promise<OperationResult>;
  readonly wait: (labMs: number) => Promise<void>;
  readonly warnings: Warnings;
}

export class NamedClient implements LabClient {
  readonly name: string;
  readonly wait: ClientPorts['wait'];
  readonly #send: ClientPorts['send'];
  readonly #warnings: Warnings;

  constructor(name: string, { send: ask, wait, warnings }: ClientPorts) {
    this.name = name;
    this.wait = wait;
    this.#send = ask;
    this.#warnings = warnings;
  }

  get(key: string, options: GetOptions = {}): Promise<OperationResult> {
    warnOnUnknownOptions(this.#warnings, 'client.get', options);
    return this.#send(options.via, buildGet(key, options, this.name));
  }

  put(key: string, value: unknown, options: ClientPutOptions = {}): Promise<OperationResult> {
    warnOnUnknownOptions(this.#warnings, 'client.put', options);
    return this.#send(options.via, buildPut(key, value, options, this.name));
  }

  delete(key: string, options: ClientPutOptions = {}): Promise<OperationResult> {
    warnOnUnknownOptions(this.#warnings, 'client.delete', options);
    return this.#send(options.via, buildDelete(key, options, this.name));
  }
}
