import { memo } from 'react';
import { Slot } from '#renderer/state/slots.tsx';
import { useView } from '#renderer/state/view.ts';
import type { Chosen } from '../document/design-state.ts';
import type { DesignModel } from '../view/design-model.ts';
import { BranchInspector } from './BranchInspector.tsx';
import { ConsumerPlan, StreamPlan } from './ConfigPlan.tsx';
import { MappingPlan } from './MappingPlan.tsx';
import { PlaceholderPlan } from './PlaceholderPlan.tsx';
import { RolePlan } from './RolePlan.tsx';
import { SchemaPlan } from './SchemaPlan.tsx';
import { WholePlan } from './WholePlan.tsx';

interface DesignInspectorProps {
  model: DesignModel;
  chosen: Chosen;
}

/** The side panel that edits the selected part of the design. It chooses the inspector for that kind of part. */
export const DesignInspector = memo(function DesignInspector({ model, chosen }: DesignInspectorProps) {
  const close = () => useView.getState().showInspector(false);
  switch (chosen.kind) {
    case 'branch':
      return <BranchInspector key={chosen.path} model={model} path={chosen.path} onClose={close} />;
    case 'service':
      return (
        <Slot name="inspector.service" key={chosen.name} design={model.design} service={chosen.name} onClose={close} />
      );
    case 'stream':
      return <StreamPlan key={chosen.chosenAs ?? chosen.name} model={model} name={chosen.name} onClose={close} />;
    case 'consumer':
      return (
        <ConsumerPlan
          key={`${chosen.stream} ${chosen.chosenAs ?? chosen.name}`}
          model={model}
          stream={chosen.stream}
          name={chosen.name}
          onClose={close}
        />
      );
    case 'placeholder':
      return <PlaceholderPlan key={chosen.chosenAs ?? chosen.name} model={model} name={chosen.name} onClose={close} />;
    case 'mapping':
      return <MappingPlan key={chosen.at} model={model} at={chosen.at} onClose={close} />;
    case 'schema':
      return <SchemaPlan key={chosen.chosenAs ?? chosen.name} model={model} name={chosen.name} onClose={close} />;
    case 'whole':
      return <WholePlan model={model} onClose={close} />;
    case 'role':
      return <RolePlan key={chosen.chosenAs ?? chosen.name} model={model} name={chosen.name} onClose={close} />;
  }
});
