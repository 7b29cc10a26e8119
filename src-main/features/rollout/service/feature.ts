import type { Feature } from '#core/feature.ts';
import { RehearsalService } from './rename/rehearsal-service.ts';

/** The feature that brings a design to running servers. Its rehearsals need the lab; all else is in its extension. */
export const rollout: Feature = ({ options, journal, router, lab, account, remotes, clientLinks }) => {
  const rehearsals = new RehearsalService({
    lab,
    extras: account,
    journal,
    entry: options.entries.load,
    open: (id) => remotes.open(id),
    servers: clientLinks,
  });
  router.addEverywhere(rehearsals.served);
};
