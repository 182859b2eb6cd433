// A real lab and its real playback on a simulated wall clock, so that minutes of a page's life take milliseconds.

import { ConductorService } from '#simulator/lab/conductor-client/conductor-service.ts';
import { createInProcessExecutor } from '#simulator/lab/conductor-client/in-process.ts';
import { ClusterLab } from '#simulator/lab/facade/cluster-lab.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { currentNodes } from '../../context/nodes';
import { viewAt } from '../../state/view-at';
import { Narrator } from '../../story/narrator';
import type { Moment } from '../../views/common/moment';
import { modeOf } from '../clock';
import { PlaybackRunner } from '../effects';
import type { Input } from '../messages';
import { type Narrated, narrated } from '../narrated';
import type { Choices, Page, Turn } from '../playback';

export const VISIBLE_PAGE: Page = {
  isDisplayed: true,
  position: 'live',
  stage: 'ring',
  isTabHidden: false,
  isCovered: false,
  isPictureLoading: false,
  waitsBetweenActions: false,
  hasGuests: false,
  hasProgram: false,
  isInOtherTab: false,
};

/** The wall-clock time that a slice of simulation is taken to need. */
const SLICE_MS = 5;

function simulatedClock() {
  const timers = new Set<{ readonly atMs: number; readonly run: () => void }>();
  let nowMs = 0;

  const clock = {
    nowMs: () => nowMs,
    epochMs: () => nowMs,
    after(delayMs: number, run: () => void) {
      const timer = { atMs: nowMs + Math.max(1, delayMs), run };
      timers.add(timer);
      return () => void timers.delete(timer);
    },
    yieldToEventLoop: (): Promise<void> => new Promise((resolve) => clock.after(SLICE_MS, resolve)),
  };

  const pass = async (ms: number): Promise<void> => {
    const endMs = nowMs + ms;
    for (;;) {
      await new Promise(setImmediate);
      const [next] = [...timers].sort((a, b) => a.atMs - b.atMs);
      nowMs = Math.min(endMs, next?.atMs ?? endMs);
      if (next === undefined || next.atMs > endMs) return;
      timers.delete(next);
      next.run();
    }
  };
  return { clock, pass };
}

function rethrow(thrown: unknown): void {
  throw thrown;
}

export type SimulatedPage = Awaited<ReturnType<typeof openSimulatedPage>>;

/** The lab plays at the `auto` speed, and is narrated. */
export async function openSimulatedPage(config: object = {}, seed = 1, showError = rethrow) {
  const { clock, pass } = simulatedClock();
  const cluster = { settings: (await create(config)).config, seed, executor: 'in-process' } as const;
  const lab = await ClusterLab.open({ name: 'lab', cluster }, (given, feed) =>
    ConductorService.open(given, feed, { executorFor: () => createInProcessExecutor(), clock }),
  );

  let page = VISIBLE_PAGE;
  const send = (input: Input) => playback.dispatch(input);
  let choices: Choices = { key: 'cart:alice', stage: page.stage };
  const choose = (changes: Partial<Choices>) => {
    const { key, request, stage = choices.stage } = changes;
    send({
      kind: 'Choose',
      changes: { ...(key !== undefined && { selectedKey: key }), selectedRequest: request, stage },
    });
    choices = { ...choices, ...changes };
    page = { ...page, stage };
    send({ kind: 'Tick' });
  };
  const change = (changes: Partial<Page>) => {
    if (changes.stage !== undefined) choose({ stage: changes.stage });
    page = { ...page, ...changes };
    send({ kind: 'Tick' });
  };
  const playback = new PlaybackRunner(lab, {
    ...clock,
    page: () => page,
    setReplay: (isPlaying) =>
      page.position !== 'live' && change({ position: { at: page.position.at, ...(isPlaying && { playing: true }) } }),
    showError,
  });

  const narrator = new Narrator(lab.trace, { announcesHints: true });
  const readStory = () => ({
    ...narrator.narrate({ key: choices.key, open: { stage: choices.stage } }),
    following: { choices },
  });
  playback.setStory(readStory);

  let last: Narrated | undefined;
  const shown = (): Narrated => {
    last = narrated(playback.state, choices, viewAt(lab, page.position), last?.subject);
    return last;
  };

  const captions: { readonly kind: string; readonly atMs: number }[] = [];
  playback.store.subscribe(({ caption: { current } }, before) => {
    if (current && current.id !== before.caption.current?.id)
      captions.push({ kind: current.kind, atMs: clock.nowMs() });
  });

  send({ kind: 'Play' });
  await pass(0);

  const act = <T>(turn: Turn, work: () => Promise<T>) => playback.act(turn, work);
  return {
    ...{ lab, playback, captions, pass, send, change, choose, shown, act },
    nowMs: clock.nowMs,
    /** The input of the views' models in the live lab. */
    moment: (): Moment => ({
      ...{ trace: lab.trace, settings: lab.config, view: lab.trace.latest(), at: lab.now(), index: lab.trace.length },
      nodes: currentNodes(lab),
      selection: shown().subject,
      caption: shown().caption,
    }),
    mode: () => modeOf(playback.state.clock),
    requests: () => [...lab.view('requests').recent.values()],
    put: (client: string, value: string, via = 'n1') =>
      act({ kind: 'request', client, name: 'put' }, () => lab.client(client).put('cart:alice', value, { via })),
    get: (client: string, via = 'n1', options: { r?: number } = {}) =>
      act({ kind: 'request', client, name: 'get' }, () => lab.client(client).get('cart:alice', { via, ...options })),
    fault: (name: string, work: () => Promise<unknown>) => act({ kind: 'change', name }, work),
  };
}
