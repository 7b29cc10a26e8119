import { Fragment, useRef, useState } from 'react';
import type { Access, AccessState } from '#broker/cluster/access/model/access.ts';
import { checkAccess } from '#features/access/model/check-access.ts';
import { stopsForLogins } from '#features/access/model/stops.ts';
import { useRestart } from '#renderer/features/lab-state/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { createFormDraft } from '#renderer/state/form-draft.tsx';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { useFocusStays } from '#renderer/ui/use-focus-stays.ts';
import styles from './access.module.css';
import { AccountTables } from './AccountTables.tsx';
import { AskPermission } from './AskPermission.tsx';
import { CalloutChoice } from './CalloutChoice.tsx';
import { CalloutStatus } from './CalloutStatus.tsx';
import { LoginChoice } from './LoginChoice.tsx';
import { UserTable } from './UserTable.tsx';

const useAccessDraft = createFormDraft<Access>('The changes of the logins');

/**
 * The tab for editing who may connect to the lab, and what they may do. Edits stay in a draft and are saved together.
 */
export function AccessTab() {
  const state = useTopic('access.state', null);
  if (!state) return <Skeleton height={240} />;
  return <Editor state={state} />;
}

function Editor({ state }: { state: AccessState }) {
  const write = useRestart('access.write');
  const { certificatesEnd: _end, folder: _folder, ...saved } = state;
  const { draft, setDraft, conflict } = useAccessDraft(saved, write.isBusy);
  /**
   * A React key that is increased to reset the fields when the draft is saved or discarded. Otherwise they would keep
   * their typed text.
   */
  const [round, setRound] = useState(0);
  const form = useRef<HTMLDivElement>(null);
  useFocusStays(form);
  const shown: Access = draft ?? state;
  const stops = stopsForLogins(state, shown);
  const problem = draft && checkAccess(draft);
  const change = (part: Partial<Access>) => setDraft({ ...shown, ...part });
  const begin = () => {
    setDraft(null);
    setRound(round + 1);
  };
  const save = async () => {
    const done = await write.call(shown);
    if (!done) return;
    begin();
    const how = {
      kept: 'The lab uses them from its next start.',
      reloaded: 'All nodes use them.',
      restarted: 'The lab was started again.',
    };
    const lost = done.emptied.map((stream) => ` The messages of ${stream} were only in memory, and are gone.`).join('');
    toast({ tone: 'plain', title: 'Logins saved', text: `${how[done.how]}${lost}` });
    announce(`Logins saved. ${how[done.how]}${lost}`);
  };
  return (
    <div ref={form} className={styles.page}>
      <Fragment key={round}>
        <LoginChoice access={shown} state={state} onChange={change} />
        <CalloutChoice
          isOpen={shown.mode === 'open'}
          callout={shown.callout ?? null}
          onChange={(callout) => change({ callout })}
        />
        {state.callout && <CalloutStatus state={state} />}
        <UserTable access={shown} onChange={(accounts) => change({ accounts })} />
        <AccountTables access={shown} onChange={change} />
      </Fragment>
      <div className={styles.save}>
        {write.question}
        {conflict}
        {problem && <Note kind="late" role="status" title={`${problem.field}: ${problem.reason}.`} />}
        {write.error && <ErrorNote error={write.error} />}
        <div className="line">
          <Button
            variant="primary"
            busy={write.isBusy}
            isDisabled={draft === null || problem !== null || conflict !== null}
            onPress={() => void save()}
          >
            Save logins
          </Button>
          <Button isDisabled={draft === null || write.isBusy} onPress={begin}>
            Discard changes
          </Button>
          <span className="text-2 fs-12">
            {stops !== null
              ? 'The lab starts again for this. Applications lose their connections for some seconds.'
              : 'Users and permissions change while the servers run.'}
          </span>
        </div>
      </div>
      <AskPermission state={state} />
    </div>
  );
}
