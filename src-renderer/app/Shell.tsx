import { useEffect, useLayoutEffect, useRef, type RefObject } from 'react';
import { ContextMenus, KeyTable } from '#renderer/actions/index.ts';
import { GoneTarget, LabOnly, TargetNotice, useIsTargetGone } from '#renderer/features/connection/index.ts';
import { FaultsSet, useFaultAnnouncements } from '#renderer/features/fault/index.ts';
import { BrowserAlerts } from '#renderer/features/health/index.ts';
import { PublishDock } from '#renderer/features/message/publish/index.ts';
import { OPTIONAL_FEATURES } from '#renderer/features/optional.ts';
import { MomentGate, RecordingsButton, Transport } from '#renderer/features/recording/index.ts';
import { TimelineDock } from '#renderer/features/timeline/index.ts';
import { HostProvider, useAnswer, useConnection, useLiveHost, useTopic } from '#renderer/host/index.ts';
import { closeDialog, useDialogs } from '#renderer/state/dialogs.ts';
import { pointMark } from '#renderer/state/points.ts';
import { isAudience } from '#renderer/state/presenter.ts';
import { currentTarget, partsOf, usePath } from '#renderer/state/route.ts';
import { Slot } from '#renderer/state/slots.tsx';
import { useView } from '#renderer/state/view.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { WhenLoaded } from '#renderer/ui/lazy-part.tsx';
import { LiveAnnouncer } from '#renderer/ui/LiveAnnouncer.tsx';
import { isInLayer, openerOfLayer, useScreenFocus } from '#renderer/ui/screen-focus.ts';
import { BarExtras } from '#renderer/ui/ScreenBar.tsx';
import { ToastRegion } from '#renderer/ui/Toast.tsx';
import { ConnectionBanner } from './ConnectionBanner.tsx';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import { useLastScreen } from './last-screen.ts';
import { OpenedFiles } from './OpenedFiles.tsx';
import { Palette } from './palette/Palette.tsx';
import { Rail } from './Rail.tsx';
import { Refused } from './Refused.tsx';
import { screenOf } from './screens.tsx';
import styles from './Shell.module.css';
import { useTheme } from './theme.ts';
import { TopBar } from './TopBar.tsx';
import { useGlobalKeys } from './use-global-keys.ts';
import { useLabAnnouncements } from './use-lab-announcements.ts';
import { usePageReport } from './use-page-report.ts';
import { useSaveDialog } from './use-save-dialog.ts';
import { useUnsavedGuard } from './use-unsaved-guard.ts';

/** The indicator of active faults, which the toolbar of every screen shows. */
const FAULTS_SET = <FaultsSet />;

const Audience = OPTIONAL_FEATURES.find((app) => app.audience)?.audience;
const docks = OPTIONAL_FEATURES.flatMap((app) => app.docks ?? []);

/**
 * The layout of the window: top bar, navigation rail, the current screen, the timeline, and dialogs and toasts above
 * them.
 */
export function Shell() {
  const live = useLiveHost();
  const connection = useConnection();
  const settings = useTopic('settings.value', null);
  const target = useTopic('site.state', null);
  const project = useAnswer('app.info', null).answer?.project;
  const label = target?.kind === 'remote' ? target.connection.label : project;
  const isGone = useIsTargetGone();
  const path = usePath();
  const screen = screenOf(partsOf(path));
  const main = useRef<HTMLElement>(null);
  const opener = useRef<HTMLElement>(null);
  // Record now which element opened the current dialog or menu. By the time the new screen has loaded, the dialog or
  // menu is closed.
  useLayoutEffect(() => void (opener.current = openerOfLayer()), [path]);
  useTheme(settings);
  useGlobalKeys();
  useScreenFocus();
  usePageReport(live);
  useUnsavedGuard(live);
  useLastScreen(path);
  useSaveDialog(live);
  useEffect(() => {
    document.title = [isAudience ? 'Audience' : screen.title, label, 'Jetlab'].filter(Boolean).join(' · ');
  }, [screen, label]);

  if (connection.at === 'refused') return <Refused reason={connection.reason} />;
  const isLive = connection.at === 'open';
  const isRemote = currentTarget() !== null;
  const Component = !isRemote ? screen.component : screen.isLabOnly ? null : (screen.remote ?? screen.component);
  if (isAudience && Audience) return <Audience screen={screen.component} title={screen.title} />;
  return (
    <div className={styles.app}>
      <TopBar />
      <Rail current={screen} />
      <Docks at="before" />
      <main className={styles.main} ref={main} data-region="screen" aria-label={screen.title}>
        <ConnectionBanner connection={connection} />
        {!isGone && <TargetNotice />}
        <div className={cx('fill-row', !isLive && styles.notLive)} inert={!isLive}>
          <div className="fill-row screen-area">
            <ErrorBoundary what={`The ${screen.title} screen`} resetKey={screen.path}>
              <BarExtras value={FAULTS_SET}>
                <MomentGate title={screen.title} parts={partsOf(path)}>
                  <WhenLoaded>
                    {isGone ? <GoneTarget /> : Component ? <Component /> : <LabOnly title={screen.title} />}
                    <FocusTitle main={main} path={path} opener={opener} />
                  </WhenLoaded>
                </MomentGate>
              </BarExtras>
            </ErrorBoundary>
          </div>
          <ErrorBoundary what="The publish drawer">
            <PublishDock />
          </ErrorBoundary>
          <Docks at="after" />
        </div>
        <Slot name="screen.below" />
        <ToastRegion />
      </main>
      <div
        className={cx(styles.timeline, !isLive && styles.notLive)}
        data-region="timeline"
        inert={!isLive}
        {...pointMark('timeline')}
      >
        <ErrorBoundary what="The timeline">
          {!isRemote && <TimelineDock transport={<Transport />} tools={<RecordingsButton />} />}
        </ErrorBoundary>
      </div>
      <Palette />
      <ShortcutSheet />
      <DialogHost />
      <ContextMenus />
      <HostProvider host={live}>
        <Announcements />
        <BrowserAlerts />
        <OpenedFiles />
      </HostProvider>
      <LiveAnnouncer />
    </div>
  );
}

