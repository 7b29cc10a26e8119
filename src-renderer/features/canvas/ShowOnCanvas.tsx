import { useState } from 'react';
import { useHost } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';

/** The button that opens the cluster's streams, consumers and buckets as a design on the canvas. */
export function ShowOnCanvas() {
  const host = useHost();
  const [isBusy, setBusy] = useState(false);
  const show = async () => {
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
