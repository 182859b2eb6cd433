// Runs the task encoded in the URL and streams progress to the harness, so that it knows which writes were acknowledged
// before a kill.

import type { RingsideGlobal } from '#simulator/lab/api/lab-api.ts';
import type { WriterMessage, WriterSpec } from '#store/storage/indexeddb/testing/kill-writer.ts';
import { terminateRounds } from '#store/storage/indexeddb/testing/terminate-rounds.ts';
import { CHANGES, type ChangeName, type ClusterSnapshot, overwriteAllKeys, takeSnapshot } from './lab-changes';
import { visitLab } from './lab-visit';
import { RemoteEngine } from './remote-engine';
import type { MessageBatch, PageMessage, PageTask } from './task';

/** This timeout only catches hangs; a busy machine can be ten times slower. */
const TIMEOUT_MS = 600_000;
const POLL_INTERVAL_MS = 20;

/** Loads the built page in an iframe and waits for its lab. Throws with the page's alert text if startup fails. */
async function openLab(): Promise<RingsideGlobal> {
  const frame = document.createElement('iframe');
  Object.assign(frame, { src: './lab/index.html', width: 1440, height: 900 });
  document.body.append(frame);
  const endMs = performance.now() + TIMEOUT_MS;
  while (performance.now() < endMs) {
    const lab = frame.contentWindow?.ringside;
    if (lab !== undefined) return lab;
    const alertText = frame.contentDocument?.querySelector('[role=alert]')?.textContent;
    if (alertText) throw new Error(`the page has no lab: ${alertText}`);
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
  }
  throw new Error(`the page has no lab after ${TIMEOUT_MS} ms`);
}

const { token, task }: PageTask = JSON.parse(decodeURIComponent(location.hash.slice(1)));

let pending: PageMessage[] = [];
let isSending = false;

/** Posts the message to the harness. Messages that arrive while a request is in flight go into the next request. */
async function reportToHarness(message: PageMessage): Promise<void> {
  pending.push(message);
  if (isSending) return;
  isSending = true;
  while (pending.length > 0) {
    const batch: MessageBatch = { token, messages: pending };
    pending = [];
    await fetch('/said', { method: 'POST', body: JSON.stringify(batch) });
  }
  isSending = false;
}

function startWriter(spec: WriterSpec): void {
  const worker = new Worker(
    new URL('../../../../src/store/storage/indexeddb/testing/kill-writer.ts', import.meta.url),
    {
      type: 'module',
      name: JSON.stringify(spec),
    },
  );
  worker.onerror = ({ message }) => void reportToHarness({ kind: 'Wrong', message: `The worker failed: ${message}` });
  worker.onmessage = async ({ data }: MessageEvent<WriterMessage>) => {
    await reportToHarness(data);
    if (data.kind === 'Opened') worker.postMessage('write');
  };
  worker.postMessage('open');
}

async function applyClusterChange(change: ChangeName): Promise<void> {
  const lab = await openLab();
  await lab.speed('max');
  await overwriteAllKeys(lab, 'first');
  await lab.speed('auto');
  await reportToHarness({ kind: 'LabChanges' });
  await CHANGES[change].act(lab);
  await reportToHarness({ kind: 'LabChanged' });
}

async function snapshotAndVerifyWrites(): Promise<ClusterSnapshot> {
  const lab = await openLab();
  await lab.speed('max');
  const snapshot = await takeSnapshot(lab);
  const via = snapshot.nodes.n3 === 'live' ? 'n3' : 'n1';
  await overwriteAllKeys(lab, 'last', via);
  const { values } = await takeSnapshot(lab);
  const lost = Object.entries(values).filter(([, siblings]) => JSON.stringify(siblings) !== '["last"]');
  if (lost.length > 0) throw new Error(`later writes through ${via} are missing: ${JSON.stringify(lost)}`);
  return snapshot;
}

async function runTask(): Promise<void> {
  switch (task.kind) {
    case 'Write':
      startWriter(task.spec);
      return;
    case 'Terminate':
      await reportToHarness({ kind: 'Terminated', result: await terminateRounds(task.spec) });
      return;
    case 'VisitLab':
      await reportToHarness({ kind: 'LabVisited', steps: await visitLab(task.again) });
      return;
    case 'ChangeLab':
      await applyClusterChange(task.change);
      return;
    case 'LookAtLab':
      await reportToHarness({ kind: 'LabSeen', sight: await snapshotAndVerifyWrites() });
      return;
    case 'OfferEngine':
      Object.assign(window, { engine: new RemoteEngine(task.database, task.memtableBytes) });
      return;
  }
}

runTask().catch((thrown: unknown) => reportToHarness({ kind: 'Wrong', message: String(thrown) }));
