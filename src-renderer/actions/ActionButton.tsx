import { memo, useState, type ReactNode } from 'react';
import { shallow } from 'zustand/shallow';
import { Button } from '#renderer/ui/Button.tsx';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import type { Action } from './action.ts';
import styles from './ActionButton.module.css';
import { runAction } from './run-action.ts';
import { useAvailability, useToolsNow } from './use-action.ts';

interface ActionButtonProps<C> {
  action: Action<C>;
  context: C;
  variant?: 'outline' | 'primary' | 'quiet';
  size?: 'sm' | 'md' | 'lg';
  /**
   * Which text of the action the button shows. `label` is the verb alone, for places where the action's object is
   * already visible.
   */
  words?: 'title' | 'label';
  withIcon?: boolean;
  className?: string | undefined;
  'data-point'?: string | undefined;
}

/**
 * A button for an action. When disabled, it shows the reason. If the action's kind is `hold`, the user must press and
 * hold it.
 */
export function ActionButton<C>(props: ActionButtonProps<C>) {
  return <DrawnButton {...props} title={props.action.title(props.context)} />;
}

type DrawnButtonProps<C> = ActionButtonProps<C> & { title: string };

/** A memoized `PlainButton`, because screens with live figures render several times a second. */
const DrawnButton = memo(PlainButton, isSame) as typeof PlainButton;

function isSame<C>({ context: a, ...before }: DrawnButtonProps<C>, { context: b, ...next }: DrawnButtonProps<C>) {
  return shallow(a, b) && shallow(before, next);
}

function PlainButton<C>({
  action,
  context,
  variant = 'outline',
  size = 'md',
  words = 'title',
  withIcon = true,
  className,
  'data-point': point,
  title,
}: DrawnButtonProps<C>) {
  const tools = useToolsNow();
  const [isBusy, setBusy] = useState(false);
  const available = useAvailability(action, context);
  const label = words === 'label' ? (action.label ?? title) : title;

  if (action.kind === 'hold')
    return (
      <Why reason={available}>
        <HoldButton
          label={label}
          hint={title.charAt(0).toLowerCase() + title.slice(1)}
          doneLabel={action.done}
          appearance={variant === 'quiet' ? 'plain' : 'outline'}
          size={size}
          isDisabled={available !== true}
          onHeld={() => runAction(action, context, tools())}
          className={className}
          data-point={point}
        />
      </Why>
    );

  const press = async () => {
    setBusy(true);
    await runAction(action, context, tools()).catch(() => {});
    setBusy(false);
  };
  return (
    <Why reason={available}>
      <Button
        variant={variant}
        size={size}
        {...(withIcon ? { icon: action.icon } : {})}
        busy={isBusy}
        isDisabled={available !== true}
        {...(label === title ? {} : { 'aria-label': title })}
        onPress={() => void press()}
        className={className}
        {...(point === undefined ? {} : { 'data-point': point })}
      >
        {label}
      </Button>
    </Why>
  );
}

/** Explains why a button is disabled: on hover, and to assistive technology. */
function Why({ reason, children }: { reason: true | string; children: ReactNode }) {
  if (reason === true) return children;
  return (
    <span title={reason} className={styles.why}>
      {children}
      <span className="visually-hidden">{reason}</span>
    </span>
  );
}
