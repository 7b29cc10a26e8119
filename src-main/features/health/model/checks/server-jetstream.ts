import { RESTART_LOSS } from '#features/diagnosis/model/replicas.ts';
import { ofNodes, passes, unreported, type Check } from '../check.ts';

export const serverJetStream: Check = {
  code: 'JETLAB_SERVER_JETSTREAM',
  title: 'Servers that switched JetStream off',
  why: 'A server does this when it can no longer write to its disk.',
  how: 'disabled in /jsz is true.',
  severity: 'critical',
  judge: ofNodes(({ name, jsz, isOfLeaders }, view) => {
    if (jsz === null || isOfLeaders) return unreported(view, '/jsz');
    if (!jsz.disabled) return passes({ disabled: false });
    return {
      cause: `JetStream is off on ${name}.`,
      evidence: { disabled: 'true' },
      effect: 'Its replicas are offline, and streams with a single replica there do not work.',
      ways: [
        ['Look for the reason in its log', 'logs', name],
        [`If its disk is full, make space, then restart it. ${RESTART_LOSS}`, 'restart', name],
      ],
    };
  }),
};
