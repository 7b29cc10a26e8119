import { useState } from 'react';
import type { NodeSnapshot } from '#broker/cluster/lab/model/node.ts';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { ConfigView } from './ConfigView.tsx';
import styles from './ConnectionsTab.module.css';
import { OwnConfig } from './OwnConfig.tsx';

const OWN = 'own';

/**
 * The tab that shows the effective configuration of a node, or of two nodes side by side, and the configuration lines
 * that the user has added.
 */
export function ConfigTab({ nodes }: { nodes: readonly NodeSnapshot[] }) {
  const [chosen, setChosen] = useState<string | null>(null);
  const [other, setOther] = useState('none');
  const node = nodes.find((n) => n.name === chosen) ?? nodes[0];
  if (!node) return null;
  const isOwn = chosen === OWN;
  const others = nodes.filter((n) => n.name !== node.name).map((n) => n.name);
  return (
    <div className="fill-column">
      <div className={styles.bar}>
        <Segmented
          label="Node"
          options={[...nodes.map((n) => ({ id: n.name, label: n.name })), { id: OWN, label: 'Your additions' }]}
          value={isOwn ? OWN : node.name}
          onChange={setChosen}
        />
        {!isOwn && (
          <Select
            label="Compare with"
            options={[
              { id: 'none', label: 'Compare with …' },
              ...others.map((name) => ({ id: name, label: `Compare with ${name}` })),
            ]}
            value={others.includes(other) ? other : 'none'}
            onChange={setOther}
            className={styles.compare}
          />
        )}
      </div>
      {isOwn ? (
        <OwnConfig />
      ) : (
        <ConfigView
          node={node.name}
          other={others.includes(other) ? other : null}
          startedAt={node.vitals?.startedAt ?? null}
        />
      )}
    </div>
  );
}
