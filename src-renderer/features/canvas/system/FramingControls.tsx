import { useId, useMemo, useState } from 'react';
import { kindAndName, type ElementId, type System } from '#features/design/model/system/system.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { FilterInput } from '#renderer/ui/FilterInput.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import type { Framing } from './framing.ts';
import styles from './SystemView.module.css';

interface FramingControlsProps {
  system: System;
  by: Framing['by'];
  onReframe: (next: Partial<Framing>) => void;
}

const MAX_FOUND = 12;

/** The layout switch and the search field of the system map. They sit at the right end of the bar above the canvas. */
export function FramingControls({ system, by, onReframe }: FramingControlsProps) {
  return (
    <div className={styles.framing}>
      <Segmented
        label="Lay out"
        size="sm"
        options={[
          { id: 'flow', label: 'By flow' },
          { id: 'domain', label: 'By domain' },
          { id: 'service', label: 'By service' },
        ]}
        value={by}
        onChange={(next) => onReframe({ by: next })}
      />
      <Find system={system} by={by} onReframe={onReframe} />
    </div>
  );
}

/** A breadcrumb of the parts of the system that the user has zoomed into. A click goes back to that level. */
export function Trail({ trail, onReframe }: Pick<Framing, 'trail'> & Pick<FramingControlsProps, 'onReframe'>) {
  if (trail.length === 0) return null;
  const steps = [{ label: 'Whole system' }, ...trail];
  return (
    <nav className={styles.trail} aria-label="Part of the system">
      {steps.slice(0, -1).map(({ label }, at) => (
        <span key={at} className="line">
          <Button size="sm" variant="quiet" onPress={() => onReframe({ trail: trail.slice(0, at) })}>
            {label}
          </Button>
          <Icon name="chevron-right" size={12} />
        </span>
      ))}
      <strong aria-current="location">{steps.at(-1)?.label}</strong>
    </nav>
  );
}

/** The search field of the system map. Enter zooms into the first match. */
function Find({ system, by, onReframe }: FramingControlsProps) {
  const list = useId();
  const [typed, setTyped] = useState('');
  const found = useMemo(() => {
    const wanted = typed.trim().toLowerCase();
    if (wanted === '') return [];
    const all = new Set<ElementId>([
      ...system.services.map(({ name }) => `service ${name}` as const),
      ...system.subjects.map(({ domain }) => `domain ${domain}` as const),
      ...system.stores.map(({ name }) => `stream ${name}` as const),
      ...system.subjects.map(({ name }) => `subject ${name}` as const),
    ]);
    return [...all].filter((element) => element.toLowerCase().includes(wanted)).slice(0, MAX_FOUND);
  }, [system, typed]);
  const go = (element: ElementId | undefined) => {
    if (element === undefined) return;
    onReframe({ by: by === 'flow' ? by : 'domain', trail: [{ label: kindAndName(element)[1], holds: [element] }] });
    setTyped('');
  };
  return (
    <>
      <FilterInput
        label="Find on the map"
        placeholder="Find"
        size="sm"
        className={styles.find}
        list={list}
        value={typed}
        aria-invalid={typed.trim() !== '' && found.length === 0}
        onChange={setTyped}
        onKeyDown={(event) => event.key === 'Enter' && go(found.find((element) => element === typed) ?? found[0])}
      />
      <datalist id={list}>
        {found.map((element) => (
          <option key={element} value={element}>
            {element}
          </option>
        ))}
      </datalist>
    </>
  );
}
