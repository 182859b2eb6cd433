// Contains an exception in one part of the page. The cluster runs outside React, so it is not affected.

import { Component, type ReactNode, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { IS_EMBED } from '../browser/embedding';
import { useRemovePlaceholder } from '../browser/use-remove-shell';
import { useRoute } from '../context/products';
import { CLUSTER_ROUTE } from '../state/routes';
import { labOf, useRuns } from '../state/runs';
import { Button } from './button';
import { FailureDialog } from './failure-dialog';
import { NoticePage } from './notice-page';

interface ErrorBoundaryProps {
  /** The subject of the message, such as "The story". */
  readonly name: string;
  /** The message fills the part's place (`panel`, the default), or is a row, a page or a modal dialog. */
  readonly look?: 'panel' | 'bar' | 'page' | 'dialog';
  /** Identifies the content. A failure is forgotten when this changes; unlike `key`, it remounts nothing otherwise. */
  readonly resetKey?: unknown;
  /** Called when the user closes a message with the look `dialog`. */
  readonly onClose?: (() => void) | undefined;
  readonly children: ReactNode;
}

interface ErrorBoundaryState {
  /** The exception's message, while the part is not shown. */
  readonly message: string | undefined;
  readonly resetKey: unknown;
}

/** Catches exceptions in rendering and effects. Code that draws outside React passes its own on with `useRethrow`. */
export class ErrorBoundary extends Component<ErrorBoundaryProps, ErrorBoundaryState> {
  override state: ErrorBoundaryState = { message: undefined, resetKey: this.props.resetKey };

  static getDerivedStateFromError(thrown: unknown) {
    return { message: thrownMessage(thrown) };
  }

  static getDerivedStateFromProps({ resetKey }: ErrorBoundaryProps, state: ErrorBoundaryState) {
    return Object.is(resetKey, state.resetKey) ? null : { message: undefined, resetKey };
  }

  override render(): ReactNode {
    const { message } = this.state;
    if (message === undefined) return this.props.children;
    return <Failure {...this.props} message={message} onRetry={() => this.setState({ message: undefined })} />;
  }
}

interface FailureProps extends ErrorBoundaryProps {
  readonly message: string;
  readonly onRetry: () => void;
}

function Failure({ name, look = 'panel', message, onRetry, onClose }: FailureProps) {
  useRemovePlaceholder();
  const isCluster = useRoute().is !== 'page';
  const { save, saveError } = useSaveRun();
  const [isClosed, setClosed] = useState(false);
  if (isClosed) return null;

  const close = (): void => {
    setClosed(true);
    onClose?.();
  };

  const title = `${name} failed`;
  const explanation = (
    <div data-failure="" className="space-y-1 break-words text-ink-2 select-text">
      <p>This is a bug in Ringside. The cluster and its data are not affected.</p>
      <p className="line-clamp-3 font-mono text-xs" title={message}>
        {message}
      </p>
      {saveError !== undefined && <p className="text-bad">The run could not be saved: {saveError}</p>}
    </div>
  );
  const actions = (
    <>
      <Button look="primary" onClick={onRetry}>
        Retry
      </Button>
      {save !== undefined && <Button onClick={save}>Save the run for a bug report</Button>}
      {look === 'dialog' && <Button onClick={close}>Close</Button>}
      {look === 'page' && !isCluster && !IS_EMBED && (
        <a href={CLUSTER_ROUTE} className="self-center font-medium text-accent hover:underline">
          Go to the cluster
        </a>
      )}
    </>
  );

  if (look === 'dialog') {
    return (
      <FailureDialog title={title} actions={actions} onCancel={close}>
        {explanation}
      </FailureDialog>
    );
  }
  if (look === 'page') {
    return (
      <NoticePage title={title} actions={actions}>
        <div role="alert">{explanation}</div>
      </NoticePage>
    );
  }
  return (
    <div className={`flex min-w-0 px-3.5 py-2 ${FRAME_CLASSES[look]}`}>
      <div className={`m-auto flex min-w-0 flex-wrap items-center gap-2 ${look === 'panel' ? 'max-w-md' : 'flex-1'}`}>
        <div role="alert" className="min-w-0 grow basis-96">
          <p className="mb-1 font-semibold text-bad">{title}</p>
          {explanation}
        </div>
        {actions}
      </div>
    </div>
  );
}

const FRAME_CLASSES = {
  panel: 'h-full min-h-0 flex-1 overflow-auto',
  bar: 'shrink-0 border-y border-line bg-panel',
} as const;

/** `save` downloads the displayed run, and is undefined if there is none. It uses no toast: those may have failed too. */
function useSaveRun() {
  const lab = useRuns(({ shown }) => labOf(shown));
  const [saveError, setSaveError] = useState<string>();
  if (lab === undefined) return { save: undefined, saveError };

  const save = async (): Promise<void> => {
    setSaveError(undefined);
    try {
      const { saveBugReport } = await import('../playback/bug-report');
      await saveBugReport(lab);
    } catch (thrown) {
      setSaveError(thrownMessage(thrown));
    }
  };
  return { save, saveError };
}
