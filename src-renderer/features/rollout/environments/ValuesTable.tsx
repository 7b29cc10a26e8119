import { useState } from 'react';
import { connectionName } from '#basics/nats/connection-name.ts';
import { isSameValue } from '#features/config/model/config-diff.ts';
import { consumerFields } from '#features/config/model/consumer/index.ts';
import { streamFields } from '#features/config/model/stream/index.ts';
import { consumerName, type Design, type PlannedEnvironment } from '#features/design/model/document.ts';
import type { EditStep } from '#features/design/model/edit/change.ts';
import {
  LAB,
  NAMING_FIELDS,
  ownValues,
  putEnvironment,
  removeEnvironment,
  withValues,
  type Configured,
} from '#features/design/model/environment.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import { ConfigValue, type AnyField } from '#renderer/features/design/inspector/ConfigValue.tsx';
import { useTopic } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { count } from '#renderer/ui/figures.ts';
import { FilterInput } from '#renderer/ui/FilterInput.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Menu } from '#renderer/ui/Menu.tsx';
import { Panel } from '#renderer/ui/Panel.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import styles from './environments.module.css';

interface Entry {
  list: 'streams' | 'consumers';
  at: number;
  name: string;
  item: Configured;
}

/** The fields that always have a row. */
const USUAL = { streams: ['num_replicas', 'max_age', 'max_bytes'], consumers: [] as string[] };
const FIELDS: Record<Entry['list'], readonly AnyField[]> = { streams: streamFields, consumers: consumerFields };
const MAX_SHOWN = 40;
const NONE = ' ';

/**
 * The table for editing configuration values per environment. It shows them next to the values that all environments
 * share.
 */
export function ValuesTable({ design }: { design: Design }) {
  const [wanted, setWanted] = useState('');
  const { environments = [] } = design;
  const entries = [
    ...design.streams.map((item, at): Entry => ({ list: 'streams', at, item, name: item.name })),
    ...design.consumers.map((item, at): Entry => ({
      list: 'consumers',
      at,
      item,
      name: `${item.stream}/${consumerName(item)}`,
    })),
  ].filter(({ name }) => name.toLowerCase().includes(wanted.trim().toLowerCase()));
  return (
    <Panel
      title="Values"
      end={
        <FilterInput
          label="Filter streams and consumers"
          placeholder="Stream or consumer"
          value={wanted}
          onChange={setWanted}
        />
      }
    >
      <table className={styles.values}>
        <thead>
          <tr>
            <th scope="col">
              <div className={styles.name}>Field</div>
            </th>
            <th scope="col">
              <div className={styles.name}>Common</div>
            </th>
            {environments.map((environment) => (
              <Head key={environment.name} design={design} environment={environment} />
            ))}
          </tr>
        </thead>
        {entries.slice(0, MAX_SHOWN).map((entry) => (
          <Rows
            key={`${entry.list} ${entry.name}`}
            entry={entry}
            names={environments.map((environment) => environment.name)}
          />
        ))}
      </table>
      {entries.length > MAX_SHOWN && (
        <p className="text-3 fs-12">{count(entries.length - MAX_SHOWN)} more. Use the filter to find them.</p>
      )}
    </Panel>
  );
}

function Head({ design, environment }: { design: Design; environment: PlannedEnvironment }) {
  const { connection, ...rest } = environment;
  const labels = (useTopic('connection.list', null) ?? []).map(({ id }) => connectionName(id));
  const { change } = useDesign.getState();
  return (
    <th scope="col">
      <div className={styles.name}>
        {environment.name}
        <IconButton
          icon="trash"
          size="sm"
          label={`Remove ${environment.name} and its values`}
          onPress={() => change(removeEnvironment(design, environment.name))}
        />
      </div>
      <Select
        label={`Cluster of ${environment.name}`}
        size="sm"
        className={styles.whole}
        options={[...new Set([NONE, LAB, ...labels, connection ?? NONE])].map((id) => ({
          id,
          label: id === NONE ? 'No cluster' : id === LAB ? 'On the local cluster' : `On ${id}`,
        }))}
        value={connection ?? NONE}
        onChange={(next) => change(putEnvironment(design, next === NONE ? rest : { ...rest, connection: next }))}
      />
    </th>
  );
}

function Rows({ entry: { list, at, item, name }, names }: { entry: Entry; names: readonly string[] }) {
  const [added, setAdded] = useState<readonly string[]>([]);
  const shown = new Set([...USUAL[list], ...names.flatMap((name) => Object.keys(ownValues(item, name))), ...added]);
  const fields = FIELDS[list].filter((field) => !NAMING_FIELDS.has(field.name));
  const take = (environment: string | null, field: AnyField, entered: unknown) => {
    const value = entered ?? afterClearing(item, environment, field);
    const step = { list, at, remove: 1, insert: [withValues(item, environment, { [field.name]: value })] } as EditStep;
    useDesign.getState().change({ title: `Change ${field.name} of ${name}`, steps: [step] });
  };
  const others = fields.filter((field) => !shown.has(field.name));
  return (
    <tbody>
      <tr>
        <th scope="rowgroup" colSpan={names.length + 2} aria-label={name}>
          <span className="line">
            <span className="mono fw-semi">{name}</span>
            <Menu
              label={`More fields of ${name}`}
              groups={[
                {
                  entries: others.map((field) => ({
                    id: field.name,
                    label: field.label,
                    onSelect: () => setAdded([...added, field.name]),
                  })),
                },
              ]}
            >
              <Button size="sm" variant="quiet" icon="plus" aria-label={`Add a field of ${name}`}>
                Field
              </Button>
            </Menu>
          </span>
        </th>
      </tr>
      {fields
        .filter((field) => shown.has(field.name))
        .map((field) => (
          <tr key={field.name}>
            <th scope="row">{field.label}</th>
            {[null, ...names].map((environment) => {
              const own = ownValues(item, environment)[field.name];
              return (
                <td key={environment} className={own === undefined ? undefined : styles.own}>
                  <ConfigValue
                    isCell
                    field={field}
                    label={`${field.label} of ${name}${environment === null ? ', common' : ` in ${environment}`}`}
                    value={environment === null ? item[field.name] : own}
                    otherwise={environment === null ? undefined : item[field.name]}
                    onTake={(value) => take(environment, field, value)}
                  />
                </td>
              );
            })}
          </tr>
        ))}
    </tbody>
  );
}

/**
 * What a cleared cell leaves in the design. If no value would remain, that is the server's default, because an apply
 * keeps the cluster's value of a field that the design leaves out. A second clearing leaves the field out.
 */
function afterClearing(item: Configured, environment: string | null, { name, default: usual }: AnyField): unknown {
  if (environment !== null && item[name] !== undefined) return undefined;
  const before = environment === null ? item[name] : ownValues(item, environment)[name];
  return before === undefined || isSameValue(before, usual) ? undefined : (usual ?? undefined);
}
