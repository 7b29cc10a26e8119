import { useSyncExternalStore } from 'react';
import { Button } from './Button.tsx';
import { cx } from './cx.ts';
import { Icon, type IconName } from './Icon.tsx';
import { IconButton } from './IconButton.tsx';
import styles from './Toast.module.css';
import { currentToasts, dismissToast, pauseToast, resumeToast, subscribeToasts, type ToastValue } from './toasts.ts';
import { withCode } from './with-code.tsx';

/** The corner where toasts appear, at the foot of the screen. Mounted once by the shell. */
export function ToastRegion() {
  const toasts = useSyncExternalStore(subscribeToasts, currentToasts);
  return (
    // The attribute tells React Aria to keep the toasts accessible while a dialog is open.
    <section
      data-react-aria-top-layer="true"
      className={styles.region}
      aria-label="Notifications"
      aria-live="polite"
      aria-relevant="additions"
    >
      {toasts.map((toast) => (
        <Toast key={toast.id} value={toast} />
      ))}
    </section>
  );
}

function Toast({ value }: { value: ToastValue }) {
  const isPersistent = value.tone === 'down';
  const pause = () => pauseToast(value.id);
  const resume = () => {
    if (!isPersistent) resumeToast(value.id);
  };
  return (
    <div
      className={cx(styles.toast, styles[value.tone])}
      data-tone={value.tone}
      onPointerEnter={pause}
      onPointerLeave={resume}
      onFocus={pause}
      onBlur={resume}
    >
      <Icon name={value.icon ?? iconOfTone[value.tone]} className={styles.icon} />
      <div className={styles.words}>
        <div className="fw-semi">{value.title}</div>
        {value.text && <div className="text-2 fs-12">{withCode(value.text)}</div>}
      </div>
      {value.action && (
        <Button
          variant="quiet"
          size="sm"
          className="text-accent"
          onPress={() => {
            value.action?.run();
            dismissToast(value.id);
          }}
        >
          {value.action.label}
        </Button>
      )}
      <IconButton icon="close" label="Dismiss" size="sm" onPress={() => dismissToast(value.id)} />
    </div>
  );
}

const iconOfTone: Record<ToastValue['tone'], IconName> = { plain: 'info', down: 'down', late: 'warn' };
