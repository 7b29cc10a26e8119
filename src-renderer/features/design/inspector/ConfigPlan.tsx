import { consumerCode, streamCode } from '#features/codegen/model/config/index.ts';
import type { Destination } from '#features/codegen/model/login/login-help.ts';
import { consumerFields } from '#features/config/model/consumer/index.ts';
import { consumerName } from '#features/design/model/document.ts';
import { addItem, updateItem } from '#features/design/model/edit/items.ts';
import { consumerProblems, readPlannedConsumer, readPlannedStream } from '#features/design/model/lint/config-rules.ts';
import { streamFormOf } from '#features/design/model/stream-form.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import type { Config } from '#renderer/features/config/index.ts';
import { inSlot, Slot } from '#renderer/state/slots.tsx';
import { useWorld } from '#renderer/state/world.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { Code } from '#renderer/ui/Code.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { focusNewField } from '#renderer/ui/screen-focus.ts';
import { useDesign } from '../document/design-state.ts';
import type { DesignModel } from '../view/design-model.ts';
import { GonePlan } from './GonePlan.tsx';
import styles from './inspector.module.css';
import { NotesOf } from './NotesOf.tsx';
import { shownConfig } from './plan-patch.ts';
import { PlanFields } from './PlanFields.tsx';
import { remove } from './remove-item.ts';
import { useLiveConfig } from './use-live-config.ts';
import { ValueField } from './ValueField.tsx';

interface StreamPlanProps {
  model: DesignModel;
  name: string;
  onClose: () => void;
}

const ICONS = { stream: 'streams', bucket: 'kv', 'object store': 'objects' } as const;

/** The inspector for a stream or bucket of the design. It edits the configuration, and lists the consumers. */
export function StreamPlan({ model, name, onClose }: StreamPlanProps) {
  const { streams, consumers } = model.design;
  const at = streams.findIndex((stream) => stream.name === name);
  const stream = streams[at];
  const lane = model.lanes[at];
  const own = consumers.filter((consumer) => consumer.stream === name);
  const form = streamFormOf(name);
  const isStream = form.noun === 'stream';
  const label = name.slice(form.prefix.length);
  const live = useLiveConfig(name, null, model.live.has(name));
  const read = stream && readPlannedStream(shownConfig({ kind: 'stream', item: stream, live }) as typeof stream);
  return (
    <Inspector
      label={`Planned ${form.noun} ${label}`}
      onClose={onClose}
      head={
        <>
          <Icon name={ICONS[form.noun]} />
          <h2 className="mono">{label}</h2>
        </>
      }
    >
      {!stream ? (
        <GonePlan what={`${form.noun} ${label}`} />
      ) : (
        <>
          <Section>
            <div className={styles.chips}>
              <Chip kind="outline" icon={null}>
                {lane?.state === 'live' ? 'exists in the cluster' : 'only in the plan'}
              </Chip>
              {lane?.inConflict && (
                <Chip kind="down" icon="error">
                  Overlap
                </Chip>
              )}
            </div>
            <div className={styles.actions}>
              {isStream && (
                <Button size="sm" icon="plus" onPress={() => focusNewField(() => addConsumer(name))}>
                  Consumer
                </Button>
              )}
              <Button size="sm" icon="trash" onPress={() => remove('streams', at)}>
                Remove from plan
              </Button>
            </div>
          </Section>
          <Slot name="inspector.stream" stream={name} />
          <PlanFields
            fields={form.fields}
            first={form.first}
            implied={form.implied}
            kind="stream"
            item={stream}
            live={live}
            check={(next) => form.check(next, streams.toSpliced(at, 1))}
            onPatch={(patch) => edit('streams', at, form.complete(stream, patch))}
          >
            <ValueField
              label="Name"
              value={label}
              isMono
              onTake={(text) => rename(`stream ${name}`, text, form.prefix)}
            />
          </PlanFields>
          {(isStream || own.length > 0) && (
            <Section title="Consumers" end={counted(own.length, 'consumer')}>
              {own.length === 0 && <p className={styles.caption}>The plan has no consumers for this stream.</p>}
              <table className={styles.table}>
                <tbody>
                  {own.map((item) => (
                    <tr key={consumerName(item)}>
                      <td>
                        <button
                          type="button"
                          className={styles.token}
                          onClick={() =>
                            useDesign.getState().choose({ kind: 'consumer', stream: name, name: consumerName(item) })
                          }
                        >
                          {consumerName(item)}
                        </button>
                      </td>
                      <td className="mono">{item.filter_subject ?? item.filter_subjects?.join(', ') ?? 'all'}</td>
                    </tr>
                  ))}
                </tbody>
              </table>
            </Section>
          )}
          {isStream && read?.ok && <Command code={(to) => streamCode(read.config, 'cli', to)} />}
          <NotesOf model={model} on={`stream:${name}`} />
        </>
      )}
    </Inspector>
  );
}

