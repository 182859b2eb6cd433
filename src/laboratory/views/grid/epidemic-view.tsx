// The Gossip view of a large cluster: who knows of a failure, how a node heard, and the curve over time.

import { CrashButton } from '../common/crash-button';
import { ViewFrame } from '../common/view-frame';
import { epidemicPicture } from './epidemic-picture';
import { NodeGrid } from './node-grid';
import { SpreadChart } from './spread-chart';
import { useEpidemic } from './use-epidemic';

/** `details` says what the Details switch shows instead. */
export function EpidemicView({ details }: { readonly details: string }) {
  const epidemic = useEpidemic();
  const { grouping, nodes, spread, selected, isSilent, partialText } = epidemic;
  const picture = epidemicPicture(epidemic);

  const controls = (
    <div data-optional="" className="flex flex-wrap items-center gap-2">
      {!isSilent && <CrashButton node={selected ?? spread.subject} size="small" />}
    </div>
  );

  const detail = partialText ?? picture.detail;
  return (
    <ViewFrame name="gossip" headline={picture.headline} detail={detail} controls={controls} details={details}>
      <div className="grid grow gap-x-8 gap-y-3 @2xl:grid-cols-[minmax(0,3fr)_minmax(0,2fr)]">
        <div className="flex min-h-64 min-w-0 flex-col gap-1">
          <NodeGrid grouping={grouping} picture={picture} note={picture.pathText} />
        </div>
        <SpreadChart curve={spread} nodeCount={nodes.length} />
      </div>
    </ViewFrame>
  );
}
