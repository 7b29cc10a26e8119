import { useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { valueText } from '#features/design/model/compare/value-text.ts';
import { environmentOn } from '#features/design/model/environment.ts';
import {
  isEqual,
  skippedOf,
  type EnvironmentRow,
  type EnvironmentTable,
} from '#features/rollout/model/apply/environments.ts';
import { pathOfDesign } from '#renderer/features/design/designer-path.ts';
import { saver } from '#renderer/features/design/document/design-saver.ts';
import { useCall, useTopic } from '#renderer/host/index.ts';
import { currentTarget, partsOf, usePath } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Panel } from '#renderer/ui/Panel.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import styles from '../namespace/namespace.module.css';
import { pathOfTab } from '../namespace/tabs.ts';
import { RepairDialog } from './RepairDialog.tsx';
import { LOCAL, sidesOf, type Plan, type Side } from './sides.ts';

const WORDS: Record<EnvironmentRow['presence'][number], [word: string, tone: string]> = {
  there: ['Exists', 'text-2'],
  missing: ['Missing', 'text-late'],
  unknown: ['Not known', 'text-3'],
};

/**
 * Compares clusters and the environments of a design in one table, with a column for each. The rows are their streams,
 * buckets, consumers, mappings and roles.
 */
export function Comparison({ plan }: { plan: Plan | null }) {
  const all = sidesOf(plan, useTopic('connection.list', null) ?? []);
  // Take the initial columns from the URL path, if it names any. That way the comparison keeps its columns when fixing
  // a difference switches the window to another cluster.
  const named = partsOf(usePath()).slice(plan ? 3 : 2);
  const [chosen, setChosen] = useState<ReadonlySet<string>>(
    () =>
      new Set(
        named.length > 0
          ? named
          : [
              currentTarget() ?? LOCAL.key,
              ...(plan ? [`design:${environmentOn(plan.design, currentTarget()) ?? ''}`] : []),
            ],
      ),
  );
  const compare = useCall('environment.compare');
  const [found, setFound] = useState<{ table: EnvironmentTable; sides: Side[] } | null>(null);
  const [repaired, setRepaired] = useState<EnvironmentRow | null>(null);
  const sides = all.filter(({ key }) => chosen.has(key));
  const choose = (key: string, isOn: boolean) =>
    setChosen(new Set(isOn ? [...chosen, key] : [...chosen].filter((item) => item !== key)));
  const compareNow = async (these: Side[] = sides) => {
    if (plan) await saver.flush();
    const table = await compare.call({ sites: these.map((side) => side.site) });
    setFound(table ? { table, sides: these } : null);
  };
  const here = plan ? pathOfDesign(plan.id, 'environments') : pathOfTab('environments');
  return (
    <>
      <Panel
        title="Compare environments"
        end={
          <Button
            variant="primary"
            busy={compare.isBusy}
            isDisabled={sides.length < 2 || sides.length > 10}
            onPress={() => void compareNow()}
          >
            Compare
          </Button>
        }
      >
        <div className={styles.form}>
          {all.map(({ key, label }) => (
            <Checkbox key={key} isOn={chosen.has(key)} onChange={(isOn) => choose(key, isOn)}>
              {label}
            </Checkbox>
          ))}
        </div>
        <p className="text-3 fs-12">
          {all.length === 1
            ? 'There is no other connection yet. Add one under Connect > Other clusters.'
            : 'Choose two to ten. Comparing changes nothing.'}
        </p>
      </Panel>
      {compare.error && <ErrorNote error={compare.error} />}
      {found && <Differences {...found} onRepair={setRepaired} />}
      {found && repaired && (
        <RepairDialog
          row={repaired}
          sides={found.sides}
          path={[here, ...found.sides.map(({ key }) => encodeURIComponent(key))].join('/')}
          onRepaired={() => void compareNow(found.sides)}
          onClose={() => setRepaired(null)}
        />
      )}
    </>
  );
}

interface DifferencesProps {
  table: EnvironmentTable;
  sides: readonly Side[];
  onRepair: (row: EnvironmentRow) => void;
}

function Differences({ table: { environments, rows }, sides, onRepair }: DifferencesProps) {
  const [hasAll, setAll] = useState(false);
  const different = rows.filter((row) => !isEqual(row));
  const shown = hasAll ? rows : different;
  const skipped = skippedOf(rows);
  const isWhole =
    skipped.length === 0 &&
    environments.every(({ error }) => error === null) &&
    rows.every(({ presence }) => !presence.includes('unknown'));
  const none = isWhole ? 'No differences' : 'No differences in what was compared';
  return (
    <>
      {environments.map(({ label, error }) => error && <ErrorNote key={label} error={error as ErrorData} />)}
      <Panel
        title={different.length === 0 ? none : counted(different.length, 'difference')}
        end={
          <Switch isOn={hasAll} onChange={setAll}>
            Show what is the same too
          </Switch>
        }
      >
        {shown.length > 0 && (
          <table className={styles.table}>
            <TableHead titles={['', ...sides.map(({ label }) => label), 'Repair']} />
            <tbody>
              {shown.map((row) => (
                <Rows key={`${row.kind} ${row.name}`} row={row} onRepair={onRepair} />
              ))}
            </tbody>
          </table>
        )}
        {skipped.map((text) => (
          <p key={text} className="text-2 fs-12">
            {text}
          </p>
        ))}
      </Panel>
    </>
  );
}

function Rows({ row, onRepair }: { row: EnvironmentRow } & Pick<DifferencesProps, 'onRepair'>) {
  const { kind, name, presence, fields } = row;
  return (
    <>
      <tr>
        <th scope="row">
          {kind} <span className="mono fw-semi">{name}</span>
        </th>
        {presence.map((item, at) => (
          <td key={at} className={WORDS[item][1]}>
            {WORDS[item][0]}
          </td>
        ))}
        <td rowSpan={fields.length + 1}>
          {!isEqual(row) && (
            <Button size="sm" aria-label={`Repair ${kind} ${name}`} onPress={() => onRepair(row)}>
              Repair …
            </Button>
          )}
        </td>
      </tr>
      {fields.map(({ field, values }) => (
        <tr key={field}>
          <td className={`mono text-3 ${styles.field}`}>{field}</td>
          {values.map((value, at) => (
            <td key={at} className="mono">
              {presence[at] === 'there' ? valueText(field, value) : ''}
            </td>
          ))}
        </tr>
      ))}
    </>
  );
}
