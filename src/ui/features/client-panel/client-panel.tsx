// The left panel: client forms, recent operations and the node list.

import type { ReactNode } from 'react';
import { NodeList } from '../node-list/node-list';
import { ClientTabs } from './client-tabs';
import { OperationList } from './operation-list';
import { RequestForm } from './request-form';

export function ClientPanel({ children }: { readonly children?: ReactNode }) {
  return (
    <div className="flex h-full flex-col overflow-y-auto bg-panel low:grid low:grid-cols-2 low:content-start low:*:max-h-none">
      <ClientTabs>
        <RequestForm />
      </ClientTabs>
      {children}
      <OperationList />
      <NodeList />
    </div>
  );
}
