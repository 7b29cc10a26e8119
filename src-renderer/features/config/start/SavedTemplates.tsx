import type { ConfigTemplate } from '#features/stream/model/template.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { cx } from '#renderer/ui/cx.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import styles from './StartFrame.module.css';
import { StartSection } from './StartFrame.tsx';

interface SavedTemplatesProps {
  kind: ConfigTemplate['kind'];
  onBegin: (template: ConfigTemplate) => void;
}

/**
 * Lists the templates that the user has saved; renders nothing if there are none. After a removal, a toast offers to
 * undo it.
 */
export function SavedTemplates({ kind, onBegin }: SavedTemplatesProps) {
  const host = useHost();
  const saved = (useTopic('template.list', null) ?? []).filter((item) => item.kind === kind);
  if (saved.length === 0) return null;
  const remove = async (template: ConfigTemplate) => {
    await host.call('template.remove', { kind, name: template.name });
    const { savedAt: _savedAt, ...kept } = template;
    toast({
      tone: 'plain',
      icon: 'file',
      title: `Template ${template.name} removed`,
      action: { label: 'Undo', run: () => void host.call('template.save', kept) },
    });
  };
  return (
    <StartSection title="Or start from one of your templates">
      <ul className={cx(styles.cards, styles.small)}>
        {saved.map((item) => (
          <li key={item.name} className={styles.kept}>
            <button type="button" className={styles.card} onClick={() => onBegin(item)}>
              <b>{item.name}</b>
              <span className="mono">{summaryOf(item.config)}</span>
            </button>
            <IconButton
              icon="close"
              size="sm"
              className={styles.remove}
              label={`Remove the template ${item.name}`}
              onPress={() => void remove(item)}
            />
          </li>
        ))}
      </ul>
    </StartSection>
  );
}

/** Summarizes a template in one line: the name of its stream or consumer, and up to three subjects or filters. */
function summaryOf(config: Readonly<Record<string, unknown>>): string {
  const name = config['name'] ?? config['durable_name'];
  const subjects = config['subjects'] ?? config['filter_subjects'] ?? config['filter_subject'];
  const parts = [name, ...(Array.isArray(subjects) ? subjects.slice(0, 3) : [subjects])];
  return parts.filter((part): part is string => typeof part === 'string' && part !== '').join('  ');
}
