import { formatOutcome } from '#features/diagnosis/model/publish/format-outcome.ts';
import { firstMessageOf, type PublishDraft } from '#features/message/model/publish-draft.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import styles from '../PublishDrawer.module.css';

/** A debounce delay, so that no request is sent for a half-typed subject. */
const QUIET_MS = 400;

/**
 * Predicts what the stream will do with the message, such as store or refuse it. `meanwhile` is the text to show until
 * the prediction arrives.
 */
export function Forecast({ draft, meanwhile }: { draft: PublishDraft; meanwhile: string }) {
  const { answer, isCurrent } = useAnswer('diagnosis.publish', firstMessageOf(draft), { quietMs: QUIET_MS });
  const outcome = isCurrent ? answer?.outcome : undefined;
  const isStored = outcome?.at === 'stored' && outcome.goneFor === null;
  const mayDelete = answer?.checks.some(
    ({ code, result }) => code === 'publish.deletes-older' && result === 'not-checked',
  );
  const isSure = isStored && outcome.unless === undefined && outcome.deletes === undefined && !mayDelete;
  const others = outcome?.at === 'unheard' && !outcome.unless ? ' Only current subscribers receive it.' : '';
  return (
    <p className={styles.note}>
      <Icon
        name={isSure ? 'check' : isStored || outcome === undefined || outcome.at === 'unknown' ? 'info' : 'warn'}
        size={14}
      />
      <SafeText text={outcome === undefined ? meanwhile : `${formatOutcome(outcome)}${others}`} />
    </p>
  );
}
