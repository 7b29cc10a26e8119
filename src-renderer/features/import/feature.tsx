import { defineAction } from '#renderer/actions/index.ts';
import { offersOf } from '#renderer/features/design/designer-offers.tsx';
import type { WindowFeature } from '#renderer/features/feature.ts';
import { openDialog } from '#renderer/state/dialogs.ts';

const importDesign = defineAction({
  id: 'design.import',
  icon: 'upload',
  kind: 'plain',
  worksInPast: true,
  title: () => 'Import a design',
  detail: () => 'from a table, AsyncAPI, nats-server.conf, Terraform, Kafka, RabbitMQ or MQTT',
  cli: () => 'jetlab design import FILE',
  run: async (_, { host }) => {
    const { ImportDialog } = await import('./ImportDialog.tsx');
    openDialog((close) => <ImportDialog host={host} onClose={close} />);
  },
});

/** The feature that makes a design from the files of other tools. */
export const imports: WindowFeature = {
  offers: [offersOf([], [importDesign])],
  opens: {
    async open(host, file) {
      const { openGivenFile } = await import('./open-file.tsx');
      await openGivenFile(host, file);
    },
  },
};
