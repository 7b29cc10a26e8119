import { memo } from 'react';
import { navigate } from '#renderer/state/route.ts';
import { isSlotFilled, Slot } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { BarDivider, ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { pathOfDesign, type View } from '../designer-path.ts';
import { DocumentMenu } from '../document/DocumentMenu.tsx';
import { hasView } from '../slots.ts';
import type { DesignModel } from '../view/design-model.ts';
import { useLive } from '../view/live-state.ts';
import { MoreMenu } from './MoreMenu.tsx';
import { PlanMenu } from './PlanMenu.tsx';

const MAIN_VIEWS = [
  { id: 'map', label: 'Map', icon: 'tree' },
  { id: 'table', label: 'Table' },
  { id: 'text', label: 'Text' },
  { id: 'system', label: 'System' },
] as const;

interface DesignerBarProps {
  id: string;
  view: View;
  model: DesignModel;
}

/** The title bar of the Designer, with the open design's name, the choice of its view, and its actions. */
export const DesignerBar = memo(function DesignerBar({ id, view, model }: DesignerBarProps) {
  const isOn = useLive((state) => state.isTrafficOn);
  const isPlayed = useLive((state) => state.isPlayed);
  const hasPlay = isPlayed || view === 'system';
  return (
    <ScreenBar
      title="Designer"
      wraps
      actions={
        <>
          {isSlotFilled('designer.traffic') && (view === 'map' || (view === 'system' && !isPlayed)) && (
            <Switch isOn={isOn} onChange={(next) => useLive.setState({ isTrafficOn: next })}>
              Traffic
            </Switch>
          )}
          {!(isPlayed && view === 'system') && <PlanMenu model={model} />}
          {hasView('compare') && (
            <Button
              aria-label={view === 'compare' ? 'Back to the drawing' : 'Compare with cluster'}
              variant={view === 'compare' || hasPlay ? 'outline' : 'primary'}
              onPress={() => navigate(pathOfDesign(id, view === 'compare' ? 'system' : 'compare'))}
            >
              {view === 'compare' ? 'Back to the drawing' : 'Compare'}
            </Button>
          )}
          {hasPlay && <Slot name="designer.play" id={id} />}
          <MoreMenu id={id} model={model} />
        </>
      }
    >
      <BarDivider />
      <DocumentMenu id={id} />
      <Segmented
        label="View"
        options={MAIN_VIEWS.filter((option) => hasView(option.id))}
        value={view as 'map'}
        onChange={(next) => navigate(pathOfDesign(id, next))}
      />
    </ScreenBar>
  );
});
