import type { Feature } from '#core/feature.ts';
import { DesignFiles } from './design-files.ts';
import { DesignReader } from './design-reader.ts';
import { serveHouseRules } from './house-rules/serve-house-rules.ts';
import { serveIsolation } from './isolation/serve-isolation.ts';
import { servePartitions } from './partition/serve-partitions.ts';

/** The feature that plans subjects and streams in a document. */
export const design: Feature = ({ options, workspace, journal, router, lab, account, clientLinks }) => {
  const { cacheDir, bundledDir, env = process.env, entries } = options;
  const { designs } = workspace.files;
  const reader = new DesignReader(new DesignFiles(designs), entries.designWorker);
  router.addEverywhere({
    ...serveHouseRules(designs),
    ...serveIsolation(reader, { cacheDir, bundledDir, env }),
    ...servePartitions({ lab, journal, extras: account, entry: entries.faultClient, servers: clientLinks }),
  });
};
