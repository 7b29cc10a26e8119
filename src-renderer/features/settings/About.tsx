import { useEffect, useState } from 'react';
import type { AppInfo } from '#features/settings/model/settings.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { useCall, useHost, useTopic } from '#renderer/host/index.ts';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { Facts } from '#renderer/ui/Facts.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import styles from './SettingsScreen.module.css';
import { showDiagnostics } from './show-diagnostics.tsx';

const hosts: Record<AppInfo['host'], string> = {
  desktop: 'Desktop app',
  web: 'Web host on loopback',
  cli: 'Command line (jetlab up)',
};

/**
 * The settings section that shows the versions, how the nats-server binary was verified, and Jetlab's paths on disk.
 */
export function About() {
  const host = useHost();
  const program = useTopic('lab.snapshot', null)?.program;
  const [info, setInfo] = useState<AppInfo | null>(null);
  useEffect(() => {
    // Ignore a failure, which only leaves out the rows that need this info. The connection banner shows the reason.
    host.call('app.info', null).then(setInfo, () => {});
  }, [host]);
  const isAttached = useTopic('window.value', null)?.endsCluster === false;
  return (
    <section className={styles.block} aria-labelledby="about">
      <h2 id="about">About</h2>
      <div className={cx(styles.panel, styles.facts)}>
        <Facts
          rows={[
            info && ['Jetlab', <CopyValue key="v" value={info.version} />],
            info && ['Host', `${hosts[info.host]}, pid ${info.pid}${isAttached ? ', started by another process' : ''}`],
            info && ['Node', info.node],
            info && ['Workspace', <CopyValue key="w" value={info.workspace} label="workspace folder" />],
            info && ['Database', <CopyValue key="d" value={info.database} label="database path" />],
            program && ['nats-server', <CopyValue key="s" value={program.version} />],
            program && ['Program', <CopyValue key="p" value={program.path} label="nats-server path" />],
            program && ['Verified by', program.verification],
            program && [
              'SHA-256',
              <CopyValue key="h" value={program.sha256} label="SHA-256">
                {program.sha256.slice(0, 16)}…
              </CopyValue>,
            ],
          ]}
        />
        {info?.releases && <ReleaseSwitch site={info.releases} />}
        <ActionButton action={showDiagnostics} context={null} />
      </div>
    </section>
  );
}

/**
 * The switch that turns on the daily check for new Jetlab releases. It is shown only in release packages, because other
 * builds are updated by whoever built them.
 */
function ReleaseSwitch({ site }: { site: string }) {
  const isOn = useTopic('settings.value', null)?.looksForReleases ?? false;
  const update = useCall('settings.update');
  return (
    <Field label="New releases" layout="left" help={`Asks ${site} once a day. Sends nothing else.`}>
      {() => (
        <Switch isOn={isOn} onChange={(looksForReleases) => void update.call({ looksForReleases })}>
          <span className="visually-hidden">Tell me about new releases</span>
          {isOn ? 'On' : 'Off'}
        </Switch>
      )}
    </Field>
  );
}
