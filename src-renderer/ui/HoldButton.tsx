import { useId, useRef } from 'react';
import { Tooltip as AriaTooltip, TooltipTrigger } from 'react-aria-components/Tooltip';
import { cx } from './cx.ts';
import styles from './HoldButton.module.css';
import { Icon } from './Icon.tsx';
import tooltip from './Tooltip.module.css';
import { useHold } from './use-hold.ts';

interface HoldButtonProps {
  /** The button's text, which should be a verb, such as "Kill −9". */
  label: string;
  /** The action and its target, for the hint: "kill n1" gives "Hold to kill n1". */
  hint: string;
  /** The label shown after success: "Killed". Without one, the button immediately returns to its normal state. */
  doneLabel?: string | undefined;
  /**
   * Called once the button has been held for 900 ms. If it rejects, the caller must show the error; the button does
   * not.
   */
  onHeld: () => void | Promise<unknown>;
  isDisabled?: boolean;
  /** `plain` has no border, for the row of buttons on a node's card. */
  appearance?: 'outline' | 'plain';
  size?: 'sm' | 'md' | 'lg';
  className?: string | undefined;
  'data-point'?: string | undefined;
}

/** A button for destructive actions. It acts only after being held for 900 ms with the pointer, Space or Enter. */
export function HoldButton({
  label,
  hint,
  doneLabel,
  onHeld,
  isDisabled = false,
  appearance = 'outline',
  size = 'md',
  className,
  'data-point': point,
}: HoldButtonProps) {
  const { state, handlers } = useHold(onHeld, isDisabled, doneLabel !== undefined);
  const button = useRef<HTMLButtonElement>(null);
  const describedBy = useId();
  const isHolding = state === 'holding';
  const iconSize = size === 'sm' ? 12 : 14;
  return (
    <>
      <button
        ref={button}
        type="button"
        disabled={isDisabled}
        data-state={state}
        data-point={point}
        aria-describedby={describedBy}
        className={cx(styles.hold, styles[appearance], size !== 'md' && styles[size], className)}
        onContextMenu={(event) => event.preventDefault()}
        {...handlers}
      >
        <span className={cx(styles.face, isHolding && styles.hidden)}>
          <Icon name={iconOf(state)} size={iconSize} />
          {state === 'done' ? (doneLabel ?? label) : label}
        </span>
        {/* The label shown while holding. It either has its space reserved or overlays the neighbouring elements, so that nothing moves when it appears. */}
        <span className={cx(styles.face, styles.holding, !isHolding && styles.hidden)} aria-hidden={!isHolding}>
          <span className={styles.bar} aria-hidden="true" />
          <Icon name="hold" size={iconSize} />
          Keep holding
        </span>
      </button>
      {/* The tooltip opens after a press that was too short, not on hover. `TooltipTrigger` is here only because React Aria's tooltip requires one. */}
      <TooltipTrigger isOpen={state === 'hint'}>
        <AriaTooltip className={tooltip.tooltip ?? ''} triggerRef={button} offset={6} placement="top">
          <span className={cx(tooltip.body, 'scales')}>
            <Icon name="info" size={14} />
            Hold to {hint}
          </span>
        </AriaTooltip>
      </TooltipTrigger>
      <span id={describedBy} hidden>
        Hold to {hint}
      </span>
    </>
  );
}

function iconOf(state: string) {
  if (state === 'done') return 'check';
  return state === 'working' ? 'waiting-arc' : 'hold';
}
