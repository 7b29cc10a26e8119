import { useState } from 'react';
import type { OutputOf } from '#features/contracts.ts';
import { useCall, useTopic } from '#renderer/host/index.ts';
import type { SlotProps } from '#renderer/state/slots.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Select } from '#renderer/ui/Select.tsx';

type Assets = OutputOf<'design.assets'>;

/**
 * Fills in the stream or consumer wizard from a design. The user chooses the design, then one of its streams or
 * consumers.
 */
export function FromDesign({ what, stream, onBegin }: SlotProps['config.begin']) {
  const designs = useTopic('design.files', null) ?? [];
  const read = useCall('design.assets');
  const [id, setId] = useState<string | null>(null);
  const [assets, setAssets] = useState<Assets | null>(null);
  const planned = assets === null ? [] : plannedIn(assets, what, stream);
  const choose = async (chosen: string) => {
    setId(chosen);
    setAssets(null);
    setAssets((await read.call({ id: chosen })) ?? null);
  };
  return (
    <>
      <Select
        label="Design"
        placeholder={designs.length === 0 ? 'No designs in this workspace' : 'Copy from a design'}
        icon="designer"
        mono
        isDisabled={designs.length === 0}
        options={designs.map((design) => ({ id: design.id, label: design.id }))}
        value={id}
        onChange={(chosen) => void choose(chosen)}
      />
      {assets !== null && (
        <Select
          label={`Planned ${what} in ${id}`}
          placeholder={planned.length === 0 ? `This design has no ${what}` : `Choose a ${what}`}
          mono
          isDisabled={planned.length === 0}
          options={planned.map((item, index) => ({
            id: String(index),
            label: item.name || `${what} ${index + 1}, no name`,
          }))}
          value={null}
          onChange={(index) => {
            const found = planned[Number(index)];
            if (found) onBegin(found.config);
          }}
        />
      )}
      {read.error && <ErrorNote error={read.error} />}
    </>
  );
}

/** Returns the design's streams or, for the consumer wizard, its consumers of `stream`. */
function plannedIn({ streams, consumers }: Assets, what: 'stream' | 'consumer', stream: string | undefined) {
  return what === 'stream' ? streams : consumers.filter((consumer) => consumer.stream === stream);
}
