import type { ReactNode } from 'react';
import { filelessMocks } from '#features/project/model/mock/fileless-mocks.ts';
import type { MockEntry, RunningMock } from '#features/project/model/mock/mock.ts';
import { useCall, useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyScreen } from '#renderer/ui/EmptyScreen.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { clock } from '#renderer/ui/times.ts';
import { useMockDrafts } from './drafts.ts';
import { MockDialog } from './MockDialog.tsx';
import styles from './MocksView.module.css';
import { newMock } from './new-request.ts';

const PREVIEW = [
  ['Mock', 'Subject', 'Answers with'],
  ['Tax rates', 'tax.rate', '{"percent":19}'],
  ['Fraud check', 'fraud.check', 'an error, after 2 s'],
];

/** The mocks of services. Each mock has a file and an on/off switch. */
export function MocksView({ tabs }: { tabs: ReactNode }) {
  const found = useTopic('mock.files', null);
  const running = useTopic('mock.running', null) ?? [];
  const files = found?.files ?? [];
  // Also list running mocks that have no file in the folder, so that the user can switch them off.
  const fileless = found ? filelessMocks(running, files) : [];
  const drafts = useMockDrafts((state) => state.drafts);
  const isFile = (path: string) => files.some((file) => file.path === path);
  const unsaved = Object.keys(drafts).filter((path) => found && !isFile(path));
  const taken = [...files.map(({ path }) => path), ...unsaved];
  const edit = (path: string) => openDialog((close) => <MockDialog path={path} taken={taken} onClose={close} />);
  const create = () => edit(newMock(taken));
  const entries = [
    ...files,
    ...unsaved
      .filter((path) => !fileless.some(({ file }) => file === path))
      .map((path) => ({ path, name: path, subject: null, version: '', problem: 'Save it before it can run.' })),
    ...fileless.map(({ file, name, subject, version }) => ({ path: file, name, subject, version, problem: null })),
  ];
  return (
    <div className="fill-column">
      <ScreenBar
        title="Requests"
        actions={
          <Button icon="plus" onPress={create}>
            New mock
          </Button>
        }
      >
        {tabs}
      </ScreenBar>
      <div className="scrolls padded stack">
        {found && entries.length === 0 && (
          <EmptyScreen
            icon="users"
            title="No mocks yet"
            actions={
              <Button variant="primary" onPress={create}>
                Start from an example
              </Button>
            }
            preview={PREVIEW}
          >
            A mock answers in place of a service that is not there. It is a YAML file in <code>{found.folder}</code>{' '}
            that begins with <code>jetlab: mock</code>.
          </EmptyScreen>
        )}
        <ul className={styles.list}>
          {entries.map((entry) => (
            <Mock
              key={entry.path}
              entry={entry}
              running={running.find(({ file }) => file === entry.path)}
              isChanged={Object.hasOwn(drafts, entry.path)}
              onEdit={isFile(entry.path) || unsaved.includes(entry.path) ? () => edit(entry.path) : null}
            />
          ))}
        </ul>
      </div>
    </div>
  );
}

interface MockProps {
  entry: MockEntry;
  running: RunningMock | undefined;
  /** Whether the mock has an unsaved draft. */
  isChanged: boolean;
  /** Opens the editor for the mock's file; `null` if the mock has no file in the mocks folder. */
  onEdit: (() => void) | null;
}

function Mock({ entry, running, isChanged, onEdit }: MockProps) {
  const { path, name, subject, problem } = entry;
  const start = useCall('mock.start');
  const stop = useCall('mock.stop');
  const error = start.error ?? stop.error;
  const turn = (isOn: boolean) => {
    // Ignore presses while the mock is starting. Disabling the switch instead would make it lose the focus.
    if (start.isBusy) return;
    if (isOn) void start.call({ name: path });
    else if (running) void stop.call({ id: running.id });
  };
  return (
    <li className={styles.mock}>
      <div className="line">
        <Switch isOn={running !== undefined} onChange={turn} isDisabled={problem !== null && !running}>
          <b>{name}</b>
        </Switch>
        <span className="mono text-2 ellipsis">{subject ?? path}</span>
        <span className="text-3 fs-12 end">
          {[running && counted(running.calls, 'request'), isChanged && 'not saved'].filter(Boolean).join(', ')}
        </span>
        {onEdit && (
          <Button size="sm" aria-label={`Edit ${name}`} onPress={onEdit}>
            Edit
          </Button>
        )}
      </div>
      {problem !== null && <p className="text-down fs-12">{problem}</p>}
      {error && (
        <ErrorNote
          error={error}
          actions={
            <Button size="sm" onPress={() => turn(true)}>
              Try again
            </Button>
          }
        />
      )}
      {running?.problem && <p className="text-late fs-12">{running.problem}</p>}
      {running?.remarks.map((remark) => (
        <p key={remark} className="text-late fs-12">
          {remark}
        </p>
      ))}
      {running && running.others.length > 0 && (
        <p className="text-late fs-12">
          At its start, {running.others.join(' and ')} had an endpoint on this subject too.
        </p>
      )}
      {running && running.last.length > 0 && (
        <ol className={styles.calls} aria-label={`Requests to ${name}`}>
          {running.last.slice(0, 10).map((call, i) => (
            <li key={`${call.at} ${i}`}>
              <span className="text-3">{clock(call.at)}</span>
              <span className="mono ellipsis">{call.subject}</span>
              <span>{call.did}</span>
              <SafeText text={call.body} className="mono text-3 ellipsis" />
            </li>
          ))}
        </ol>
      )}
    </li>
  );
}
