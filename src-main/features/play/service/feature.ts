import type { Feature } from '#core/feature.ts';
import { DesignFiles } from '#features/design/service/design-files.ts';
import { DesignReader } from '#features/design/service/design-reader.ts';
import { servePlay } from './serve-play.ts';

/** The feature that runs a design in the lab, with a stand-in for each service. */
export const play: Feature = ({ options: { entries }, workspace: { files }, router, lab, clientLinks }) => {
  const reader = new DesignReader(new DesignFiles(files.designs), entries.designWorker);
  router.addEverywhere(
    servePlay({
      lab,
      reader,
      labDir: files.lab,
      entry: entries.standIns,
      clientLinks,
      readTrace: (start) => router.hostFor('app').call('traces.read', start),
    }),
  );
};
