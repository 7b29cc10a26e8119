import { leftOut, PASSWORD_ADVICE, UPSTREAM, upstreamOf, type Shape } from './shape.ts';

export function unit(shape: Shape): string {
  const upstream = upstreamOf(shape);
  const edge = `# An edge also needs there: ${UPSTREAM}='"nats-leaf://lab:PASSWORD@${upstream}:7422"'\n`;
  return `# On each machine: nats-server in /usr/local/bin, a user for it (useradd --system nats), this file in /etc/systemd/system, the
# nats-server.conf of its folder in /etc/nats, and the passwords in /etc/nats/passwords (NAME=value, readable by root only).
# ${PASSWORD_ADVICE}
${upstream === null ? '' : edge}${leftOut(shape)
    .map((line) => `${line}\n`)
    .join('')}# The names of the servers must lead to their machines.
#
# Disruption: a stream with three replicas needs two of them. Restart one machine at a time, and go on when this answers "ok":
#   curl http://127.0.0.1:8222/healthz
# Probe: systemd sees only whether the process runs. Let your monitoring ask /healthz.
[Unit]
Description=NATS server with JetStream
After=network-online.target
Wants=network-online.target

[Service]
EnvironmentFile=/etc/nats/passwords
ExecStart=/usr/local/bin/nats-server -c /etc/nats/nats-server.conf
ExecReload=/bin/kill -s HUP $MAINPID
# Termination: in lame duck mode the server hands over its leaders and clients before it ends. That takes up to two minutes.
# With ExecStop, systemd would send SIGTERM at once, which ends that mode.
KillSignal=SIGUSR2
TimeoutStopSec=150
Restart=on-failure
RestartSec=5
User=nats
Group=nats
# Storage: /var/lib/nats. Mount a local SSD there.
StateDirectory=nats
LimitNOFILE=65536
NoNewPrivileges=true
ProtectSystem=strict
ProtectHome=true
PrivateTmp=true

[Install]
WantedBy=multi-user.target
`;
}
