// Link that opens a request's waterfall (timing diagram).
import type { RequestId } from '../../../../base/ids';
import { Button } from '../../../components/button';
import { openDialog } from '../../../state/ui-store';

export function WaterfallButton({ request }: { readonly request: RequestId }) {
  return (
    <Button
      look="link"
      className="text-xs"
      title="Show request and response timing for each replica"
      onClick={() => openDialog('request', { selectedRequest: request })}
    >
      waterfall
    </Button>
  );
}
