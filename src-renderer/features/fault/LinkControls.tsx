import { useState } from 'react';
import type { FaultDirection, Injection } from '#broker/cluster/fault/model/fault.ts';
import { ActionButton, availability, menuEntry, useActionTools } from '#renderer/actions/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Menu } from '#renderer/ui/Menu.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { clearFault } from './clear-actions.ts';
import styles from './faults.module.css';
import { FaultSliders } from './FaultSliders.tsx';
import { blackHoleLink, cutLink, holdLink, shapeLink } from './link-actions.ts';
import { directionNames, directionsOn, type LinkTarget } from './link-target.ts';
import { readLink, type LinkFaults } from './read-link.ts';

interface LinkControlsProps {
  target: LinkTarget;
  /** The active faults: now, or at the past moment that is selected on the timeline. */
  injections: readonly Injection[];
  /**
   * Which buttons for blocking traffic to show: `all` shows Cut, Black hole and Hold, and `hold` shows only Hold. The
   * node inspector passes `hold`, because its Isolate control already offers a cut and a black hole.
   */
  stops?: 'all' | 'hold';
}

/**
 * The controls that inject faults on a link. The user chooses a direction, and can then set a delay or a bandwidth
 * limit, cut the link, make it a black hole, or hold back its data.
 */
export function LinkControls({ target, injections, stops = 'all' }: LinkControlsProps) {
  const { world } = useActionTools();
  const [direction, setDirection] = useState<FaultDirection>('both');
  const faults = readLink(injections, target);
  const names = directionNames(target);
  const shaping = { kind: 'link.latency', ms: 1, jitterMs: 0 } as const;
  const isOff = availability(shapeLink, { target, direction, shaping }, world) !== true;
  return (
    <>
      <div className={styles.directionRow}>
        <span className="fs-12 fw-semi">Direction</span>
        <Segmented
          label="Direction"
          size="sm"
          value={direction}
          onChange={setDirection}
          isDisabled={isOff}
          options={[
            { id: 'both', label: 'Both' },
            { id: 'forward', label: names.forward },
            { id: 'backward', label: names.backward },
          ]}
        />
      </div>
      <FaultSliders target={target} direction={direction} faults={faults} isOff={isOff} />
      <div className={styles.buttons}>
        {stops === 'all' && (
          <>
            <CutButton target={target} faults={faults} />
            <BlackHoleButton target={target} faults={faults} />
          </>
        )}
        <HoldButton target={target} faults={faults} direction={direction} />
      </div>
    </>
  );
}

interface StopProps {
  target: LinkTarget;
  faults: LinkFaults;
}

function CutButton({ target, faults }: StopProps) {
  const own = faults.all.find((item) => item.recipe.kind === 'link.cut');
  const label = target.at === 'client' ? 'Cut clients' : target.at === 'site' ? `Cut ${target.from} off` : 'Cut link';
  if (!own) return <ActionButton action={{ ...cutLink, label }} context={{ target }} words="label" />;
  return <ActionButton action={{ ...clearFault, icon: 'link', label: 'End cut' }} context={own} words="label" />;
}

function BlackHoleButton({ target, faults }: StopProps) {
  const own = faults.all.find((item) => item.recipe.kind === 'link.black-hole');
  if (!own) return <ActionButton action={blackHoleLink} context={{ target }} words="label" />;
  return <ActionButton action={{ ...clearFault, icon: 'link', label: 'End black hole' }} context={own} words="label" />;
}

/**
 * The button that holds back a link's data in the chosen direction. If `direction` is `both`, it opens a menu in which
 * the user picks one direction.
 */
function HoldButton({ target, faults, direction }: StopProps & { direction: FaultDirection }) {
  const tools = useActionTools();
  const own = faults.all.find(
    (item) =>
      item.recipe.kind === 'link.hold' &&
      (direction === 'both' || directionsOn(item, target).some((linkDirection) => linkDirection === direction)),
  );
  if (own)
    return <ActionButton action={{ ...clearFault, icon: 'play', label: 'End hold' }} context={own} words="label" />;
  if (direction !== 'both') return <ActionButton action={holdLink} context={{ target, way: direction }} />;
  const entries = (['forward', 'backward'] as const).map((linkDirection) => ({
    ...menuEntry(holdLink, { target, way: linkDirection }, tools),
    id: linkDirection,
  }));
  const isOff = entries.every((entry) => entry.isDisabled);
  return (
    <Menu label="Hold one way" groups={[{ entries }]}>
      <Button trailing="chevron-down" isDisabled={isOff}>
        Hold one way
      </Button>
    </Menu>
  );
}
