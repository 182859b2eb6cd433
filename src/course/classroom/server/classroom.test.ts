// The classroom server with real Socket.IO clients: one server in memory, and two that share a real Redis.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createClient } from '@redis/client';
import { io } from 'socket.io-client';
import { afterEach, describe, expect, it } from 'vitest';
import { requireProgram } from '#base/testing/programs.ts';
import { RequestQueue } from '../client/request-queue';
import { type Credentials, StudentClient } from '../client/student-client';
import { TeacherClient, type TeacherListeners } from '../client/teacher-client';
import { startBalancer } from '../testing/balancer';
import { freePort, hasRedis, startRedis } from '../testing/redis-server';
import { lessonWith, OPEN_CART, pollWithId } from '../testing/states';
import { GUESS_RATE, MAX_MESSAGE_BYTES, MAX_STUDENTS, STUDENT_RATE } from '../wire/limits';
import { randomSecret } from '../wire/random-secret';
import { REJECTIONS } from '../wire/rejections';
import { memoryBackend, redisBackend } from './backend';
import { type ClassroomOptions, openClassroom } from './classroom';

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

const eventually = <Value>(read: () => Value) => expect.poll(read, { timeout: 120_000, interval: 10 });
const POLL = pollWithId(7);

async function startServers(usesRedis: boolean, options: Partial<ClassroomOptions> = {}) {
  const redis = usesRedis ? await startRedis() : undefined;
  cleanups.push(() => redis?.stop());
  const redisLink = await startBalancer(redis === undefined ? [] : [Number(new URL(redis.url).port)]);
  cleanups.push(redisLink.close);

  const ports: number[] = [];
  const logged: string[] = [];
  const log = (message: string) => void logged.push(message);
  const addServer = async () => {
    const backend =
      redis === undefined ? memoryBackend() : await redisBackend(`redis://127.0.0.1:${redisLink.port}`, log);
    const classroom = await openClassroom({ backend, publicUrl: () => undefined, log, ...options });
    const server = createServer().on('upgrade', classroom.onUpgrade).listen(0, '127.0.0.1');
    await once(server, 'listening');
    cleanups.push(() => server.close(), classroom.close);
    ports.push((server.address() as AddressInfo).port);
    return { key: classroom.key, url: `http://127.0.0.1:${ports.at(-1)}/` };
  };

  const first = await addServer();
  const { key } = first; // the first server's teacher key must work on both servers
  if (usesRedis) await addServer();
  const network = await startBalancer(ports);
  cleanups.push(network.close);

  const settled = <Client extends TeacherClient | StudentClient>(create: (onChange: () => void) => Client) =>
    new Promise<Client>((resolve) => {
      const client = create(() => client.status === 'connecting' || resolve(client));
      cleanups.push(client.close);
    });
  const teach = (credentials = { secret: randomSecret(), key }, listeners?: TeacherListeners, url = network.url) =>
    settled((onChange) => new TeacherClient(url, credentials, { ...listeners, onChange }));
  const connect = (credentials: Credentials, url = network.url) =>
    settled((onChange) => new StudentClient(url, credentials, onChange));
  const join = (teacher: TeacherClient, name: string, url?: string) =>
    connect({ code: teacher.room?.code ?? '', name }, url);

  /** Opens a bare Socket.IO connection, so that a test can send arbitrary events. */
  const rawSocket = async (auth: object, headers: Record<string, string> = { origin: network.url.slice(0, -1) }) => {
    const socket = io(network.url, {
      transports: ['websocket'],
      forceNew: true,
      reconnection: false,
      auth,
      extraHeaders: headers,
    });
    cleanups.push(() => socket.close());
    const error = await new Promise<(Error & { data?: string }) | undefined>((resolve) => {
      socket.on('connect', () => resolve(undefined)).on('connect_error', resolve);
    });
    return { socket, rejection: error && (error.data ?? error.message) };
  };

  const separateNetwork = async () => {
    const own = await startBalancer(ports);
    cleanups.push(own.close);
    return own;
  };

  return { key, teach, connect, join, rawSocket, separateNetwork, redis, redisLink, logged, first, addServer };
}

