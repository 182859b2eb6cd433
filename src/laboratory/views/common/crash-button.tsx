// Crashes a node and lets the cluster run, so that the user can watch the failure being detected.
import type { NodeId } from '#base/ids.ts';
import { Button } from '../../components/button';
import { useActions, useLab } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { playbackOf } from '../../playback/store';

export function CrashButton({ node, size = 'normal' }: { readonly node: NodeId; readonly size?: 'normal' | 'small' }) {
  const { killNode } = useActions();
  const canAct = useCanAct();
  const lab = useLab();
  const crashNode = async () => {
    await killNode(node);
    if (lab.status().transport !== 'on-demand') playbackOf(lab).dispatch({ kind: 'PlayOn' });
  };
  return (
    <Button look="primary" size={size} disabled={!canAct} onClick={() => void crashNode()}>
      Crash {node} and watch
    </Button>
  );
}