/** The panels that features show beside every screen. */
function Docks({ at }: { at: 'before' | 'after' }) {
  return docks
    .filter((dock) => dock.at === at)
    .map(({ what, component: Dock }) => (
      <ErrorBoundary key={what} what={what}>
        <Dock />
      </ErrorBoundary>
    ));
}

/** Announces changes to assistive technology. It always uses live data, even while the window shows a past moment. */
function Announcements() {
  useLabAnnouncements();
  useFaultAnnouncements();
  return null;
}

/**
 * How long to wait for the screen's title to appear. A part of a screen can load after the screen itself, much later on
 * a busy machine.
 */
const TITLE_MS = 60_000;
const POLL_MS = 100;

interface FocusTitleProps {
  main: RefObject<HTMLElement | null>;
  path: string;
  /** The element that opened the dialog or menu that navigated to this path. */
  opener: RefObject<HTMLElement | null>;
}

/**
 * Focuses the title of a new screen once it has loaded, because the focused element may have disappeared with the old
 * screen.
 */
function FocusTitle({ main, path, opener }: FocusTitleProps) {
  useEffect(() => {
    const startedAt = performance.now();
    let timer: ReturnType<typeof setTimeout> | undefined;
    // If the user navigated from a dialog or menu, closing it moves the focus back to the element that opened it. The
    // user did not choose that element, so the focus may still be moved from there to the title.
    let left = opener.current;
    const poll = (): void => {
      const title = main.current?.querySelector<HTMLElement>('h1');
      const { activeElement: active } = document;
      const isLeaving = left !== null && active !== null && isInLayer(active);
      // Stop if the screen or the user has focused a control. Taking the focus away for even one frame could make that
      // control miss a keystroke.
      if (!isLeaving && active !== left && active !== document.body && active !== title) return;
      // Focus the title but keep polling, because the screen may replace its initial content, including the title
      // element.
      if (title && !isLeaving && active !== title) {
        title.focus();
        left = null;
      }
      if (performance.now() - startedAt < TITLE_MS) timer = setTimeout(poll, POLL_MS);
    };
    const frame = requestAnimationFrame(poll);
    const stop = (): void => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
    };
    // Stop polling when the user clicks. A click outside all controls clears the focus on purpose, and the title must
    // not take it back.
    addEventListener('pointerdown', stop, { once: true });
    return () => {
      stop();
      removeEventListener('pointerdown', stop);
    };
  }, [main, path, opener]);
  return null;
}

/** The sheet of all shortcuts. `?` opens it. */
function ShortcutSheet() {
  const { isShortcutSheetOpen, showShortcuts } = useView();
  return (
    <Dialog
      isOpen={isShortcutSheetOpen}
      onClose={() => showShortcuts(false)}
      title="Keys"
      icon="keyboard"
      size="xl"
      leave="Close"
    >
      <KeyTable />
    </Dialog>
  );
}

/** Draws the dialog that an action opened. */
function DialogHost() {
  const open = useDialogs((state) => state.open);
  // `WhenLoaded` is needed because most dialogs load their code only when they open.
  return open && <WhenLoaded key={open.key}>{open.view(closeDialog)}</WhenLoaded>;
}