interface ConsumerPlanProps {
  model: DesignModel;
  stream: string;
  name: string;
  onClose: () => void;
}

const CONSUMER_FIELDS = consumerFields
  .filter((field) => field.name !== 'name' && field.name !== 'durable_name')
  // Show `explicit` as the default, because applying a design uses it for a consumer without an ack policy.
  .map((field) => (field.name === 'ack_policy' ? { ...field, default: 'explicit' } : field));
const CONSUMER_FIRST = ['deliver_policy', 'ack_policy', 'ack_wait', 'max_deliver', 'max_ack_pending'];

/** The inspector for a consumer of the design. */
export function ConsumerPlan({ model, stream, name, onClose }: ConsumerPlanProps) {
  const { consumers } = model.design;
  const at = consumers.findIndex((consumer) => consumer.stream === stream && consumerName(consumer) === name);
  const consumer = consumers[at];
  const parent = model.design.streams.find((planned) => planned.name === stream) ?? { name: stream, subjects: ['>'] };
  const others = consumers.filter((other) => other.stream === stream && other !== consumer);
  const live = useLiveConfig(stream, name, model.live.has(stream));
  const read =
    consumer && readPlannedConsumer(shownConfig({ kind: 'consumer', item: consumer, live }) as typeof consumer);
  return (
    <Inspector
      label={`Planned consumer ${name}`}
      onClose={onClose}
      head={
        <>
          <Icon name="users" />
          <h2 className="mono">{name}</h2>
        </>
      }
    >
      {!consumer ? (
        <GonePlan what={`consumer ${name}`} />
      ) : (
        <>
          <Section>
            <div className={styles.chips}>
              <span>
                of{' '}
                <button
                  type="button"
                  className={styles.link}
                  onClick={() => useDesign.getState().choose({ kind: 'stream', name: stream })}
                >
                  {stream}
                </button>
              </span>
            </div>
            <div className={styles.actions}>
              <Button size="sm" icon="trash" onPress={() => remove('consumers', at)}>
                Remove from plan
              </Button>
            </div>
          </Section>
          <Slot name="inspector.consumer" stream={stream} consumer={name} />
          <PlanFields
            fields={CONSUMER_FIELDS}
            first={[consumer.filter_subject ? 'filter_subject' : 'filter_subjects', ...CONSUMER_FIRST]}
            kind="consumer"
            item={consumer}
            live={live}
            check={(next) => consumerProblems(next, parent, others)}
            onPatch={(patch) => edit('consumers', at, patch)}
          >
            <ValueField
              label="Name"
              value={name}
              isMono
              onTake={(text) => rename(`consumer ${stream}/${name}`, text)}
            />
          </PlanFields>
          {read?.ok && <Command code={(to) => consumerCode(stream, read.config, 'cli', to)} />}
          <NotesOf model={model} on={`consumer:${stream}/${name}`} />
        </>
      )}
    </Inspector>
  );
}

function Command({ code }: { code: (to: Destination) => { text: string } }) {
  const { destination } = useWorld();
  if (destination === undefined) return null;
  return (
    <Section title="As a command">
      <Code label="nats CLI command" text={code(destination).text.trim()} wrap />
    </Section>
  );
}

function edit(list: 'streams' | 'consumers', at: number, patch: Config): void {
  const { history, change } = useDesign.getState();
  if (history) change(updateItem(history.design, list, at, patch));
}

/**
 * Renames the selected item with the same rules as a rename on the canvas, and keeps it selected. Returns `null` on
 * success, or why the name is refused.
 */
function rename(element: ElementId, text: string, prefix = ''): string | null {
  const { history, renameChosen } = useDesign.getState();
  if (!history) return null;
  const renameItem = inSlot('designer.rename');
  const refusal = renameItem ? renameItem(history.design, element, text) : 'Rename it in the Text view.';
  if (refusal !== null) return refusal;
  if (useDesign.getState().history !== history) renameChosen({ title: 'Rename', steps: [] }, prefix + text.trim());
  return null;
}

/** Adds a durable consumer with explicit acks and an unused name. */
function addConsumer(stream: string): void {
  const { history, change, choose } = useDesign.getState();
  if (!history) return;
  const taken = new Set(history.design.consumers.filter((consumer) => consumer.stream === stream).map(consumerName));
  let name = 'worker';
  for (let i = 2; taken.has(name); i++) name = `worker-${i}`;
  change(addItem(history.design, 'consumers', { stream, durable_name: name, ack_policy: 'explicit' }));
  choose({ kind: 'consumer', stream, name });
}
