// Kills one of two classroom servers that share Redis while students vote and send requests, then counts what was lost
// or doubled. Half of the rooms hold a poll, and the others have the cart open.
import { setTimeout as sleep } from 'node:timers/promises';
import { RequestQueue } from '../client/request-queue';
import { StudentClient } from '../client/student-client';
import { TeacherClient } from '../client/teacher-client';
import { randomSecret } from '../wire/random-secret';
import { startBalancer } from './balancer';
import { startClassProcess } from './class-process';
import { startRedis } from './redis-server';
import { lessonWith, OPEN_CART, pollWithId } from './states';

const POLL = pollWithId(1);
const REQUESTS_PER_STUDENT = 3;
/** Anything that has not arrived by this deadline counts as lost. */
const PATIENCE_MS = 180_000;
const HEALTH_CHECK_MS = 3000;

async function waitUntil(isDone: () => boolean): Promise<void> {
  const deadline = Date.now() + PATIENCE_MS;
  while (!isDone() && Date.now() < deadline) await sleep(50);
}

/**
 * Creates a student client. `when(condition)` waits on client changes: thousands of polling loops would be too slow.
 */
export function watchedStudent(url: string, code: string, name: string) {
  let check = (): void => undefined;
  const client = new StudentClient(url, { code, name }, () => check());
  const when = (isDone: () => boolean) =>
    new Promise<void>((resolve) => {
      check = () => void (isDone() && resolve());
      check();
    });
  return { client, when, joined: when(() => client.view !== undefined) };
}

async function openRoom(url: string, key: string, size: number, isPoll: boolean) {
  const executions = new Map<string, number>();
  const queue = new RequestQueue({
    claim: () => true,
    execute: async ({ number }, { seq }) => {
      executions.set(`${number}/${seq}`, (executions.get(`${number}/${seq}`) ?? 0) + 1);
      return { outcome: 'ok', message: '' };
    },
    respond: (response) => void teacher.respond(response).catch(() => undefined),
  });
  const teacher = new TeacherClient(
    url,
    { secret: randomSecret(), key },
    { onParticipant: (one) => queue.enqueueStudentRequest(one) },
  );
  await waitUntil(() => teacher.room !== undefined);
  await teacher.publish({ activity: isPoll ? lessonWith(POLL) : OPEN_CART });
  const students = Array.from({ length: size }, (_, i) => watchedStudent(url, teacher.room?.code ?? '', `s${i}`));
  await Promise.all(students.map(({ joined }) => joined));
  return { teacher, students, executions, isPoll };
}

export async function runFailover(command: readonly string[], roomCount: number, roomSize: number) {
  const redis = await startRedis();
  const servers = await Promise.all([0, 1].map(() => startClassProcess(command, ['--redis', redis.url])));
  const network = await startBalancer(servers.map(({ port }) => port));
  const rooms: Awaited<ReturnType<typeof openRoom>>[] = [];

  try {
    const [victim] = servers;
    if (victim === undefined) throw new Error('No server started.');
    // The balancer is round-robin, so an odd number of connections per room spreads the teachers over both servers.
    for (let i = 0; i < roomCount; i++) rooms.push(await openRoom(network.url, victim.key, roomSize, i % 4 < 2));

    const planned = rooms.reduce((sum, { isPoll }) => sum + roomSize * (isPoll ? 1 : REQUESTS_PER_STUDENT), 0);
    let sent = 0;
    let acknowledged = 0;
    let answered = 0;
    let inFlightAtKill = 0;
    const send = async (call: Promise<void>): Promise<void> => {
      sent += 1;
      await call;
      acknowledged += 1;
      if (acknowledged !== Math.floor(planned / 4)) return;
      inFlightAtKill = sent - acknowledged;
      void victim.kill();
      // Like a health check, stop routing to the dead server. A client's failed attempt opens two connections (the
      // second diagnoses the failure), so round-robin alone could send every attempt of the last client there.
      setTimeout(() => Object.assign(network, { ports: network.ports.slice(1) }), HEALTH_CHECK_MS).unref();
    };

    for (let seat = 0; seat < roomSize; seat++) {
      for (const { students, isPoll } of rooms) {
        const { client, when } = students[seat] ?? {};
        const work = async (): Promise<void> => {
          if (client === undefined || when === undefined) return;
          if (isPoll) return send(client.vote(POLL.id, (client.view?.number ?? 0) % POLL.answers.length));
          for (let seq = 1; seq <= REQUESTS_PER_STUDENT; seq++) {
            await send(client.request({ op: 'add', item: `${seq}` }));
            await when(() => client.view?.response?.seq === seq);
            answered += 1;
          }
        };
        void work();
      }
      if (seat % 10 === 9) await sleep(0);
    }

    const polls = rooms.filter(({ isPoll }) => isPoll);
    const carts = rooms.filter(({ isPoll }) => !isPoll);
    const requests = carts.length * roomSize * REQUESTS_PER_STUDENT;
    const countMiscounts = (): number[] =>
      polls.flatMap(({ teacher, students }) =>
        teacher
          .countVotes(POLL)
          .map((count, choice) => count - students.filter(({ client }) => client.view?.vote?.choice === choice).length),
      );
    await waitUntil(
      () => acknowledged === planned && answered === requests && countMiscounts().every((count) => count === 0),
    );

    const executions = carts.flatMap((room) => [...room.executions.values()]);
    return {
      inFlightAtKill,
      votes: polls.length * roomSize,
      requests,
      unacknowledged: planned - acknowledged,
      unanswered: requests - answered,
      lost: requests - executions.length - countMiscounts().reduce((sum, count) => sum + Math.min(0, count), 0),
      doubled: executions.filter((count) => count > 1).length + countMiscounts().filter((count) => count > 0).length,
    };
  } finally {
    for (const { teacher, students } of rooms)
      for (const each of [teacher, ...students.map(({ client }) => client)]) each.close();
    network.close();
    await Promise.all([...servers.map((server) => server.kill()), redis.stop()]);
  }
}
