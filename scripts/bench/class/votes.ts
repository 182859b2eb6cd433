// Compares the time from a student's vote to the teacher's tally with a bare Socket.IO echo under the same load.
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { quantile } from 'd3';
import { execa } from 'execa';
import { io } from 'socket.io-client';
import { TeacherClient } from '#course/classroom/client/teacher-client.ts';
import { startClassProcess } from '#course/classroom/testing/class-process.ts';
import { watchedStudent } from '#course/classroom/testing/failover.ts';
import { lessonWith, pollWithId } from '#course/classroom/testing/states.ts';
import { randomSecret } from '#course/classroom/wire/random-secret.ts';

const ROUNDS = 15;

/** Calls `send` once per student, spreading the calls evenly over `spreadMs`. Returns their latencies in ms. */
const timeRound = (students: number, spreadMs: number, send: (index: number) => Promise<unknown>): Promise<number[]> =>
  Promise.all(
    Array.from({ length: students }, async (_, index) => {
      if (spreadMs > 0) await sleep((index * spreadMs) / students);
      const start = performance.now();
      await send(index);
      return performance.now() - start;
    }),
  );

export async function measureVotes(command: readonly string[], size: number) {
  const server = await startClassProcess(command);
  const echo = execa(process.execPath, [join(import.meta.dirname, 'echo-server.mjs')], { reject: false });
  const echoUrl = `http://127.0.0.1:${Number(String(await once(echo.stdout, 'data')))}`;
  const sockets = Array.from({ length: size }, () => io(echoUrl, { transports: ['websocket'], forceNew: true }));
  const awaited = new Map<string, () => void>();
  const teacher = await new Promise<TeacherClient>((resolve) => {
    const client: TeacherClient = new TeacherClient(
      server.url,
      { secret: randomSecret(), key: server.key },
      {
        onChange: () => client.room && resolve(client),
        onParticipant: ({ name, vote }) => awaited.get(`${name}/${vote?.poll}`)?.(),
      },
    );
  });
  const students = Array.from({ length: size }, (_, i) => watchedStudent(server.url, teacher.room?.code ?? '', `${i}`));
  await Promise.all([...students.map(({ joined }) => joined), ...sockets.map((one) => one.emitWithAck('echo', 0))]);

  let id = 0;
  let peakMb = 0;
  const compareLatencies = async (spreadMs: number) => {
    const p99s = { vote: [] as number[], echo: [] as number[] };
    for (let i = 0; i < ROUNDS; i++) {
      const poll = pollWithId(++id);
      await teacher.publish({ activity: lessonWith(poll) });
      await sleep(400);
      const votes = await timeRound(size, spreadMs, (index) => {
        const counted = new Promise<void>((resolve) => awaited.set(`${index}/${poll.id}`, resolve));
        void students[index]?.client.vote(poll.id, index % 3);
        return counted;
      });
      if (teacher.countVotes(poll).reduce((a, b) => a + b) !== size) throw new Error('The tally is wrong.');
      await sleep(400);
      const echoes = await timeRound(size, spreadMs, async (index) =>
        sockets[index]?.emitWithAck('echo', { seq: id, poll: id, choice: index % 3 }),
      );
      p99s.vote.push(quantile(votes, 0.99) ?? 0);
      p99s.echo.push(quantile(echoes, 0.99) ?? 0);
      peakMb = Math.max(peakMb, Number((await execa('ps', ['-o', 'rss=', '-p', `${server.pid}`])).stdout) / 1000);
    }
    const vote = quantile(p99s.vote, 0.5) ?? 0;
    const bare = quantile(p99s.echo, 0.5) ?? 0;
    const worst = Math.max(...p99s.vote).toFixed(1);
    return `p99 ${vote.toFixed(1)} ms (worst round ${worst}), echo ${bare.toFixed(1)} ms, ratio ${(vote / bare).toFixed(2)}`;
  };
  const results = { 'all at once': await compareLatencies(0), 'within one second': await compareLatencies(1000) };
  for (const client of [teacher, ...sockets, ...students.map((student) => student.client)]) client.close();
  echo.kill();
  await server.kill();
  return { ...results, 'peak resident memory': `${peakMb.toFixed(0)} MB` };
}
