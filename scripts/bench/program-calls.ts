// Prints the requests per CPU second of a program that uses a built library. `compare.ts` runs it in a process of its
// own for each measurement, so that builds share neither a heap nor compiled code.
// Arguments: the URL of lib/index.js, the number of measured rounds, and `awaited` to send one request at a time.
import type { create } from '#simulator/lab/node-lab.ts';
import { measureSpeeds, sendApiRequests, sendAwaitedRequests } from './load';

const [libraryUrl = '', rounds, style] = process.argv.slice(2);
const work = style === 'awaited' ? sendAwaitedRequests : sendApiRequests;
const library: { create: typeof create } = await import(libraryUrl);
const speeds = await measureSpeeds(await library.create({}, { seed: 1 }), work, Number(rounds));
// Use the harmonic mean, because a median would ignore the few slow rounds that process the backlog of trace events.
console.log(speeds.length / speeds.reduce((sum, speed) => sum + 1 / speed, 0));
