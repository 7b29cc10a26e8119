import { useRef, useState } from 'react';
import type { Design } from '#features/design/model/document.ts';
import { environmentNames, putEnvironment } from '#features/design/model/environment.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import view from '#renderer/features/design/view/view.module.css';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { useFocusStays } from '#renderer/ui/use-focus-stays.ts';
import { Comparison } from './Comparison.tsx';
import styles from './environments.module.css';
import { ValuesTable } from './ValuesTable.tsx';

/**
 * The view that edits the values that differ between a design's environments, and compares the environments with each
 * other and with clusters.
 */
export function EnvironmentsView({ id, design }: { id: string; design: Design }) {
  const [typed, setTyped] = useState('');
  const form = useRef<HTMLDivElement>(null);
  useFocusStays(form);
  const names = environmentNames(design);
  const name = typed.trim();
  const canAdd = name !== '' && !names.includes(name);
  return (
    <div ref={form} className={cx(view.area, styles.view)} role="region" aria-label="Environments">
      <header className={view.head}>
        <div>
          <h2>Environments</h2>
          <p>An empty field has the common value. An apply uses the environment that names its cluster.</p>
        </div>
        <form
          className="line"
          onSubmit={(event) => {
            event.preventDefault();
            if (!canAdd) return;
            useDesign.getState().change(putEnvironment(design, { name }));
            setTyped('');
          }}
        >
          <Input aria-label="Name of a new environment" placeholder="staging" value={typed} onChange={setTyped} />
          <Button type="submit" icon="plus" isDisabled={!canAdd}>
            Add environment
          </Button>
        </form>
      </header>
      <Comparison plan={{ id, design }} />
      {names.length === 0 ? (
        <EmptyState icon="split" title="No environments yet">
          Every cluster gets the same streams and consumers. Add an environment to give it other replicas, limits,
          placement or retention.
        </EmptyState>
      ) : (
        <ValuesTable design={design} />
      )}
    </div>
  );
}
