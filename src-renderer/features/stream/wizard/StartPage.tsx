import { newStreamConfig, streamIntents, type StreamIntentId } from '#features/config/model/stream/index.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { SavedTemplates, StartCards, StartFrame, StartSection, type Config } from '#renderer/features/config/index.ts';
import { Slot } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { templates } from './templates.ts';

interface StartPageProps {
  servers: number;
  streams: readonly StreamSummary[];
  onBegin: (config: Config, intent: StreamIntentId | null, view: 'form' | 'json') => void;
  /** Called when the user chooses an existing stream whose configuration the new stream starts from. */
  onCopy: (stream: string) => void;
  isBusy: boolean;
}

/**
 * The first page of the wizard for a new stream. The user chooses a purpose, a template or a stream to copy, and the
 * form opens with those values.
 */
export function StartPage({ servers, streams, onBegin, onCopy, isBusy }: StartPageProps) {
  /** Opens the form with this configuration. Its number of replicas is capped at the number of servers. */
  const begin = (config: Config, intent: string | null) => {
    const { num_replicas } = config;
    const fits = typeof num_replicas === 'number' ? { num_replicas: Math.min(servers, num_replicas) } : {};
    onBegin({ ...config, ...fits }, streamIntents.find((candidate) => candidate.id === intent)?.id ?? null, 'form');
  };
  const fromTemplate = (id: string) => {
    const found = templates.find((template) => template.id === id);
    if (found) begin(found.config, found.intent);
  };
  return (
    <StartFrame isBusy={isBusy}>
      <StartSection
        title="What is the stream for?"
        lead="Your choice fills in the form. You can change every field later."
      >
        <StartCards
          cards={streamIntents}
          takesFocus
          onChoose={(id) => onBegin(newStreamConfig(id as StreamIntentId, { servers }), id as StreamIntentId, 'form')}
        />
      </StartSection>
      <SavedTemplates kind="stream" onBegin={(template) => begin(template.config, template.intent)} />
      <StartSection title="Or start from a template">
        <StartCards cards={templates} isSmall onChoose={fromTemplate} />
      </StartSection>
      <StartSection title="Or start from an existing configuration" isRow>
        <Select
          label="Copy a stream"
          placeholder={streams.length === 0 ? 'No streams to copy' : 'Copy a stream'}
          icon="copy"
          mono
          isDisabled={streams.length === 0 || isBusy}
          options={streams.map(({ name }) => ({ id: name, label: name }))}
          value={null}
          onChange={onCopy}
        />
        <Slot name="config.begin" what="stream" onBegin={(config) => begin(config, null)} />
        <Button
          icon="file"
          onPress={() => onBegin({ name: '', subjects: [], num_replicas: Math.min(3, servers) }, null, 'json')}
        >
          Write JSON
        </Button>
        <Button icon="streams" onPress={() => onBegin({ name: '', subjects: [] }, null, 'form')}>
          Start with server defaults
        </Button>
      </StartSection>
    </StartFrame>
  );
}