const isRedisInstalled = hasRedis();

it('redis-server is installed', { tags: 'long' }, ({ skip }) => requireProgram('redis-server', skip));

it('connecting to an unused Redis port fails with a clear error', async () => {
  await expect(redisBackend(`redis://127.0.0.1:${await freePort()}`, () => undefined)).rejects.toThrow(
    /Could not connect to Redis: .*ECONNREFUSED/,
  );
});

it.runIf(isRedisInstalled)(
  'a vote cast during a Redis outage is delivered afterwards',
  { tags: ['long'] },
  async () => {
    const { teach, join, redisLink } = await startServers(true);
    const teacher = await teach();
    const ann = await join(teacher, 'Ann');
    await teacher.publish({ activity: lessonWith(POLL) });
    const { ports } = redisLink;
    redisLink.ports = [];
    redisLink.dropConnections();
    const voted = ann.vote(POLL.id, 1);
    await eventually(() => ann.status).toBe('connecting');
    redisLink.ports = ports;
    await voted;
    await eventually(() => teacher.countVotes(POLL)).toEqual([0, 1, 0]);
    await teacher.publish({ isFrozen: true });
    await eventually(() => ann.view?.state.isFrozen).toBe(true);
  },
);

async function commandRedis(url: string | undefined, command: string): Promise<unknown> {
  const client = await createClient({ url: url ?? '' }).connect();
  return client.sendCommand(command.split(' ')).finally(() => client.destroy());
}

it('a public address does not admit a page under another name of this server', async () => {
  const { key, rawSocket } = await startServers(false, { publicUrl: () => 'http://localhost:4173/' });
  const rejectionAt = async (host: string) =>
    (await rawSocket({ role: 'teacher', secret: randomSecret(), key }, { origin: `http://${host}`, host })).rejection;

  expect(await rejectionAt('localhost:4173')).toBeUndefined();
  expect(await rejectionAt('other.invalid:4173')).toBe('websocket error');
});

describe.runIf(isRedisInstalled)('Redis', { tags: ['long'] }, () => {
  it('keeps the messages of a class for a minute, whether the servers go on or stop', async () => {
    const { teach, join, redis } = await startServers(true);
    const stream = 'ringside:class:events';
    const command = (words: string) => commandRedis(redis?.url, words);
    const messages = async () => JSON.stringify(await command(`XRANGE ${stream} - +`));

    // Only a new stream accepts an entry with a time in the past.
    const replace = "redis.call('DEL',KEYS[1])redis.call('XADD',KEYS[1],ARGV[1],'data','Earlier')";
    await command(`EVAL ${replace} 1 ${stream} ${Date.now() - 61_000}-0`);
    const teacher = await teach();
    await join(teacher, 'Ann');
    await teacher.end();

    await expect.poll(messages, { timeout: 20_000 }).not.toContain('Earlier');
    expect(await messages()).toContain('Ann');
    expect(await command(`PTTL ${stream}`)).toSatisfy((ms: number) => ms > 0 && ms <= 60_000);
  });

  it('is reported to all clients as unavailable when it stops responding', async () => {
    const { teach, join, redis, logged } = await startServers(true);
    const teacher = await teach();
    const ann = await join(teacher, 'Ann');
    redis?.signal('SIGSTOP');
    await eventually(() => [teacher.problem, ann.problem]).toEqual([REJECTIONS.unavailable, REJECTIONS.unavailable]);
    expect(logged.join()).toContain('it does not respond');
    const frozen = teacher.publish({ isFrozen: true });
    redis?.signal('SIGCONT');
    await frozen;
    await eventually(() => [ann.status, ann.view?.state.isFrozen]).toEqual(['connected', true]);
  });

  it('works with only the ACL rules that the “access denied” error lists', async () => {
    const { redis, teach, join } = await startServers(true);
    await commandRedis(redis?.url, 'ACL SETUSER class on >secret ~* +@all resetchannels');
    const url = redis?.url.replace('//', '//class:secret@') ?? '';
    const error = await redisBackend(url, () => undefined).then(String, String);
    const [, rules] = /Redis denied access: .* rules: (.*)/.exec(error) ?? [];
    expect(rules, error).toBeDefined();
    await commandRedis(redis?.url, `ACL SETUSER default reset on nopass ${rules}`);
    (await redisBackend(redis?.url ?? '', () => undefined)).close();
    const teacher = await teach();
    await join(teacher, 'Ann');
    await eventually(() => teacher.students).toHaveLength(1);
  });

  it('can lose its data without invalidating a running server’s teacher link', async () => {
    const { redis, teach, first, addServer } = await startServers(true);
    await commandRedis(redis?.url, 'FLUSHALL');
    const restarted = await addServer();
    const statusOf = async (key: string, url: string) => (await teach({ secret: randomSecret(), key }, {}, url)).status;
    expect(await statusOf(restarted.key, first.url)).toBe('connected');
    await eventually(() => statusOf(first.key, restarted.url)).toBe('connected');
    expect(await statusOf(randomSecret(), restarted.url)).toEqual({ closed: 'bad-key' });
  });
});

