import { formatLimits, setLimits } from '#broker/cluster/limits/model/limit-text.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { useFreshAnswer, useTopic } from '#renderer/host/index.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { bytes, count } from '#renderer/ui/figures.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import styles from './ClusterList.module.css';
import { copyToLab } from './copy-to-lab.tsx';

/** The usage and limits of the account that this window is logged in to. */
export function Account() {
  const target = useTopic('site.state', null);
  const isOpen = target?.kind === 'remote' && target.at === 'open';
  const streams = useTopic('stream.list', null) ?? [];
  const version = streams.map((stream) => `${stream.bytes} ${stream.consumers}`).join();
  const { answer, error } = useFreshAnswer('site.account', isOpen ? null : undefined, version);
  if (!isOpen) return null;
  const tiers = Object.entries(answer?.tiers ?? {});
  const used = (context: { used: number; most: number | null }, show: (value: number) => string) =>
    tiers.length > 0
      ? show(context.used)
      : `${show(context.used)} ${context.most === null ? '(no limit)' : `of ${show(context.most)}`}`;
  return (
    <section className={styles.block} aria-labelledby="account">
      <header className={styles.head}>
        <h2 id="account">Account on {target.connection.label}</h2>
        <ActionButton action={copyToLab} context={{ stream: null }} words="title" />
      </header>
      {error && <ErrorNote error={error} />}
      {answer && (
        <div className={styles.facts}>
          <Facts
            rows={[
              answer.user !== null && ['User', <SafeText key="user" text={answer.user} />],
              answer.account !== null && ['Account', <SafeText key="account" text={answer.account} />],
              answer.domain !== null && ['JetStream domain', answer.domain],
              ['Streams', used(answer.streams, count)],
              ['Consumers', formatConsumers(answer.consumers)],
              ['File storage', used(answer.storage, bytes)],
              ['Memory storage', used(answer.memory, bytes)],
              setLimits(answer.limits).length > 0 && ['Limits', formatLimits(answer.limits)],
              ...tiers.map(([tier, limits]) => [`Limits of ${tier}`, formatLimits(limits)] as const),
              ['API requests', `${count(answer.requests.total)}, ${count(answer.requests.errors)} of them failed`],
            ]}
          />
        </div>
      )}
    </section>
  );
}

function formatConsumers({ used, most }: { used: number; most: number | null }): string {
  return most === null ? count(used) : `${count(used)}, at most ${count(most)} for each stream`;
}
