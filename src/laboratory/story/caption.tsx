// The player's caption: the current beat, or the event that the user has stepped to.

import { STAGE_NAMES, type Stage } from '#base/view-names.ts';
import { historyProgress } from '#simulator/lab/browser-session/restore-history.ts';
import { keyNamedBy } from '#simulator/trace/story/beat.ts';
import { type CaptionedBeat, captionText } from '#simulator/trace/story/captioned-beat.ts';
import { describeEvent } from '#simulator/trace/text/describe-event.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { useAnnouncement } from '../announcer/announcer';
import { Button } from '../components/button';
import { ReplayStatus } from '../components/replay-status';
import { useLab, useViewSelector } from '../context/lab-context';
import { currentNodes } from '../context/nodes';
import { useNarration } from '../context/use-narration';
import { CAPTION_LINE_HEIGHT, captionFontSize } from '../format/caption-size';
import { useScreen } from '../screen/use-screen';
import { storageNode } from '../selectors/subject';
import { avoidedNode } from '../state/plugs';
import { useIsRestoring, usePercent } from '../state/restoring';
import { setKey } from '../state/selected-key';
import { useUiStore } from '../state/ui-store';
import { useSubject } from '../views/common/use-subject';
import { isDrawnIn, rulesOf, viewDrawing } from '../views/view-table';

/** The trace does not say why a client chose its node, so the page adds that to the first caption of its request. */
function useDetourText(beat: CaptionedBeat | undefined): string {
  const text = useViewSelector(({ view }) => {
    const request = beat?.kind === 'request-sent' && beat.request ? view.requests.recent.get(beat.request) : undefined;
    if (request?.client === undefined || view.requests.entries.get(request.client)?.request !== request.request)
      return '';

    const avoided = avoidedNode(useUiStore.getState(), request.client, view);
    return avoided === undefined ? '' : `${avoided} is down, so ${request.client} uses ${request.via}. `;
  });
  useAnnouncement(text, 'notice');
  return text;
}

/** Fills its parent, which must have a fixed height so that the diagram does not move. */
export function Caption() {
  const isRestoring = useIsRestoring(useLab());
  const isHidden = useUiStore((ui) => ui.isCaptionHidden) || isRestoring;
  const beat = useNarration((story) => (isHidden ? undefined : story.caption));
  const aside = useNarration((story) => (isHidden ? undefined : story.aside));
  const event = useNarration((story) => story.steppedTo);
  const sentence = beat ?? aside;
  const detour = useDetourText(event === undefined ? beat : undefined);
  const text = event === undefined ? sentence && detour + sentence.text : describeEvent(event);

  const otherView = useOtherView(event === undefined ? beat : undefined);
  const otherKey = event === undefined && aside !== undefined ? keyNamedBy(aside) : undefined;
  const isSmall = (otherView ?? otherKey) !== undefined;
  const leads = event === undefined && !isSmall;

  const percent = usePercent(historyProgress(useLab()));
  if (percent !== undefined)
    return <ReplayStatus label="Restoring the history from before the reload" percent={percent} />;

  return (
    <div className="flex h-full items-center gap-2 overflow-hidden [container-type:size]">
      <p
        data-caption={event === undefined ? (sentence?.kind ?? '') : 'event'}
        title={event === undefined ? undefined : text}
        style={{
          lineHeight: CAPTION_LINE_HEIGHT,
          fontSize: leads && sentence ? captionFontSize(detour + captionText(sentence)) : undefined,
        }}
        className={`line-clamp-3 text-balance wrap-anywhere ${leads ? 'font-semibold' : ''} ${isSmall ? 'text-xs text-ink-2' : ''}`}
      >
        {event === undefined && sentence?.story !== undefined && <span className="text-ink-2">{sentence.story}: </span>}
        {text}
      </p>
      {otherView && <ViewLink stage={otherView} />}
      {otherKey !== undefined && <KeyLink name={otherKey} />}
    </div>
  );
}

/** Returns the view that draws the beat, if the open one cannot. The open view's headline then leads. */
function useOtherView(beat: CaptionedBeat | undefined): Stage | undefined {
  const stage = useNarration((story) => story.stage);
  const lab = useLab();
  const shownNode = useSubject().node;
  const key = useUiStore((ui) => ui.narratedKey);
  if (beat === undefined) return undefined;

  const cluster = () => ({ view: lab.trace.latest(), nodes: currentNodes(lab), settings: lab.config });
  const node =
    rulesOf(stage).pictureOf === 'node' ? storageNode(cluster(), { node: shownNode, key }, false) : undefined;
  return isDrawnIn({ stage, node }, beat) ? undefined : viewDrawing(beat);
}

function KeyLink({ name }: { readonly name: string }) {
  const text = useViewSelector(({ view }) => shortKey(name, view.versions.keys()).text);

  return (
    <Button look="link" data-caption-link="" className="shrink-0 text-xs" onClick={() => setKey(name)}>
      <span>Switch to </span>
      <bdi translate="no">{text}</bdi>
    </Button>
  );
}

function ViewLink({ stage }: { readonly stage: Stage }) {
  const hasView = useScreen(({ stages }) => stages.includes(stage));
  if (!hasView) return null;

  return (
    <Button look="link" className="shrink-0 text-xs" onClick={() => useUiStore.getState().choose({ stage })}>
      Show in {STAGE_NAMES[stage]}
    </Button>
  );
}
