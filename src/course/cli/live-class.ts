// The `class` subcommand: serves the page and the classroom server, and prints the teacher link.

import { isIPv6 } from 'node:net';
import { networkInterfaces } from 'node:os';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { pageFolder } from '#simulator/cli/installed-page.ts';
import { isLoopback } from '#simulator/cli/origin.ts';
import { openInBrowser } from '#simulator/cli/page.mjs';
import { serve } from '#simulator/cli/serve.mjs';
import type { OptionsOf } from '#simulator/cli/shared-options.ts';
import { memoryBackend, redisBackend } from '../classroom/server/backend';
import { openClassroom } from '../classroom/server/classroom';
import type { classCommand } from './command-options';

/** The network adapters of WSL, virtual machines, containers and VPNs, which students can rarely reach. */
const VIRTUAL_ADAPTER = /^(veth|vmnet|vbox|virbr|docker|br-|bridge|u?tun|tap|wg|ppp|zt)|virtual|vmware|vpn|tailscale/i;

/** `as` is the command as the user typed it. */
export async function run(values: OptionsOf<typeof classCommand>, as: string): Promise<void> {
  if (values.host?.trim() === '') throw new LabError('usage', '--host needs an address, such as 0.0.0.0.');
  const url = values.url === undefined ? undefined : parsePublicUrl(values.url);

  const log = console.error;
  const backend = values.redis === undefined ? memoryBackend() : await redisBackend(values.redis, log);
  let publicUrl: string | undefined;
  const classroom = await openClassroom({ backend, publicUrl: () => publicUrl, log });
  // With --url, never fall back to another port, because a proxy or the students expect this one.
  const listening = {
    host: values.host,
    isPortFixed: url !== undefined,
    onUpgrade: classroom.onUpgrade,
    intercept: classroom.onRequest,
  };
  const server = await serve(pageFolder(), values.port, undefined, listening).catch((thrown: unknown) => {
    throw new LabError('no-port', thrownMessage(thrown), { cause: thrown });
  });
  const { teacher, students } = classAddresses(values.host, url, server.port);
  [publicUrl] = students;

  const link = `${teacher}#teach=${classroom.key}`;
  console.log(`\nTeacher link (keep it private): ${link}`);
  if (publicUrl === undefined)
    console.log(`Only this computer can connect. To open the class to the room, run: ${as} --host 0.0.0.0`);
  else console.log(`Students join at: ${publicUrl}join.html`);
  if (students.length > 1)
    console.log(`If phones cannot reach it, add --url with another address: ${students.slice(1).join(' ')}`);
  console.log('Stop it with Ctrl-C.');
  if (values.open === true) void openInBrowser(link);
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit());
}

/** Returns the address with a trailing slash. Throws LabError `usage`. */
export function parsePublicUrl(text: string): string {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined || !['http:', 'https:'].includes(url.protocol))
    throw new LabError('usage', `--url must be an http or https address, such as https://example.edu/ringside/.`);
  return url.origin + url.pathname.replace(/\/?$/, '/');
}

/**
 * Returns the page URLs. `students` lists candidates, best first, and is empty if only this computer can connect.
 * `teacher` is `localhost` or https, because saving the cluster needs Web Locks, which plain http lacks.
 */
export function classAddresses(
  host: string | undefined,
  url: string | undefined,
  port: number,
  interfaces = networkInterfaces,
): { readonly teacher: string; readonly students: readonly string[] } {
  const pageUrl = (name: string): string => `http://${isIPv6(name) ? `[${name}]` : name}:${port}/`;
  const teacher = url?.startsWith('https:') ? url : pageUrl('localhost');
  if (url !== undefined) return { teacher, students: [url] };
  if (host === undefined || isLoopback(host)) return { teacher, students: [] };
  if (host !== '0.0.0.0' && host !== '::') return { teacher, students: [pageUrl(host)] };
  const external = Object.entries(interfaces())
    .sort(([a], [b]) => Number(VIRTUAL_ADAPTER.test(a)) - Number(VIRTUAL_ADAPTER.test(b)))
    .flatMap(([, addresses]) => addresses ?? [])
    .filter(({ family, internal, address }) => family === 'IPv4' && !internal && !address.startsWith('169.254.'));
  return { teacher, students: external.map(({ address }) => pageUrl(address)) };
}
