// A round-robin TCP proxy on loopback, which stands in for a load balancer or for a network that drops connections.
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

export async function startBalancer(initialPorts: readonly number[]) {
  const sockets = new Set<Socket>();
  let turn = 0;
  const server = createServer((client) => {
    const port = balancer.ports[turn++ % balancer.ports.length];
    if (port === undefined) return void client.destroy();
    const upstream = connect(port, '127.0.0.1');
    client.pipe(upstream);
    upstream.on('data', (data) => balancer.dropsReplies || client.write(data));
    for (const socket of [client, upstream]) {
      sockets.add(socket.setNoDelay());
      socket.on('error', () => undefined); // followed by `close`
      socket.on('close', () => {
        sockets.delete(socket);
        client.end();
        upstream.end();
      });
    }
  }).listen({ port: 0, host: '127.0.0.1', backlog: 4096 });
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const balancer = {
    port,
    url: `http://127.0.0.1:${port}/`,
    /** The servers that receive new connections. */
    ports: initialPorts,
    /** While true, nothing from a server reaches a client. */
    dropsReplies: false,
    dropConnections(): void {
      for (const socket of sockets) socket.destroy();
      balancer.dropsReplies = false;
    },
    close(): void {
      server.close();
      balancer.dropConnections();
    },
  };
  return balancer;
}
