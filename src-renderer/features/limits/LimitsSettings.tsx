import { useState } from 'react';
import {
  formatOrigin,
  LIMIT_FIELDS,
  LIMIT_NAMES,
  parseLimits,
  writeLimits,
} from '#broker/cluster/limits/model/limit-text.ts';
import type { LabLimits, LimitName, LimitOrigin } from '#broker/cluster/limits/model/limits.ts';
import { restartsFor } from '#features/limits/model/change.ts';
import { WRITTEN } from '#features/limits/model/written.ts';
import { useRestart } from '#renderer/features/lab-state/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { createFormDraft } from '#renderer/state/form-draft.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { CopyLimits } from './CopyLimits.tsx';
import styles from './limits.module.css';

interface Draft {
  texts: Partial<Record<LimitName, string>>;
  origin: LimitOrigin;
}

const BY_HAND: LimitOrigin = { from: 'hand' };

const useLimitsDraft = createFormDraft<Draft>('The changes of the limits');

/** The settings for the limits of the lab's account and servers. All edits are saved together, not field by field. */
export function LimitsSettings() {
  const state = useTopic('limits.state', null);
  return state ? <Editor state={state} /> : <Skeleton height={200} />;
}

function Editor({ state }: { state: LabLimits }) {
  const [remarks, setRemarks] = useState<string[]>([]);
  const write = useRestart('limits.write');
  const { draft, setDraft, conflict } = useLimitsDraft(state.values, write.isBusy);
  const { texts, origin } = draft ?? { texts: writeLimits(state.values), origin: BY_HAND };
  const { limits, problems } = parseLimits(texts);
  const edit = (name: LimitName, text: string) => setDraft({ texts: { ...texts, [name]: text }, origin: BY_HAND });
  const save = async () => {
    const done = await write.call({ values: limits, origin });
    if (!done) return;
    setDraft(null);
    setRemarks(done.remarks);
    toast({ tone: 'plain', title: 'Limits saved', text: WRITTEN[done.how] });
  };
  return (
    <div className={styles.form}>
      <CopyLimits
        onRead={(read, connection) => {
          const copied = writeLimits({ ...read.values, sync_interval: limits.sync_interval });
          setDraft({ texts: copied, origin: { from: 'connection', connection } });
          setRemarks(read.remarks);
        }}
      />
      {LIMIT_NAMES.map((name) => {
        const { unit, about } = LIMIT_FIELDS[name];
        const isSaved = limits[name] !== undefined && limits[name] === state.values[name];
        const problem = problems.find((found) => found.name === name);
        return (
          <Field
            key={name}
            layout="left"
            label={<span className="mono">{name}</span>}
            changed={limits[name] !== undefined}
            help={isSaved ? `${about} It was ${formatOrigin(state.origins[name])}.` : about}
            error={problem && `${problem.text}.`}
          >
            {(ids) =>
              unit === 'switch' ? (
                <Switch isOn={limits[name] === true} onChange={(isOn) => edit(name, String(isOn))}>
                  <span className="visually-hidden">{name}</span>
                  {limits[name] ? 'On' : 'Off'}
                </Switch>
              ) : (
                <Input
                  {...ids}
                  mono
                  placeholder="not set"
                  value={texts[name] ?? ''}
                  onChange={(text) => edit(name, text)}
                />
              )
            }
          </Field>
        );
      })}
      <div className={styles.save}>
        {remarks.map((remark) => (
          <Note key={remark} kind="plain" role="status">
            {remark}
          </Note>
        ))}
        {write.question}
        {conflict}
        {write.error && draft && <ErrorNote error={write.error} />}
        <div className="line">
          <Button
            variant="primary"
            busy={write.isBusy}
            isDisabled={!draft || problems.length > 0 || conflict !== null}
            onPress={() => void save()}
          >
            Save limits
          </Button>
          <Button
            isDisabled={!draft || write.isBusy}
            onPress={() => {
              setDraft(null);
              setRemarks([]);
            }}
          >
            Discard changes
          </Button>
          <Button
            isDisabled={Object.keys(limits).length === 0 || write.isBusy}
            onPress={() => setDraft({ texts: {}, origin: BY_HAND })}
          >
            Clear all
          </Button>
          {restartsFor(state.values, limits) && <span className="text-2 fs-12">The nodes restart for this.</span>}
        </div>
      </div>
    </div>
  );
}
