// @module-tag long
// The `class` command behind a real nginx with examples/nginx.conf, and with the usual mistakes.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import { isInstalled, requireProgram } from '#base/testing/programs.ts';
import { TeacherClient } from '../client/teacher-client';
import { CLASS_FROM_SOURCE, startClassProcess } from '../testing/class-process';
import { watchedStudent } from '../testing/failover';
import { freePort } from '../testing/redis-server';
import { lessonWith, pollWithId } from '../testing/states';
import { MAX_STUDENTS } from '../wire/limits';
import { randomSecret } from '../wire/random-secret';
import { OBSTACLES } from '../wire/rejections';

/** Debian installs nginx outside the PATH of ordinary users. */
const NGINX = isInstalled('/usr/sbin/nginx') ? '/usr/sbin/nginx' : 'nginx';
const eventually = <Value>(read: () => Value) => expect.poll(read, { timeout: 60_000, interval: 20 });

/**
 * Starts a class server behind nginx, using examples/nginx.conf plus a plain HTTP port, because the clients would
 * reject the self-signed certificate.
 */
async function startProxiedClass({ passesUrl = true, edit = (config: string) => config }) {
  const port = await freePort();
  const url = `http://127.0.0.1:${port}/ringside/`;
  const server = await startClassProcess(CLASS_FROM_SOURCE, passesUrl ? ['--url', url] : []);
  onTestFinished(server.kill);
  const folder = mkdtempSync(join(tmpdir(), 'ringside-nginx-'));
  const certificate = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost';
  await execa('openssl', `${certificate} -keyout privkey.pem -out fullchain.pem`.split(' '), { cwd: folder });
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`);
  const config = readFileSync('examples/nginx.conf', 'utf8')
    .replace('worker_processes auto', 'worker_processes 1')
    .replace('http {', `http { access_log off; ${paths.join(' ')}`)
    .replace(/listen 443 ssl(.*)/, `listen 127.0.0.1:${port}$1 listen 127.0.0.1:${await freePort()} ssl;`)
    .replace('127.0.0.1:8080', `127.0.0.1:${server.port}`)
    .replaceAll('/etc/ssl/example.edu', folder);
  writeFileSync(join(folder, 'nginx.conf'), edit(config));
  const args = ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr', '-g', 'daemon off; pid nginx.pid;'];
  const nginx = execa(NGINX, args, { reject: false, stderr: 'inherit' });
  const teacher = new TeacherClient(url, { secret: randomSecret(), key: server.key });
  onTestFinished(async () => {
    teacher.close();
    nginx.kill();
    await nginx;
    rmSync(folder, { recursive: true });
  });
  return { url, server, teacher };
}

it('nginx is installed', ({ skip }) => requireProgram(NGINX, skip));

it.runIf(isInstalled(NGINX))('a full class can join and vote through nginx', { tags: 'nightly' }, async () => {
  const { url, teacher } = await startProxiedClass({});
  await eventually(() => teacher.status).toBe('connected');
  const poll = pollWithId(1);
  await teacher.publish({ activity: lessonWith(poll) });
  const students = Array.from({ length: MAX_STUDENTS }, (_, i) =>
    watchedStudent(url, teacher.room?.code ?? '', `s${i}`),
  );
  onTestFinished(() => {
    for (const { client } of students) client.close();
  });
  await Promise.all(students.map(({ client, joined }) => joined.then(() => client.vote(poll.id, 1))));
  await eventually(() => teacher.countVotes(poll)).toEqual([0, MAX_STUDENTS, 0]);
  expect(students.filter(({ client }) => client.status !== 'connected')).toEqual([]);
});

it.runIf(isInstalled(NGINX)).each([
  ['no-upgrade', { edit: (config: string) => config.replace(/proxy_set_header Upgrade.*/, '') }],
  ['wrong-origin', { passesUrl: false }],
] as const)('the proxy misconfiguration %s is reported to the client and in the log', async (obstacle, mistake) => {
  const { server, teacher } = await startProxiedClass(mistake);
  await eventually(() => teacher.problem).toBe(OBSTACLES[obstacle]);
  await eventually(() => server.output).toContain(OBSTACLES[obstacle]);
});

it('the class server fails to start if --url is given and the port is in use', async () => {
  const first = await startClassProcess(CLASS_FROM_SOURCE);
  onTestFinished(first.kill);
  await expect(startClassProcess(CLASS_FROM_SOURCE, ['--url', 'https://class.test/'], {}, first.port)).rejects.toThrow(
    `Port ${first.port} is in use`,
  );
});
