import { useMemo, useRef, useState, type ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { ProjectView } from '#features/project/model/project.ts';
import { ActionButton, menuEntry, useActionTools } from '#renderer/actions/index.ts';
import { toastRefusal } from '#renderer/actions/toast-refusal.ts';
import { showRecording } from '#renderer/features/recording/index.ts';
import { useAnswer, useHost, useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { currentTarget, navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyScreen } from '#renderer/ui/EmptyScreen.tsx';
import { FilterInput } from '#renderer/ui/FilterInput.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Menu } from '#renderer/ui/Menu.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { focusNewField } from '#renderer/ui/screen-focus.ts';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { useFocusStays } from '#renderer/ui/use-focus-stays.ts';
import { useDrafts } from './drafts.ts';
import { newRequest } from './new-request.ts';
import shared from './project.module.css';
import { adoptTemplates, openCase, saveCase, setUpLab } from './request-actions.tsx';
import { pathOfRequest } from './request-paths.ts';
import { requestRows } from './request-rows.ts';
import { RequestDetail } from './RequestDetail.tsx';
import styles from './RequestsView.module.css';
import { RequestTree } from './RequestTree.tsx';
import { SendFolderDialog } from './SendFolderDialog.tsx';

const PREVIEW = [
  ['Request', 'Subject', 'Expects'],
  ['Send an invoice', 'invoices.eu.sent', 'stored in INVOICES'],
  ['Ask for a price', 'prices.get', 'an answer within 1 s'],
];

/** The tab that lists the request files, and shows the one that is open. */
export function RequestsView({ tabs, open }: { tabs: ReactNode; open: string | null }) {
  const form = useRef<HTMLDivElement>(null);
  useFocusStays(form);
  const found = useTopic('request.files', null);
  const project = useTopic('project.value', null);
  const drafted = useDrafts(useShallow((state) => Object.keys(state.drafts)));
  const [filter, setFilter] = useState('');
  const files = useMemo(() => [...new Set([...(found?.files ?? []), ...drafted])], [found, drafted]);
  const shown = useMemo(
    () => files.filter((path) => path.toLowerCase().includes(filter.trim().toLowerCase())),
    [files, filter],
  );
  const opened = useMemo(
    () => open ?? requestRows(shown, new Set()).find(({ isOpen }) => isOpen === null)?.id ?? null,
    [open, shown],
  );
  const detail = useDetailKey(opened);
  const create = () => focusNewField(() => navigate(pathOfRequest(newRequest(files))));
  return (
    <div ref={form} className="fill-column">
      <ScreenBar
        title="Requests"
        actions={
          <>
            <MoreMenu />
            {project && <ActionButton action={setUpLab} context={null} words="label" />}
            {found && found.files.length > 0 && (
              <Button
                icon="send"
                onPress={() => openDialog((close) => <SendFolderDialog found={found} onClose={close} />)}
              >
                Send a folder
              </Button>
            )}
            <Button icon="plus" onPress={create}>
              New request
            </Button>
          </>
        }
      >
        {tabs}
      </ScreenBar>
      {project && <ProjectNotes project={project} />}
      {found && files.length === 0 ? (
        <NoRequests folder={found.folder} onCreate={create} />
      ) : (
        <div className={styles.columns}>
          <div className={styles.left}>
            <div className={styles.filter}>
              <FilterInput
                label="Filter requests by name"
                placeholder="Name or folder"
                value={filter}
                onChange={setFilter}
                className="grow"
              />
            </div>
            {found && shown.length === 0 && <p className="padded">No request contains “{filter}”.</p>}
            {shown.length > 0 && <RequestTree paths={shown} opened={opened} />}
          </div>
          {opened !== null && found && (
            <RequestDetail key={detail.key} path={opened} found={found} onRename={detail.keepFor} />
          )}
        </div>
      )}
    </div>
  );
}

/**
 * Returns a React key for the request editor. The key changes when another request is opened, but not when the open
 * request is renamed. A rename happens when the name field loses the focus, so a new key would remount the button that
 * the user is just pressing.
 */
function useDetailKey(path: string | null): { key: number; keepFor: (path: string) => void } {
  const [state, setState] = useState({ path, key: 0, renamedTo: path });
  if (state.path !== path) setState({ path, key: state.key + (path === state.renamedTo ? 0 : 1), renamedTo: path });
  return { key: state.key, keepFor: (renamedTo) => setState((now) => ({ ...now, renamedTo })) };
}

function MoreMenu() {
  const tools = useActionTools();
  const more = [adoptTemplates, ...(currentTarget() === null ? [saveCase, openCase] : [])].map((action) =>
    menuEntry(action, null, tools),
  );
  return (
    <Menu label="More for requests" placement="bottom end" groups={[{ entries: more }]}>
      <IconButton icon="more" label="More for requests" />
    </Menu>
  );
}

function ProjectNotes({ project: { file, problems, remarks, arrival } }: { project: ProjectView }) {
  return (
    <div className={shared.notes}>
      {problems.length > 0 && (
        <Note kind="late" title={`Jetlab uses nothing of ${file}`} role="status">
          {problems.map(({ line, text }) => `Line ${line}: ${text}.`).join(' ')}
        </Note>
      )}
      {remarks.length > 0 && <Note kind="late">{remarks.join(' ')}</Note>}
      {arrival && <ArrivalNote arrival={arrival} />}
    </div>
  );
}

function ArrivalNote({ arrival }: { arrival: NonNullable<ProjectView['arrival']> }) {
  const { savedAt, isOver, problems } = arrival;
  const host = useHost();
  const recording = useTopic('recording.list', null)?.find(({ id }) => id === arrival.recording);
  const show = () =>
    recording && void showRecording(host, recording).catch((error: unknown) => toastRefusal(error, 'recording.at'));
  return (
    <Note
      kind={problems.length > 0 ? 'late' : 'plain'}
      title={`This project came in a case of ${new Date(savedAt).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })}`}
      actions={
        recording && (
          <Button size="sm" onPress={show}>
            Show its recording
          </Button>
        )
      }
    >
      {isOver ? 'Runs before that time are those of its author.' : 'The lab gets its data as soon as it runs.'}{' '}
      {problems.join(' ')}
    </Note>
  );
}

function NoRequests({ folder, onCreate }: { folder: string; onCreate: () => void }) {
  const templates = useAnswer('request.templates', null).answer?.count ?? 0;
  return (
    <EmptyScreen
      icon="send"
      title="No requests yet"
      preview={PREVIEW}
      actions={
        <>
          <Button variant="primary" onPress={onCreate}>
            Start from an example
          </Button>
          {templates > 0 && <ActionButton action={adoptTemplates} context={null} />}
        </>
      }
    >
      A request is a file: a message, and what it should lead to. The files are in <code>{folder}</code>, so that a team
      can share them.
    </EmptyScreen>
  );
}
