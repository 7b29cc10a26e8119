import { useReactFlow, useViewport } from '@xyflow/react';
import { Button } from '#renderer/ui/Button.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import styles from './AddButtons.module.css';

export function ZoomButtons({ onFit }: { onFit: () => void }) {
  const flow = useReactFlow();
  const { zoom } = useViewport();
  return (
    <div className={styles.strip} role="group" aria-label="Zoom">
      <IconButton icon="minus" size="sm" variant="outline" label="Smaller" onPress={() => void flow.zoomOut()} />
      <Button size="sm" onPress={() => void flow.zoomTo(1)}>{`${Math.round(zoom * 100)}%`}</Button>
      <IconButton icon="plus" size="sm" variant="outline" label="Larger" onPress={() => void flow.zoomIn()} />
      <Button size="sm" onPress={onFit}>
        Fit
      </Button>
    </div>
  );
}
