import type { Feature } from '#core/feature.ts';
import { DesignFiles } from '#features/design/service/design-files.ts';
import { DesignReader } from '#features/design/service/design-reader.ts';
import { ownLogins } from '../model/own-logins.ts';
import { servePlay } from './serve-play.ts';

/** The feature that runs a design in the lab, with a stand-in for each service. */
export const play: Feature = ({ options: { entries }, workspace: { files }, router, lab, clientLinks, runner }) => {
  const reader = new DesignReader(new DesignFiles(files.designs), entries.designWorker);
  router.addEverywhere(
    servePlay({
      lab,
      reader,
      labDir: files.lab,
      entry: entries.standIns,
      clientLinks,
      // A program that cannot start again shows why in its row.
      onStatus: (status) => void runner.divert(ownLogins(status)).catch(() => undefined),
      readTrace: (start) => router.hostFor('app').call('traces.read', start),
    }),
  );
};
