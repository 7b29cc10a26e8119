import { useState } from 'react';
import { RUNNING_PATH } from '#renderer/features/design/designer-path.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { currentTarget, navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';

/** The button that shows what runs on the canvas: the programs of the lab, or else the cluster's assets as a design. */
export function ShowOnCanvas() {
  const host = useHost();
  const [isBusy, setBusy] = useState(false);
  const hasCalls = useTopic('settings.value', null)?.callLog !== false && currentTarget() === null;
  const show = async () => {
    if (hasCalls) return navigate(RUNNING_PATH);
    setBusy(true);
    const { drawCluster } = await import('./draw-cluster.ts');
    await drawCluster(host);
    setBusy(false);
  };
  return (
    <Button icon="designer" busy={isBusy} onPress={() => void show()}>
      Show on canvas
    </Button>
  );
}
