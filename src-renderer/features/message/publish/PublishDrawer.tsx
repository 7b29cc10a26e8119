import { useEffect, useRef, useState, type KeyboardEvent } from 'react';
import { checkPublish, optionHeaders, type PublishDraft } from '#features/message/model/publish-draft.ts';
import type { PublishResult } from '#features/message/model/publish.ts';
import { useHost, useTopic, useWork } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { pointMark } from '#renderer/state/points.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { count } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { Keys } from '#renderer/ui/Kbd.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { BatchSection } from './drawer/BatchSection.tsx';
import { BodyField } from './drawer/BodyField.tsx';
import { HeaderFields } from './drawer/HeaderFields.tsx';
import { OptionFields } from './drawer/OptionFields.tsx';
import { RepeatFields } from './drawer/RepeatFields.tsx';
import { Answer, ResultNote } from './drawer/ResultNote.tsx';
import { RunProgress } from './drawer/RunProgress.tsx';
import { SavedMenu } from './drawer/SavedMenu.tsx';
import { SubjectField } from './drawer/SubjectField.tsx';
import { isSameMessage, parseRepeat, resultNote } from './format-publish.ts';
import { markSaved, usePublish } from './publish-store.ts';
import styles from './PublishDrawer.module.css';
import { TraceDialog } from './TraceDialog.tsx';
import { useCheckContext } from './use-check-context.ts';

/** Lets the user write a message and publish it: once, many times, or in an atomic batch. */
export function PublishDrawer() {
  const host = useHost();
  const run = useTopic('publish.run', null);
  const { draft, change, count: times, rate, set, batch, close } = usePublish();
  const [sent, setSent] = useState<{ draft: PublishDraft; result: PublishResult; at: number } | null>(null);
  // Show the result of the last publish only while the draft is still the message that was sent.
  const result = sent?.draft === draft ? sent.result : null;
  const isOfRun = run?.at !== 'ended' || isSameMessage(run.plan.draft, draft);
  const { isBusy, error: refusal, run: work } = useWork('publish');
  const drawer = useRef<HTMLDivElement>(null);
  const problems = checkPublish(draft, useCheckContext(draft));
  const repeat = parseRepeat(times, rate);
  const isRunning = run?.at === 'running' || run?.at === 'stopping';
  const isBlocked = 'problem' in repeat || problems.some((problem) => problem.severity === 'error');
  const isOnce = !('problem' in repeat) && repeat.count === 1;

  useEffect(() => {
    drawer.current?.querySelector<HTMLElement>('input')?.focus();
  }, []);

  const publish = async () => {
    if (isBlocked || isBusy || isRunning || 'problem' in repeat) return;
    await work(async () => {
      if (repeat.count !== 1) {
        setSent(null);
        await host.call('publish.start', { draft, ...repeat });
      } else {
        const at = Date.now();
        const answer = await host.call('publish.send', draft);
        setSent({ draft, result: answer, at });
        announce(resultNote(answer).title);
      }
      markSaved(draft);
    });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      void publish();
    } else if (event.key === 'Escape' && !event.defaultPrevented) close();
  };
  return (
    <div ref={drawer} role="presentation" className={styles.drawer} onKeyDown={onKeyDown}>
      <Inspector
        {...pointMark('publish')}
        label="Publish"
        width="lg"
        onClose={close}
        foot={
          <div className="grid gap-10 grow">
            <RepeatFields
              times={times}
              rate={rate}
              problem={'problem' in repeat ? repeat.problem : null}
              onChange={set}
            />
            <Button
              variant="primary"
              size="lg"
              className={styles.publish}
              {...pointMark('publish.send')}
              busy={isBusy}
              isDisabled={isBlocked || isRunning}
              onPress={() => void publish()}
            >
              {isOnce ? ONCE[draft.how] : many(times)}
              <Keys keys="Ctrl Enter" />
            </Button>
            <Button
              icon="split"
              isDisabled={isBlocked}
              onPress={() => openDialog((end) => <TraceDialog draft={draft} host={host} onClose={end} />)}
            >
              Trace path
            </Button>
            <ResultNote sentAt={sent?.at ?? 0} result={result} refusal={refusal} draft={draft} />
          </div>
        }
        head={
          <>
            <Icon name="send" size={16} />
            <h2>Publish</h2>
            <SavedMenu draft={draft} onChoose={(chosen) => set({ draft: chosen, isEdited: false })} />
          </>
        }
      >
        <Section>
          <SubjectField draft={draft} problems={problems} onChange={change} />
        </Section>
        <Section>
          <HeaderFields headers={draft.headers} problems={problems} onChange={(headers) => change({ headers })} />
          {draft.how === 'jetstream' &&
            optionHeaders(draft.options).map(([name, value]) => (
              <p key={name} className={styles.note}>
                <span className="mono ellipsis">
                  <SafeText text={`${name}: ${value}`} />
                </span>
                <span className="text-3 rigid">from the JetStream options</span>
              </p>
            ))}
        </Section>
        <Section>
          <BodyField draft={draft} problems={problems} onChange={change} />
        </Section>
        {draft.how === 'jetstream' && (
          <Section>
            <OptionFields
              options={draft.options}
              problems={problems}
              onChange={(options) => change({ options: { ...draft.options, ...options } })}
            />
          </Section>
        )}
        <Answer result={result} />
        {run && run.at !== 'idle' && isOfRun && (
          <RunProgress run={run} onStop={() => void host.call('publish.stop', null)} />
        )}
        <BatchSection
          draft={draft}
          canAdd={!isBlocked && draft.how === 'jetstream'}
          batch={batch}
          onBatch={(messages) => set({ batch: messages })}
          onResult={(answer) => {
            setSent({ draft, result: answer, at: Date.now() });
            announce(resultNote(answer).title);
          }}
        />
      </Inspector>
    </div>
  );
}

function many(times: string): string {
  return times.trim() === '' ? 'Publish until stopped' : `Publish ${count(Number(times.replaceAll(',', '')))} times`;
}

const ONCE = { jetstream: 'Publish and wait for ack', core: 'Publish', request: 'Send request' };
