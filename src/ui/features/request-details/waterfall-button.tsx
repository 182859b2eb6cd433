// Link that opens a request's waterfall (timing diagram).
import type { RequestId } from '../../../base/ids';
import { Button } from '../../components/button';
import { useUiStore } from '../../state/ui-store';

export function WaterfallButton({ request }: { readonly request: RequestId }) {
  const openDetails = () => {
    const { select, choose } = useUiStore.getState();
    select({ selectedRequest: request });
    choose({ dialog: 'request' });
  };
  return (
    <Button
      look="link"
      className="relative z-10 text-xs"
      title="Show request and response timing for each replica"
      onClick={openDetails}
    >
      waterfall
    </Button>
  );
}
