import { join } from 'node:path';
import type { TargetExtension } from '#core/feature.ts';
import { DesignFiles } from '#features/design/service/design-files.ts';
import { DesignReader } from '#features/design/service/design-reader.ts';
import { AppliedLog } from './apply/applied-log.ts';
import { Applier } from './apply/applier.ts';
import { serveApply } from './apply/serve-apply.ts';
import { serveEnvironments } from './apply/serve-environments.ts';
import { serveSync } from './apply/serve-sync.ts';
import { TakeBackService } from './apply/take-back-service.ts';
import { servePrograms } from './programs/serve-programs.ts';
import { KeptRenames } from './rename/kept-renames.ts';
import { Renamer } from './rename/renamer.ts';
import { serveRename } from './rename/serve-rename.ts';
import { serveSampling } from './traffic/serve-sampling.ts';
import { TrafficService } from './traffic/traffic-service.ts';

/** Provides applies, renames and traffic for any target. */
export const rolloutExtension: TargetExtension = ({ target, files, entries, extras, journal, clientUrls, open }) => {
  const log = new AppliedLog(join(files.root, 'applied'));
  const renames = new KeptRenames(log, extras);
  const reader = new DesignReader(new DesignFiles(files.designs), entries.designWorker);
  return {
    names: renames,
    serve({ snapshots: keeper, losses }) {
      const applier = new Applier({ target, extras, keeper, log, losses, journal });
      return {
        ...serveApply({ reader, applier, renames, isLab: extras !== null }),
        ...serveSampling({ reader, target, applier, clientUrls }),
        ...new TrafficService({
          target,
          applier,
          reader,
          file: join(files.root, 'traffic.json'),
        }).served,
        ...new TakeBackService({ target, applier, renames, log, keeper }).served,
        ...serveSync({ reader, applier, renames }),
        ...servePrograms({ target, applier }),
        ...serveEnvironments({ open, reader }),
        ...serveRename(new Renamer({ target, applier, by: renames.by })),
      };
    },
  };
};
