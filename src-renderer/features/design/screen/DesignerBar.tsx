import { memo } from 'react';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { BarDivider, ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { useTraffic } from '../cluster/traffic.ts';
import { pathOfDesign, type View } from '../designer-path.ts';
import { DocumentMenu } from '../document/DocumentMenu.tsx';
import { isPlaying, usePlay } from '../play/play-state.ts';
import { PlayButton } from '../play/PlayButton.tsx';
import type { DesignModel } from '../view/design-model.ts';
import { MoreMenu } from './MoreMenu.tsx';
import { PlanMenu } from './PlanMenu.tsx';

interface DesignerBarProps {
  id: string;
  view: View;
  model: DesignModel;
}

/** The title bar of the Designer, with the open design's name, the choice of its view, and its actions. */
export const DesignerBar = memo(function DesignerBar({ id, view, model }: DesignerBarProps) {
  const isOn = useTraffic((state) => state.isOn);
  const isPlayed = usePlay(isPlaying);
  const hasPlay = isPlayed || view === 'system';
  return (
    <ScreenBar
      title="Designer"
      wraps
      actions={
        <>
          {(view === 'map' || (view === 'system' && !isPlayed)) && (
            <Switch isOn={isOn} onChange={(next) => useTraffic.setState({ isOn: next })}>
              Traffic
            </Switch>
          )}
          {!(isPlayed && view === 'system') && <PlanMenu model={model} />}
          <Button
            aria-label={view === 'compare' ? 'Back to the drawing' : 'Compare with cluster'}
            variant={view === 'compare' || hasPlay ? 'outline' : 'primary'}
            onPress={() => navigate(pathOfDesign(id, view === 'compare' ? 'system' : 'compare'))}
          >
            {view === 'compare' ? 'Back to the drawing' : 'Compare'}
          </Button>
          {hasPlay && <PlayButton id={id} />}
          <MoreMenu id={id} model={model} />
        </>
      }
    >
      <BarDivider />
      <DocumentMenu id={id} />
      <Segmented
        label="View"
        options={[
          { id: 'map', label: 'Map', icon: 'tree' },
          { id: 'table', label: 'Table' },
          { id: 'text', label: 'Text' },
          { id: 'system', label: 'System' },
        ]}
        value={view as 'map'}
        onChange={(next) => navigate(pathOfDesign(id, next))}
      />
    </ScreenBar>
  );
});
