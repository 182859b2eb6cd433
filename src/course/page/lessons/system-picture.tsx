// The whole system in one picture: a client, the ring, and the coordinator opened to show its parts. The parts that
// the selected request has passed are lit, and each links to the chapters that teach it.

import type { NodeId } from '#base/ids.ts';
import { useSize } from '#laboratory/browser/use-size.ts';
import { useLab, useView } from '#laboratory/context/lab-context.tsx';
import { useShows } from '#laboratory/screen/use-screen.ts';
import { chosenKey, useUiStore } from '#laboratory/state/ui-store.ts';
import type { RequestView } from '#simulator/trace/views/views.ts';
import { NODE_PARTS, type NodePart, requestPath, type Topics } from '../../design/request-path';
import { chapterRoute } from '../state/routes';
import { SystemRequest } from './system-request';

const MIDDLE = ['detection', 'conflicts', 'replication', 'repair'] as const;

export function SystemPicture() {
  const [frame, size] = useSize<HTMLDivElement>();
  const { width = 0, height = 0 } = size ?? {};
  const isRoomy = width >= 600 && height >= 380;
  const isNarrow = width < (isRoomy ? 860 : 600);

  const { config, trace } = useLab();
  const { view, at } = useView();
  const { selectedRequest, selectedNode } = useUiStore();
  const selectedKey = useUiStore(chosenKey) ?? '';
  const request: RequestView | undefined = selectedRequest && view.requests.recent.get(selectedRequest);
  const node = request?.coordinator ?? selectedNode ?? (config.nodes[0]?.id as NodeId);
  const path = request && requestPath(request, trace.events({ from: request.startedAt, to: at }));

  const part = (name: NodePart) => (
    <Part key={name} name={name} path={path} isLayer={!MIDDLE.some((each) => each === name)} />
  );
  const wires = (names: readonly (NodePart | undefined)[]) =>
    MIDDLE.map((name) => (
      <span
        key={name}
        className={`mx-auto h-2 w-0.5 in-data-roomy:h-[min(1.25rem,3cqh)] ${!names.includes(name) ? '' : path?.has(name) ? 'bg-accent' : 'bg-line-strong'}`}
      />
    ));

  return (
    <div
      ref={frame}
      data-diagram="system"
      data-roomy={isRoomy || undefined}
      className={`m-auto flex size-full max-h-[32rem] max-w-5xl px-2 pt-1 data-roomy:px-4 data-roomy:pt-3 ${isNarrow ? 'flex-col' : ''}`}
    >
      <SystemRequest
        opened={node}
        keyName={request?.key ?? selectedKey}
        {...{ request, isNarrow }}
        hasSent={path?.has('replication') === true}
      >
        <strong className="font-semibold text-ink in-data-roomy:text-[0.9375rem]">Ring</strong>
        <ChapterLinks topics={{ 3: 'hashing' }} isBrief />
      </SystemRequest>
      <section
        aria-label={`Inside ${node}`}
        className={`flex min-w-0 flex-col rounded-xl border-2 border-accent/50 bg-panel p-1.5 in-data-roomy:p-3 ${isNarrow ? '' : 'flex-[3]'}`}
      >
        <h3 className="mb-1 text-xs font-semibold in-data-roomy:mb-2 in-data-roomy:text-base">
          Inside {node}, the coordinator <span className="font-normal text-ink-2">· every node has these parts</span>
        </h3>
        <div className="grid flex-1 grid-cols-4 grid-rows-[auto_auto_1fr_auto_auto] gap-x-1 in-data-roomy:gap-x-2">
          {part('coordination')}
          {wires(MIDDLE)}
          {MIDDLE.map(part)}
          {wires(MIDDLE.slice(1))}
          {part('storage')}
        </div>
      </section>
    </div>
  );
}

interface PartProps {
  readonly name: NodePart;
  readonly path: ReadonlyMap<NodePart, string> | undefined;
  /** A layer spans the node's width. */
  readonly isLayer: boolean;
}

function Part({ name, path, isLayer }: PartProps) {
  const [title, job, topics] = NODE_PARTS[name];
  const order = [...(path?.keys() ?? [])].indexOf(name) + 1;
  return (
    <div
      data-part={name}
      data-lit={order > 0 ? order : undefined}
      className={`relative flex min-w-0 rounded-lg border border-line-strong bg-stage px-1 py-1 text-center leading-tight data-lit:border-accent data-lit:bg-accent-soft motion-safe:transition-colors in-data-roomy:p-2 ${isLayer ? 'col-span-4 flex-wrap items-baseline justify-center gap-x-3' : 'flex-col'}`}
    >
      {order > 0 && (
        <span
          role="img"
          aria-label={`Step ${order}`}
          className="absolute -top-1.5 -left-1 size-4 rounded-full bg-accent text-[0.6875rem] leading-4 font-semibold text-accent-ink in-data-roomy:-top-2 in-data-roomy:size-5 in-data-roomy:text-xs in-data-roomy:leading-5"
        >
          {order}
        </span>
      )}
      <strong className="text-xs leading-tight font-semibold in-data-roomy:text-[0.9375rem]">{title}</strong>
      <span
        className={`text-sm leading-tight not-in-data-roomy:sr-only ${order > 0 ? 'font-medium text-accent' : 'text-ink-2 italic'} ${isLayer ? 'order-last min-h-5 basis-full' : 'my-auto py-1'}`}
      >
        {path?.get(name) ?? job}
      </span>
      <span
        className={`flex text-xs leading-tight text-ink-2 ${isLayer ? 'gap-x-3' : 'flex-col justify-end not-in-data-roomy:flex-1 in-data-roomy:min-h-12'}`}
      >
        <ChapterLinks topics={topics} isBrief={!isLayer} />
      </span>
    </div>
  );
}

/** In a small picture, the whole parent element links to the first chapter. `isBrief` then omits the topic. */
function ChapterLinks({ topics, isBrief }: { readonly topics: Topics; readonly isBrief: boolean }) {
  const hasLinks = useShows('course-links');
  return Object.entries(topics).map(([chapter, topic], i) => (
    <a
      key={chapter}
      href={chapterRoute(Number(chapter))}
      target={hasLinks ? undefined : '_blank'}
      className={`content-center underline decoration-line-strong underline-offset-2 hover:text-ink in-data-roomy:min-h-6 ${i > 0 ? 'not-in-data-roomy:hidden' : 'not-in-data-roomy:after:absolute not-in-data-roomy:after:inset-0'}`}
    >
      <span className={isBrief ? 'not-in-data-roomy:sr-only' : ''}>{topic}, </span>ch.&nbsp;{chapter}
    </a>
  ));
}
