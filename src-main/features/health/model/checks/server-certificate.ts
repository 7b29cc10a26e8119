import { formatUptime } from '#basics/text/elapsed.ts';
import { inconclusive, ofServers, passes, type Check } from '../check.ts';

const DAY_MS = 86_400_000;
const SOON_DAYS = { critical: 3, warning: 30 };

export const serverCertificate: Check = {
  code: 'SERVER_008',
  title: 'TLS certificates that end soon',
  why: 'After its end, no client and no other server accepts it.',
  how: 'The certificate for clients, routes, gateways or leaf nodes ends within 30 days; within 3 days it is critical.',
  severity: 'warning',
  judge: ofServers(
    ({ tls_cert_not_after: clients, tls_required: isSecure, cluster, gateway, leaf }, { name }, { at }) => {
      const [first] = Object.entries({
        clients,
        routes: cluster?.tls_cert_not_after,
        gateways: gateway?.tls_cert_not_after,
        'leaf nodes': leaf?.tls_cert_not_after,
      })
        .flatMap(([of, end]) => (end && Date.parse(end) > 0 ? [{ of, end, left: Date.parse(end) - at }] : []))
        .toSorted((a, b) => a.left - b.left);
      if (first === undefined)
        return !isSecure ? passes({ tls_required: false }) : inconclusive('the server reports no end of a certificate');
      if (first.left > SOON_DAYS.warning * DAY_MS) return passes({ 'Valid until': first.end });
      const { of, end, left } = first;
      return {
        severity: left > SOON_DAYS.critical * DAY_MS ? 'warning' : 'critical',
        cause:
          left > 0
            ? `The certificate of ${name} for ${of} ends in ${formatUptime(left)}.`
            : `The certificate of ${name} for ${of} has ended.`,
        evidence: { 'Valid until': end },
        effect: 'Nobody who checks it can connect then.',
        ways: ['Install a new certificate, then reload the server'],
      };
    },
  ),
};
