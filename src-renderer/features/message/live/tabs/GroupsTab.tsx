import type { QueueGroup } from '#features/message/model/live.ts';
import { useTopic } from '#renderer/host/index.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { count, percent } from '#renderer/ui/figures.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import styles from './tabs.module.css';

/** Lists the cluster's queue groups with their members, and each member's share of the delivered messages. */
export function GroupsTab() {
  const groups = useTopic('live.queueGroups', null);
  const own = groups?.filter(isOwn) ?? [];
  const others = groups?.filter((group) => !isOwn(group)) ?? [];
  return (
    <>
      {groups !== undefined && others.length === 0 && (
        <Section>
          <EmptyState icon="users" title="No queue groups">
            In a queue group, only one member receives each message. To try it, subscribe to a subject with a queue
            group.
          </EmptyState>
        </Section>
      )}
      <Groups groups={others} />
      {own.length > 0 && (
        <details className={styles.own}>
          <summary>Jetlab’s own, {own.length}</summary>
          <Groups groups={own} />
        </details>
      )}
    </>
  );
}

/** Whether a queue group is one of Jetlab's own, for example for observing the servers' Raft messages. */
function isOwn({ group }: QueueGroup): boolean {
  return group.startsWith('jetlab-');
}

function Groups({ groups }: { groups: readonly QueueGroup[] }) {
  return groups.map((group) => <Group key={`${group.group} ${group.subject}`} group={group} />);
}

function Group({ group: { group, subject, members } }: { group: QueueGroup }) {
  const all = members.reduce((sum, member) => sum + member.messages, 0);
  const nodes = new Set(members.map((member) => member.node)).size;
  return (
    <Section title={<span className="mono">{group}</span>} end={<span className="mono">{subject}</span>}>
      <ul className="grid gap-6" aria-label={`Members of ${group} on ${subject}`}>
        {members.map((member) => {
          const share = all === 0 ? 0 : member.messages / all;
          return (
            <li key={`${member.node} ${member.cid} ${member.sid}`} className={styles.member}>
              <span className={styles.who}>
                <b>{member.isOwn ? 'Jetlab' : (member.name ?? 'no name')}</b> {member.node}, client {member.cid}
              </span>
              <span className={styles.share}>
                <i style={{ transform: `scaleX(${share})` }} />
              </span>
              <span className={styles.figure}>
                {percent(share * 100)} <small>{count(member.messages)}</small>
              </span>
            </li>
          );
        })}
      </ul>
      <p className={styles.foot}>
        {count(all)} delivered since they subscribed.
        {nodes > 1 && ' Each node prefers its own clients, so members may receive different shares.'}
      </p>
    </Section>
  );
}
