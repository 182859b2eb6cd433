// The classroom server: relays polls and cart requests between a teacher's page and the students' phones over
// Socket.IO. It runs no cluster.
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { Server } from 'socket.io';
import { isAllowedOrigin } from '#simulator/cli/origin.ts';
import { MAX_CONNECTIONS, MAX_MESSAGE_BYTES, MAX_ROOMS, ROOM_LIFETIME_MS } from '../wire/limits';
import { randomSecret } from '../wire/random-secret';
import { OBSTACLES, type Obstacle } from '../wire/rejections';
import { authenticate } from './admission';
import type { ClassServer } from './audiences';
import type { Backend } from './backend';
import { Sessions } from './sessions';

export interface ClassroomOptions {
  readonly backend: Backend;
  /** Returns the page's URL for other devices, or undefined if only this computer can connect. */
  readonly publicUrl: () => string | undefined;
  readonly log: (message: string) => void;
  readonly maxRooms?: number;
  readonly lifetimeMs?: number;
}

export interface Classroom {
  /** The secret of the teacher link. Servers that share a backend have the same key. */
  readonly key: string;
  readonly onUpgrade: (request: IncomingMessage, socket: Duplex, head: Buffer) => void;
  /** Responds to a plain HTTP request for the WebSocket's path. Returns false for any other request. */
  readonly onRequest: (request: IncomingMessage, response: ServerResponse) => boolean;
  close(): Promise<void>;
}

const MAX_LOGGED_OBSTACLES = 20;
const AUTHENTICATION_TIMEOUT_MS = 20_000;
/** A phone notices a silently lost connection after this time plus Socket.IO's ping timeout of 20 s. */
const PING_INTERVAL_MS = 10_000;

export async function openClassroom(options: ClassroomOptions): Promise<Classroom> {
  const { backend, publicUrl, log, maxRooms = MAX_ROOMS, lifetimeMs = ROOM_LIFETIME_MS } = options;
  const key = await backend.store.adoptKey(randomSecret());

  const logged = new Set<string>();
  const logOnce = (message: string): void => {
    if (!logged.has(message) && logged.size < MAX_LOGGED_OBSTACLES && logged.add(message)) log(message);
  };

  const webSocketRejectionReason = (origin: string | undefined, host: string | undefined): Obstacle | undefined => {
    if (!isAllowedOrigin({ origin, host }, publicUrl())) return 'wrong-origin';
    return io.engine.clientsCount < MAX_CONNECTIONS ? undefined : 'too-many-connections';
  };

  let isUpgradeStripped = false;
  // This server never listens. The HTTP servers (one per address) pass their upgrade requests to it.
  const upgrades = createServer();
  // Connection state recovery stays off, so every reconnection is authenticated and then reads a snapshot.
  const io: ClassServer = new Server(upgrades, {
    serveClient: false,
    transports: ['websocket'], // long polling would need sticky sessions
    maxHttpBufferSize: MAX_MESSAGE_BYTES,
    pingInterval: PING_INTERVAL_MS,
    connectTimeout: AUTHENTICATION_TIMEOUT_MS,
    ...(backend.adapter && { adapter: backend.adapter }),
    allowRequest: ({ headers: { origin = '', host } }, decide) => {
      const obstacle = webSocketRejectionReason(origin, host);
      const page = URL.canParse(origin) ? new URL(origin).origin : 'an unknown address';
      if (obstacle !== undefined) logOnce(`Rejected a connection from a page at ${page}. ${OBSTACLES[obstacle]}`);
      isUpgradeStripped = false;
      decide(null, obstacle === undefined);
    },
  });

  // Drop all connections during an outage, so that clients show that they are waiting and reconnect.
  backend.onOutage?.(() => {
    for (const socket of io.sockets.sockets.values()) socket.conn.close();
  });

  const sessions = new Sessions(io, options);
  io.use((socket, next) => {
    authenticate(socket.handshake.auth, socket.handshake.address, { backend, key, maxRooms, lifetimeMs })
      .then((identity) => sessions.completeAdmission(socket, identity))
      .then(
        () => next(),
        (thrown: unknown) => next(Object.assign(new Error('rejected'), { data: sessions.rejectionFor(thrown) })),
      );
  });
  io.on('connection', (socket) => sessions.serve(socket));

  return {
    key,
    onUpgrade: (...upgrade) => void upgrades.emit('upgrade', ...upgrade),
    onRequest({ url = '', headers }, response) {
      if (!url.startsWith('/socket.io/')) return false;

      const query = new URLSearchParams(url.slice(url.indexOf('?')));
      const isHandshake = query.get('transport') === 'websocket';
      isUpgradeStripped ||= isHandshake;
      if (isHandshake) logOnce(`A connection failed. ${OBSTACLES['no-upgrade']} See examples/nginx.conf.`);
      // A client whose WebSocket has failed sends this HTTP request to learn the cause.
      const obstacle = isUpgradeStripped
        ? 'no-upgrade'
        : webSocketRejectionReason(query.get('origin') ?? '', headers.host);
      response.writeHead(isHandshake ? 400 : 200, { 'Content-Type': 'text/plain', 'Cache-Control': 'no-store' });
      response.end(obstacle);
      return true;
    },
    async close() {
      await io.close();
      backend.close();
    },
  };
}
