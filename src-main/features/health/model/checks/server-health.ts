import type { Trouble } from '#features/diagnosis/model/trouble.ts';
import { ofNodes, passes, unreported, type Check } from '../check.ts';
import { streamIn, type View } from '../view.ts';

/** The stream or consumer that a server names as the reason for its bad health. */
const NAMED_ASSET = /JetStream (?:stream|consumer) '(?<account>\S+) > (?<stream>\S+)(?: > (?<consumer>\S+))?'/;

export const serverHealth: Check = {
  code: 'SERVER_001',
  title: 'Servers that are not healthy',
  why: 'Such a server is not up to date with its streams, or cannot take connections.',
  how: 'The answer of /healthz is not "ok" for 10 s.',
  severity: 'warning',
  covers: ['SERVER_014'],
  mustLast: true,
  judge: ofNodes(({ name, health }, view) => {
    if (health === null) return unreported(view, '/healthz');
    if (health.ok) return passes({ '/healthz': 'ok' });
    return {
      cause: `${name} reports that it is not healthy${health.reason ? `: ${health.reason}` : ''}.`,
      evidence: { '/healthz': health.reason ?? 'not ok' },
      effect: 'Its streams and consumers can be behind, and it should not get new clients.',
      ways: [
        'If it has just started, wait until it has caught up',
        ...askAboutNamed(health.reason ?? '', view),
        ['Look at its log', 'logs', name],
      ],
    };
  }),
};

/**
 * Returns the advice to run `jetlab why` on the stream or consumer named in a server's health error. Waiting alone
 * would not help if the cluster has refused to create that consumer.
 */
function askAboutNamed(reason: string, view: View): Trouble['ways'] {
  const { account, stream, consumer } = NAMED_ASSET.exec(reason)?.groups ?? {};
  if (stream === undefined) return [];
  const asset = consumer === undefined ? stream : `${stream}/${consumer}`;
  return streamIn(view, undefined, stream) === undefined
    ? [`If it stays so, ask about ${asset} with a login of the account ${account}`]
    : [[`If it stays so, ask about ${asset}`, 'why', asset]];
}
