import type { Settings } from '#features/settings/model/settings.ts';
import { ActionButton, runAction, useToolsNow } from '#renderer/actions/index.ts';
import { makeEphemeral, makePersistent, resetLab } from '#renderer/actions/lab/index.ts';
import { VersionField } from '#renderer/features/cluster/version/index.ts';
import { resizeLab, shapeNow, SHAPES } from '#renderer/features/lab-state/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { Field } from '#renderer/ui/Field.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { PortField } from './PortField.tsx';
import styles from './SettingsScreen.module.css';

const LOG_SIZES = [16, 64, 256];

const SHORT: Record<string, string> = { regions: 'Regions', edge: 'Edge' };

interface ClusterSettingsProps {
  settings: Settings;
  onChange: (part: Partial<Settings>) => void;
}

/** The settings of the local cluster: its ports, whether it starts with the app, and its storage. */
export function ClusterSettings({ settings, onChange }: ClusterSettingsProps) {
  const lab = useTopic('lab.snapshot', null);
  const tools = useToolsNow();
  const isEphemeral = lab?.persistence === 'ephemeral';
  return (
    <section className={styles.block} aria-labelledby="cluster-settings">
      <h2 id="cluster-settings">Local cluster</h2>
      <div className={styles.panel}>
        <Field label="Start with the app" layout="left" help="The cluster starts when Jetlab opens.">
          {() => (
            <Switch isOn={settings.startWithApp} onChange={(startWithApp) => onChange({ startWithApp })}>
              <span className="visually-hidden">Start with the app</span>
              {settings.startWithApp ? 'On' : 'Off'}
            </Switch>
          )}
        </Field>
        <Field
          label="Call log"
          layout="left"
          help="Records each call of your programs for Live, in memory only. Switching it off drops the calls."
        >
          {() => (
            <span className="line gap-16">
              <Switch isOn={settings.callLog} onChange={(callLog) => onChange({ callLog })}>
                <span className="visually-hidden">Call log</span>
                {settings.callLog ? 'On' : 'Off'}
              </Switch>
              <Segmented
                label="Memory of the call log"
                options={LOG_SIZES.map((size) => ({ id: String(size), label: `${size} MB` }))}
                value={String(settings.callLogMegabytes)}
                isDisabled={!settings.callLog}
                onChange={(size) => onChange({ callLogMegabytes: Number(size) })}
              />
            </span>
          )}
        </Field>
        <Field
          label="Nodes"
          layout="left"
          help="Three survive the loss of one, five the loss of two. Streams and consumers move with the lab. For a shape of your own: jetlab resize FILE."
        >
          {() => (
            <Segmented
              label="Nodes"
              options={SHAPES.map(({ name }) => ({ id: name, label: SHORT[name] ?? name }))}
              value={shapeNow(lab)?.name ?? null}
              isDisabled={!lab}
              onChange={(id) => {
                const choice = SHAPES.find(({ name }) => name === id);
                if (choice) runAction(resizeLab, choice, tools()).catch(() => {});
              }}
            />
          )}
        </Field>
        <VersionField />
        <PortField value={settings.portBase} inUse={lab?.ports.base} onChange={(portBase) => onChange({ portBase })} />
        {lab?.ports.moved && (
          <Note kind="late">
            {lab.ports.moved.holder ?? 'Another program'} uses port {lab.ports.moved.port}. The cluster therefore uses
            the ports from {lab.ports.base} on.
          </Note>
        )}
        <Field
          label="Storage"
          layout="left"
          help={
            isEphemeral
              ? 'Ephemeral: the cluster starts empty, and Jetlab deletes its streams when it stops. Your persistent streams are kept.'
              : 'Persistent: streams survive a restart of the cluster and of the computer.'
          }
        >
          {() => <ActionButton action={isEphemeral ? makePersistent : makeEphemeral} context={null} />}
        </Field>
        <Field
          label="Reset"
          layout="left"
          help="Deletes the storage of all nodes, with all streams. The timeline is kept."
        >
          {() => <ActionButton action={resetLab} context={null} />}
        </Field>
      </div>
    </section>
  );
}
