// Link that opens the Messages view at a request.

import type { RequestId } from '#base/ids.ts';
import { Button } from '../components/button';
import { useShows } from '../screen/use-screen';
import { selectRequest } from '../state/select-request';
import { showTab } from '../state/ui-store';

export function MessagesButton({ request }: { readonly request: RequestId }) {
  if (!useShows('request-links')) return null;

  const show = () => {
    selectRequest(request, { selectedMessage: undefined });
    showTab('messages');
  };
  return (
    <Button look="link" className="text-xs" onClick={show}>
      Show in Messages
    </Button>
  );
}
