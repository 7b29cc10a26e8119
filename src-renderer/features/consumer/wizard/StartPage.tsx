import { consumerIntents, newConsumerConfig, type ConsumerIntentId } from '#features/config/model/consumer/index.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import { SavedTemplates, StartCards, StartFrame, StartSection, type Config } from '#renderer/features/config/index.ts';
import { Slot } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { Select } from '#renderer/ui/Select.tsx';

interface StartPageProps {
  stream: string;
  consumers: readonly ConsumerSummary[];
  onBegin: (config: Config, intent: ConsumerIntentId | null, view: 'form' | 'json') => void;
  /** Starts the form with a copy of an existing consumer's configuration. */
  onCopy: (consumer: string) => void;
  isBusy: boolean;
}

/** The page before the form for a new consumer. The user chooses a purpose, an existing consumer to copy, or JSON. */
export function StartPage({ stream, consumers, onBegin, onCopy, isBusy }: StartPageProps) {
  return (
    <StartFrame isBusy={isBusy}>
      <StartSection
        title="What is the consumer for?"
        lead="Your choice fills in the form. You can change every field later."
      >
        <StartCards
          cards={consumerIntents}
          takesFocus
          onChoose={(id) => onBegin(newConsumerConfig(id as ConsumerIntentId), id as ConsumerIntentId, 'form')}
        />
      </StartSection>
      <SavedTemplates
        kind="consumer"
        onBegin={({ config, intent }) =>
          onBegin(config, consumerIntents.find((candidate) => candidate.id === intent)?.id ?? null, 'form')
        }
      />
      <StartSection title="Or start from an existing configuration" isRow>
        <Select
          label="Copy a consumer"
          placeholder={consumers.length === 0 ? 'No consumers to copy' : 'Copy a consumer'}
          icon="copy"
          mono
          isDisabled={consumers.length === 0 || isBusy}
          options={consumers.map(({ name }) => ({ id: name, label: name }))}
          value={null}
          onChange={onCopy}
        />
        <Slot name="config.begin" what="consumer" stream={stream} onBegin={(config) => onBegin(config, null, 'form')} />
        <Button icon="file" onPress={() => onBegin({ durable_name: '', ack_policy: 'explicit' }, null, 'json')}>
          Write JSON
        </Button>
        <Button icon="users" onPress={() => onBegin({ durable_name: '' }, null, 'form')}>
          Start with server defaults
        </Button>
      </StartSection>
    </StartFrame>
  );
}
