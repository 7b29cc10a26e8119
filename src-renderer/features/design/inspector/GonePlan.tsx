import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';

/** The inspector's message for a selected item that an edit has removed from the design. */
export function GonePlan({ what }: { what: string }) {
  return (
    <Section>
      <EmptyState icon="designer" title={`The plan no longer has ${what}`}>
        An edit removed or renamed it.
      </EmptyState>
    </Section>
  );
}
