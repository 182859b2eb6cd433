// The HTTP server for the built page: finds a free port and listens on loopback, unless it is given a host.
import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { staticFileHandler } from './static-files.mjs';

/** @typedef {(request: import('node:http').IncomingMessage, socket: import('node:stream').Duplex, head: Buffer) => void} UpgradeListener */

/**
 * @typedef {object} ServeOptions
 * @property {string | undefined} [host] an address to listen on besides loopback
 * @property {boolean} [isPortFixed] rejects with PortUnavailableError instead of trying the next port
 * @property {UpgradeListener} [onUpgrade]
 * @property {(...exchange: Parameters<import('node:http').RequestListener>) => boolean} [intercept] returns whether it
 * has handled the request
 */

const PORTS_TRIED = 50;
const FIRST_UNPRIVILEGED_PORT = 1024;

/** The addresses that `localhost` resolves to. Browsers try IPv6 first. */
const LOOPBACKS = ['127.0.0.1', '::1'];
const NO_SUCH_ADDRESS = ['EADDRNOTAVAIL', 'EAFNOSUPPORT'];

/** Ports that browsers block (https://fetch.spec.whatwg.org/#port-blocking). */
export const BROWSER_BLOCKED_PORTS = [
  1, 7, 9, 11, 13, 15, 17, 19, 20, 21, 22, 23, 25, 37, 42, 43, 53, 69, 77, 79, 87, 95, 101, 102, 103, 104, 109, 110,
  111, 113, 115, 117, 119, 123, 135, 137, 139, 143, 161, 179, 389, 427, 465, 512, 513, 514, 515, 526, 530, 531, 532,
  540, 548, 554, 556, 563, 587, 601, 636, 989, 990, 993, 995, 1719, 1720, 1723, 2049, 3659, 4045, 4190, 5060, 5061,
  6000, 6566, 6665, 6666, 6667, 6668, 6669, 6679, 6697, 10080,
];

export class PortUnavailableError extends Error {
  /**
   * @param {number} port
   * @param {string} reason such as `is in use`
   */
  constructor(port, reason) {
    super(`Port ${port} ${reason}. Free it, or choose another one with --port.`);
  }
}

/**
 * Serves `folder` on the first port from `port` upwards (0: any) that is free on all loopback addresses. Logs why each
 * port was skipped, and rejects if none is available.
 * @param {string} folder
 * @param {number} port
 * @param {(request: import('node:http').IncomingMessage, response: import('node:http').ServerResponse) => void}
 * [onPost] POST handler, used by tests
 * @param {ServeOptions} [options]
 * @returns {Promise<{ port: number, close: () => void }>}
 */
export async function serve(folder, port, onPost, { host, isPortFixed, onUpgrade, intercept } = {}) {
  const hosts = await addressesFor(host);
  const sendFile = staticFileHandler(folder);
  /** @type {import('node:http').RequestListener} */
  const onRequest = (request, response) => {
    if (intercept?.(request, response)) return;
    if (request.method === 'POST' && onPost !== undefined) onPost(request, response);
    else sendFile(request, response);
  };
  const newServer = () => (onUpgrade ? createServer(onRequest).on('upgrade', onUpgrade) : createServer(onRequest));
  for (let tries = 0; tries < PORTS_TRIED; tries++) {
    const candidate = port === 0 ? 0 : port + tries;
    if (candidate > 65535) break;
    const bound = await listenOnAllHosts(newServer, hosts, candidate);
    if (typeof bound !== 'string') {
      if (port !== 0 && tries > 0 && !BROWSER_BLOCKED_PORTS.includes(port)) console.log(movedText(port, bound.port));
      return bound;
    }
    if (port !== 0 && isPortFixed) throw new PortUnavailableError(port, bound);
    if (port !== 0) console.log(`Port ${candidate} ${bound}; trying ${candidate + 1}.`);
  }
  throw new Error(`No port from ${port} upwards is available. Choose another one with --port, such as --port 8080.`);
}

/**
 * @param {number} wanted
 * @param {number} used
 */
const movedText = (wanted, used) =>
  `A browser keeps saved work apart for each port, so the work that you saved under port ${wanted} is not visible under ${used}. To get it back, free port ${wanted} and start again. If Ringside already runs there, use that page.`;

/** @param {string | undefined} host */
async function addressesFor(host) {
  if (host === undefined) return LOOPBACKS;
  const { address } = await lookup(host).catch(() => {
    throw new Error(`The host '${host}' is unknown. Use an address of this computer, or 0.0.0.0 for all of them.`);
  });
  if (address === '::') return [address]; // includes IPv4
  return address === '0.0.0.0' ? [address, '::1'] : [...new Set([address, ...LOOPBACKS])];
}

/** Windows takes two seconds to refuse a connection. A server on loopback accepts one at once. */
const PROBE_TIMEOUT_MS = 300;

/**
 * macOS and Windows let a server bind loopback while another has the same port on all addresses. It would then take
 * over that server's local requests.
 * @param {number} port
 */
async function isAnswered(port) {
  const answers = LOOPBACKS.map(async (host) => {
    const socket = connect({ port, host });
    try {
      await once(socket, 'connect', { signal: AbortSignal.timeout(PROBE_TIMEOUT_MS) });
      return true;
    } catch {
      return false;
    } finally {
      socket.destroy();
    }
  });
  return (await Promise.all(answers)).includes(true);
}

/**
 * @param {() => import('node:http').Server} newServer
 * @param {readonly string[]} hosts
 * @param {number} wanted
 * @returns {Promise<{ port: number, close: () => void } | string>} the server, or the reason the port is unavailable
 */
async function listenOnAllHosts(newServer, hosts, wanted) {
  if (BROWSER_BLOCKED_PORTS.includes(wanted)) return 'is blocked by browsers';
  if (wanted !== 0 && (await isAnswered(wanted))) return 'is in use';

  /** @type {import('node:http').Server[]} */
  const servers = [];
  const close = () => {
    for (const server of servers) {
      server.close();
      server.closeAllConnections();
    }
  };
  let port = wanted;
  for (const host of hosts) {
    const server = newServer();
    try {
      await once(server.listen({ port, host, exclusive: true }), 'listening');
      port = /** @type {import('node:net').AddressInfo} */ (server.address()).port;
      servers.push(server);
    } catch (thrown) {
      const { code, message } = /** @type {NodeJS.ErrnoException} */ (thrown);
      if (servers.length > 0 && NO_SUCH_ADDRESS.includes(code ?? '')) continue; // a machine without IPv6
      close();
      if (code === 'EADDRINUSE') return 'is in use';
      if (code === 'EADDRNOTAVAIL') throw new Error(`${host} is not an address of this computer. Use 0.0.0.0 for all.`);
      if (code === 'EACCES' && port >= FIRST_UNPRIVILEGED_PORT) return 'is reserved by the system'; // Windows reserves port ranges
      if (code === 'EACCES')
        throw new Error(`Port ${port} needs administrator rights. Choose port 1024 or higher, such as --port 8080.`);
      throw new Error(`Port ${port} cannot be used (${message}). Choose another one, such as --port 8080.`);
    }
  }
  return { port, close };
}
