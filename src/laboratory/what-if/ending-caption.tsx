// The player's caption at the end of the other ending, which says what differs, or the progress of a slow replay.

import { captionOf } from '#simulator/analysis/what-if/difference-text.ts';
import { useAnnouncement } from '../announcer/announcer';
import { WorkProgress } from '../components/work-progress';
import { CAPTION_LINE_HEIGHT, captionFontSize } from '../format/caption-size';
import { useScreen } from '../screen/use-screen';
import { useUiStore } from '../state/ui-store';
import { endingIn, useWhatIf } from '../state/what-if';
import { cancelReplay } from './flip';

export function EndingCaption() {
  const done = useWhatIf(({ replay }) => replay?.done);
  const ending = useWhatIf(endingIn);
  const key = useUiStore((ui) => ui.selectedKey);
  const hasTitle = useScreen(({ size }) => size === 'phone'); // elsewhere the header has it
  const title = ending && `What if: ${ending.name}.`;
  const text = ending && captionOf(ending.differences, key);
  useAnnouncement(done === undefined ? `${title} ${text}` : undefined, 'verdict');

  if (done !== undefined)
    return (
      <div className="flex h-full items-center">
        <WorkProgress label="Replaying your actions" done={done} onCancel={cancelReplay} />
      </div>
    );

  return (
    <div className="flex h-full items-center overflow-hidden [container-type:size]">
      <p
        data-caption="what-if"
        style={{ lineHeight: CAPTION_LINE_HEIGHT, fontSize: captionFontSize(`${hasTitle ? title : ''} ${text}`) }}
        className="line-clamp-3 font-semibold wrap-anywhere"
      >
        {hasTitle && <span className="font-normal">{title} </span>}
        {text}
      </p>
    </div>
  );
}
