import { useEffect } from 'react';
import { KeyTable } from '#renderer/actions/index.ts';
import { AlertSettings } from '#renderer/features/health/index.ts';
import { LimitsSettings } from '#renderer/features/limits/index.ts';
import { useCall, useTopic } from '#renderer/host/index.ts';
import { currentTarget } from '#renderer/state/route.ts';
import { Slot } from '#renderer/state/slots.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { About } from './About.tsx';
import { ClusterSettings } from './ClusterSettings.tsx';
import { DesktopSettings } from './DesktopSettings.tsx';
import { MetricsSettings } from './MetricsSettings.tsx';
import styles from './SettingsScreen.module.css';
import { SettingsSection } from './SettingsSection.tsx';
import { ShellSettings } from './ShellSettings.tsx';
import { WindowSettings } from './WindowSettings.tsx';

/** The Settings screen. Each change takes effect at once, except for the limits, which are saved together. */
export function SettingsScreen() {
  const settings = useTopic('settings.value', null);
  const update = useCall('settings.update');
  const isLoaded = settings !== undefined;
  useEffect(() => {
    if (isLoaded && location.hash) document.getElementById(location.hash.slice(1))?.scrollIntoView();
  }, [isLoaded]);
  return (
    <div className="fill-column">
      <ScreenBar title="Settings" />
      <div className="scrolls">
        <div className={styles.column}>
          {update.error && <ErrorNote error={update.error} />}
          {settings ? (
            <>
              <WindowSettings settings={settings} onChange={(part) => void update.call(part)} />
              <ShellSettings />
              <ClusterSettings settings={settings} onChange={(part) => void update.call(part)} />
              {currentTarget() === null && (
                <SettingsSection id="limits" title="Limits of the lab">
                  <LimitsSettings />
                </SettingsSection>
              )}
              <SettingsSection id="alerts" title="Alerts">
                <AlertSettings settings={settings} onChange={(part) => void update.call(part)} />
              </SettingsSection>
              <DesktopSettings settings={settings} onChange={(part) => void update.call(part)} />
            </>
          ) : (
            <Skeleton height={200} />
          )}
          <MetricsSettings />
          <Slot name="settings.more" />
          <SettingsSection id="keys" title="Keyboard shortcuts">
            <KeyTable />
          </SettingsSection>
          <About />
        </div>
      </div>
    </div>
  );
}
