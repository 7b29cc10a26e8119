import { useRef, type ReactNode } from 'react';
import { describeService } from '#features/canvas/model/arrange.ts';
import { canvasOf } from '#features/canvas/model/canvas-of.ts';
import { describeLine, linesOf } from '#features/canvas/model/gesture/lines.ts';
import { removeLines } from '#features/canvas/model/gesture/remove.ts';
import { renameBox } from '#features/canvas/model/gesture/rename.ts';
import type { PlannedService } from '#features/design/model/document.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import { GonePlan } from '#renderer/features/design/inspector/GonePlan.tsx';
import styles from '#renderer/features/design/inspector/inspector.module.css';
import { ValueField } from '#renderer/features/design/inspector/ValueField.tsx';
import { useLive } from '#renderer/features/design/view/live-state.ts';
import { Slot, type SlotProps } from '#renderer/state/slots.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { useFocusStays } from '#renderer/ui/use-focus-stays.ts';
import { perform, refusalText } from './drawing/canvas-state.ts';
import { HandlerPlans, InstanceFields } from './HandlerPlans.tsx';
import { ProgramFacts } from './programs/ProgramFacts.tsx';

/** The inspector for a service: its details and lines, and the settings of its stand-in while the design plays. */
export function ServicePlan({ design, service: name, onClose }: SlotProps['inspector.service']) {
  const canvas = canvasOf(design);
  const isPlayed = useLive((state) => state.isPlayed);
  const { services, routes } = canvas.system;
  const element = `service ${name}` as const;
  const declared = design.services?.find((service) => service.name === name);
  const lines = linesOf(canvas.system).filter(({ from, to }) => from === element || to === element);
  const subjects = new Set(
    routes.filter((route) => route.elements.includes(element)).map((route) => route.subject.name),
  );
  const set = (patch: Partial<PlannedService>): null => {
    useDesign.getState().change(describeService(design, name, patch));
    return null;
  };
  const rename = (to: string): string | null => {
    const outcome = renameBox(canvas, element, to.trim());
    if ('refusal' in outcome) return refusalText(outcome.refusal);
    perform(outcome);
    return null;
  };
  return (
    <Inspector
      label={`Service ${name}`}
      onClose={onClose}
      head={
        <>
          <Icon name="service" />
          <h2>{name}</h2>
        </>
      }
    >
      {!services.some((service) => service.name === name) ? (
        <GonePlan what={element} />
      ) : (
        <>
          {isPlayed && <Slot name="canvas.service" service={name} subjects={[...subjects]} />}
          <ProgramFacts name={name} />
          <Section title="Service">
            <ValueField label="Name" value={name} onTake={rename} />
            <ValueField
              label="Owner"
              value={declared?.owner ?? ''}
              help="If empty, the owner of most of its subjects."
              onTake={(text) => set({ owner: text.trim() })}
            />
            <ValueField
              label="Description"
              value={declared?.description ?? ''}
              onTake={(text) => set({ description: text.trim() })}
            />
            <InstanceFields design={design} service={name} />
            <Checkbox isOn={declared?.external ?? false} onChange={(external) => void set({ external })}>
              An external system
            </Checkbox>
          </Section>
          <HandlerPlans canvas={canvas} service={name} />
          <Section title="Lines">
            <KeepsFocus>
              {lines.length === 0 && (
                <p className={styles.caption}>Drag from its circle to a subject, or from a stream to it.</p>
              )}
              {lines.map((line) => (
                <p key={describeLine(line)} className="line fs-12">
                  <span className="breaks grow">{describeLine(line)}</span>
                  <IconButton
                    icon="close"
                    size="sm"
                    label={`Remove: ${describeLine(line)}`}
                    onPress={() => perform(removeLines(canvas, [line]))}
                  />
                </p>
              ))}
            </KeepsFocus>
          </Section>
        </>
      )}
    </Inspector>
  );
}

/**
 * Wraps a list whose rows have remove buttons. When a row is removed, the focus moves to the next button instead of
 * being lost.
 */
function KeepsFocus({ children }: { children: ReactNode }) {
  const list = useRef<HTMLDivElement>(null);
  useFocusStays(list);
  return <div ref={list}>{children}</div>;
}