it('the teacher can freeze student input while 300 earlier responses are still unacknowledged', {
  tags: 'long',
}, async () => {
  const { key, teach, join, separateNetwork } = await startServers(false);
  const wifi = await separateNetwork();
  const teacher = await teach({ secret: randomSecret(), key }, {}, wifi.url);
  const ann = await join(teacher, 'Ann');
  wifi.dropsReplies = true;
  for (let student = 1; student <= 300; student++)
    teacher.respond({ student, seq: 1, outcome: 'ok', message: '' }).catch(() => undefined);
  teacher.publish({ isFrozen: true }).catch(() => undefined);
  await eventually(() => ann.view?.state.isFrozen).toBe(true);
});

describe.each([
  ['one server', false],
  ...(isRedisInstalled ? [['two servers with Redis', true] as const] : []),
] as const)('a classroom on %s', (_, usesRedis) => {
  const start = (options?: Partial<ClassroomOptions>) => startServers(usesRedis, options);
  const long = { tags: ['long'] };

  it('counts each student’s latest vote, and no vote after the results are revealed', { tags: 'long' }, async () => {
    const { teach, join } = await start();
    const teacher = await teach();
    const ann = await join(teacher, 'Ann');
    const bo = await join(teacher, 'Bo');
    await teacher.publish({ activity: lessonWith(POLL) });
    await eventually(() => ann.view?.state.activity).toEqual(lessonWith(POLL));
    await Promise.all([ann.vote(POLL.id, 0), ann.vote(POLL.id, 1), bo.vote(POLL.id, 1)]);
    await eventually(() => teacher.countVotes(POLL)).toEqual([0, 2, 0]);
    await expect(bo.vote(POLL.id, 3)).rejects.toMatchObject({ reason: 'malformed' });
    await expect(bo.vote(POLL.id + 1, 0)).rejects.toMatchObject({ reason: 'poll-closed' });
    await teacher.publish({ activity: lessonWith({ ...POLL, counts: teacher.countVotes(POLL) }) });
    await expect(bo.vote(POLL.id, 0)).rejects.toMatchObject({ reason: 'poll-closed' });
    expect(bo.view?.vote?.choice).toBe(1);
  });

  it('keeps the votes of a poll while others are held, also for a teacher who reloads', long, async () => {
    const { key, teach, join } = await start();
    const credentials = { secret: randomSecret(), key };
    const teacher = await teach(credentials);
    const ann = await join(teacher, 'Ann');
    const second = pollWithId(3);
    const voteIn = async (poll: typeof POLL, choice: number) => {
      await teacher.publish({ activity: lessonWith(poll) });
      await ann.vote(poll.id, choice);
    };
    const tallies = (client: TeacherClient) => [POLL, second].map((poll) => client.countVotes(poll).join(' '));

    await voteIn(POLL, 2);
    await voteIn(second, 0);
    await eventually(() => teacher.countVotes(second)).toEqual([1, 0, 0]);
    expect(tallies(teacher)).toEqual(['0 0 1', '1 0 0']);

    await voteIn(POLL, 1);
    await teacher.publish({ activity: lessonWith({ ...POLL, counts: [0, 1, 0], correct: 1 }) });
    await teacher.publish({ activity: OPEN_CART });
    const reloaded = await teach(credentials);
    expect(tallies(reloaded)).toEqual(['0 1 0', '1 0 0']);
    expect(reloaded.state?.closedPolls).toEqual([{ id: POLL.id, correct: 1 }]);
  });

  it('sends a student’s vote to all of their tabs, and to no other student', long, async () => {
    const { teach, join, connect } = await start();
    const teacher = await teach();
    await teacher.publish({ activity: lessonWith(POLL) });
    const bo = await join(teacher, 'Bo');
    const first = await join(teacher, 'Ann');
    await first.vote(POLL.id, 2);
    const second = await connect({ token: first.view?.token ?? '' });

    await second.vote(POLL.id, 1);
    await expect.poll(() => first.view?.vote?.choice, { timeout: 20_000 }).toBe(1);
    await first.vote(POLL.id, 0);
    await eventually(() => [second.view?.vote?.choice, teacher.countVotes(POLL)]).toEqual([0, [1, 0, 0]]);
    expect(bo.view?.vote).toBeUndefined();
  });

  it('executes a student’s request only once, even if it is resent after the teacher freezes input', long, async () => {
    const { key, teach, join, separateNetwork } = await start();
    const executed: unknown[] = [];
    const queue = new RequestQueue({
      claim: () => true,
      execute: async ({ name }, request) => ({ outcome: 'ok', message: `${executed.push([name, request])}` }),
      respond: (response) => void teacher.respond(response),
    });
    const teacher = await teach(
      { secret: randomSecret(), key },
      { onParticipant: (one) => queue.enqueueStudentRequest(one) },
    );
    await teacher.publish({ activity: OPEN_CART });
    const wifi = await separateNetwork();
    const ann = await join(teacher, 'Ann', wifi.url);
    wifi.dropsReplies = true;
    const acknowledged = ann.request({ op: 'add', item: 'pen' });
    await eventually(() => executed.length).toBe(1);
    await teacher.publish({ isFrozen: true });
    wifi.dropConnections();
    await acknowledged;
    await eventually(() => ann.view?.response).toMatchObject({ seq: 1, message: '1' });
    await expect(ann.request({ op: 'read' })).rejects.toMatchObject({ reason: 'frozen' });
    expect(executed).toEqual([['Ann', { seq: 1, op: 'add', item: 'pen' }]]);
  });

  it('restores votes and unanswered requests after the teacher or a student reloads', { tags: 'long' }, async () => {
    const { key, teach, join, connect } = await start();
    const credentials = { secret: randomSecret(), key };
    const teacher = await teach(credentials);
    const ann = await join(teacher, 'Ann');
    const bo = await join(teacher, 'Bo');
    await teacher.publish({ activity: lessonWith(POLL) });
    await ann.vote(POLL.id, 2);
    await teacher.publish({ activity: OPEN_CART });
    await Promise.all([ann.request({ op: 'read' }), bo.request({ op: 'read' })]);
    await expect(ann.request({ op: 'add', item: 'pen' })).rejects.toMatchObject({ reason: 'busy' });
    await teacher.respond({ student: 2, seq: 1, outcome: 'ok', message: '' });

    const reloaded = await teach(credentials);
    await eventually(() => teacher.status).toEqual({ closed: 'replaced' });
    expect([reloaded.room, reloaded.state]).toEqual([teacher.room, teacher.state]);
    expect(reloaded.countVotes(POLL)).toEqual([0, 0, 1]);
    expect(reloaded.students.map(({ request }) => request)).toEqual([{ seq: 1, op: 'read' }, undefined]);
    const { view } = await connect({ token: ann.view?.token ?? '' });
    expect(view).toMatchObject({ name: 'Ann', number: 1, vote: { choice: 2 }, request: { seq: 1 } });
  });

  it('does not let a student act as the teacher or see another room', { tags: 'long' }, async () => {
    const { teach, join, rawSocket } = await start();
    const teacher = await teach();
    const other = await teach();
    const token = (await join(teacher, 'Ann')).view?.token ?? '';
    const { socket } = await rawSocket({ role: 'student', token });
    const received: unknown[] = [];
    socket.onAny((...event) => received.push(event));
    const state = { ...teacher.state, version: 9, isFrozen: true };
    const response = { student: 1, seq: 1, outcome: 'ok', message: '' };
    const attempts = { publish: state, respond: response, remove: { student: 1 }, end: {}, constructor: {} };
    for (const [event, input] of Object.entries(attempts))
      expect(await socket.emitWithAck(event, input), event).toEqual({ rejected: 'forbidden' });
    expect(await socket.emitWithAck('sync', { room: other.room?.invitation })).toEqual({ rejected: 'malformed' });

    const room = token.slice(0, 32);
    const personal = token.slice(32);
    for (const [auth, expected] of [
      [{ role: 'teacher', secret: room }, 'ended'],
      [{ role: 'teacher', secret: personal, key: room }, 'bad-key'],
      [{ role: 'teacher', token }, 'malformed'],
      [{ role: 'student', token: other.room?.invitation + personal }, 'ended'],
      [{}, 'malformed'],
    ] as const)
      expect((await rawSocket(auth)).rejection, JSON.stringify(auth)).toBe(expected);

    await other.publish({ activity: lessonWith(POLL) });
    await (await join(other, 'Bo')).vote(POLL.id, 0);
    await join(teacher, 'Cy');
    await teacher.publish({ isLocked: true });
    await eventually(() => received).toEqual([['state', teacher.state]]);
    expect(JSON.stringify(await socket.emitWithAck('sync', {}))).not.toMatch(/Bo|Cy/);
  });

  it('rejects other origins, oversized messages and floods', { tags: 'long' }, async () => {
    const { teach, join, rawSocket } = await start();
    const teacher = await teach();
    const auth = { role: 'student', token: (await join(teacher, 'Ann')).view?.token };
    const rebound = { origin: 'http://rebound.example', host: 'rebound.example' };
    for (const headers of [{}, { origin: 'null' }, { origin: 'http://other.example' }, rebound])
      expect((await rawSocket(auth, headers)).rejection, JSON.stringify(headers)).toBe('websocket error');

    const { socket } = await rawSocket(auth);
    const replies = await Promise.all(
      Array.from({ length: 3 * STUDENT_RATE.points }, () => socket.emitWithAck('x', {})),
    );
    expect(replies).toContainEqual({ rejected: 'too-fast' });
    expect((await join(teacher, 'Bo')).status).toBe('connected'); // the limit is per student, not per address
    socket.emit('vote', 'x'.repeat(MAX_MESSAGE_BYTES));
    await eventually(() => socket.connected).toBe(false);
  });

  it('rate-limits guesses at the class code, but still admits returning students and QR code users', long, async () => {
    const { teach, join, connect, rawSocket } = await start();
    const teacher = await teach();
    const ann = await join(teacher, 'Ann');
    const guess = async () =>
      (await rawSocket({ role: 'newcomer', code: '000000', name: 'x', nonce: randomSecret() })).rejection;
    const rejections = await Promise.all(Array.from({ length: GUESS_RATE.points + 1 }, guess));
    expect(rejections.filter((reason) => reason === 'wrong-code')).toHaveLength(GUESS_RATE.points);
    expect((await join(teacher, 'Bo')).status).toEqual({ closed: 'too-many-guesses' });
    expect((await connect({ code: teacher.room?.invitation ?? '', name: 'Bo' })).status).toBe('connected');
    expect((await connect({ token: ann.view?.token ?? '' })).status).toBe('connected');
  });

  it('ignores case and spaces in class codes, sanitises names, and does not duplicate a retried join', {
    tags: 'long',
  }, async () => {
    const { teach, join, connect, rawSocket } = await start();
    const teacher = await teach();
    const code = ` ${teacher.room?.code.toLowerCase().replace(/^.../, '$& ')} `;
    expect((await connect({ code, name: ' Ann\u202e\t Lee ' })).view?.name).toBe('Ann Lee');
    expect((await join(teacher, 'ann lee')).status).toEqual({ closed: 'name-taken' });
    for (const name of ['\u200b', 'x'.repeat(25)])
      expect((await join(teacher, name)).status).toEqual({ closed: 'bad-name' });
    const auth = { role: 'newcomer', code, name: 'Bo', nonce: randomSecret() };
    const snapshot = async () => (await rawSocket(auth)).socket.emitWithAck('sync', {});
    expect(await snapshot()).toEqual(await snapshot());
    await eventually(() => teacher.students.map(({ name }) => name)).toEqual(['Ann Lee', 'Bo']);
  });

  it('lets the teacher remove a student permanently, close the class to new students and end it', {
    tags: 'long',
  }, async () => {
    const { teach, join, connect } = await start();
    const teacher = await teach();
    const ann = await join(teacher, 'Ann');
    const bo = await join(teacher, 'Bo');
    await teacher.publish({ activity: lessonWith(POLL), isLocked: true });
    await Promise.all([ann.vote(POLL.id, 0), bo.vote(POLL.id, 1)]);
    await teacher.removeStudent(1);
    await eventually(() => [ann.status, teacher.countVotes(POLL)]).toEqual([{ closed: 'removed' }, [0, 1, 0]]);
    expect((await connect({ token: ann.view?.token ?? '' })).status).toEqual({ closed: 'removed' });
    expect((await join(teacher, 'Ann 2')).status).toEqual({ closed: 'locked' });
    await teacher.end();
    await eventually(() => bo.status).toEqual({ closed: 'ended' });
    expect((await join(teacher, 'Cy')).status).toEqual({ closed: 'wrong-code' });
  });

  it('limits the number of rooms', { tags: 'long' }, async () => {
    const { teach } = await start({ maxRooms: 1 });
    const first = await teach();
    expect((await teach()).status).toEqual({ closed: 'too-many-rooms' });
    await first.end();
    expect((await teach()).status).toBe('connected');
  });

  it('expires a room, which then no longer counts towards the room limit', long, async () => {
    const { teach } = await start({ maxRooms: 1, lifetimeMs: 1000 });
    const teacher = await teach();
    await eventually(() => teacher.status).toEqual({ closed: 'ended' });
    await eventually(async () => (await teach()).status).toBe('connected');
  });

  it('admits a full class from one IP address, and frees one seat for each removed student', {
    tags: 'nightly',
  }, async () => {
    const { teach, join } = await start();
    const teacher = await teach();
    const students = await Promise.all(Array.from({ length: MAX_STUDENTS }, (_, i) => join(teacher, `s${i}`)));
    expect(new Set(students.map(({ view }) => view?.number)).size).toBe(MAX_STUDENTS);
    expect((await join(teacher, 'late')).status).toEqual({ closed: 'room-full' });
    await Promise.all([teacher.removeStudent(1), teacher.removeStudent(1)]);
    const late = await Promise.all(['late 1', 'late 2'].map((name) => join(teacher, name)));
    expect(late.filter(({ status }) => status === 'connected')).toHaveLength(1);
    await teacher.removeStudent(2);
    const { view } = await join(teacher, 'late');
    await teacher.respond({ student: view?.number ?? 0, seq: 1, outcome: 'ok', message: '' });
    await eventually(() => teacher.students.length).toBe(MAX_STUDENTS);
  });
});
