import { leftOut, PASSWORD_ADVICE, passwordVariables, UPSTREAM, upstreamOf, type Shape } from './shape.ts';

export function compose(shape: Shape): string {
  const variables = passwordVariables(shape);
  const nodes = shape.sites.flatMap((site) => site.nodes);
  const upstream = upstreamOf(shape);
  const services = nodes.flatMap((node, at) => [
    `  ${node}:`,
    '    <<: *server',
    `    hostname: ${node}`,
    `    ports: ["${4222 + at}:4222"]`,
    `    volumes: ["./${node}/nats-server.conf:/etc/nats/nats-server.conf:ro", "${node}:/data"]`,
  ]);
  return [
    `# Put the passwords into a file named .env beside this one. ${PASSWORD_ADVICE}`,
    ...variables.map((name) => `#   ${name}=…`),
    ...leftOut(shape),
    '#',
    '# Disruption: a stream with three replicas needs two of them. Change one server at a time, and wait until it is healthy:',
    '#   docker compose up -d --no-deps --wait n1',
    '# One machine is one failure. Use three, with Kubernetes or systemd, for data that must survive it.',
    'x-server: &server',
    `  image: nats:${shape.version}-alpine`,
    '  command: ["-c", "/etc/nats/nats-server.conf"]',
    '  restart: unless-stopped',
    '  # Termination: the server hands over its leaders first. Docker would kill it after 10 s.',
    '  stop_grace_period: 60s',
    '  environment:',
    ...variables.map((name) => `    ${name}: \${${name}:?}`),
    ...(upstream === null ? [] : [`    ${UPSTREAM}: '"nats-leaf://lab:\${PASSWORD_LAB}@${upstream}:7422"'`]),
    '  # Probe: healthy means that the server has caught up with its streams. That takes long after days of absence.',
    '  healthcheck:',
    '    test: ["CMD", "wget", "-q", "-O", "-", "http://127.0.0.1:8222/healthz"]',
    '    interval: 10s',
    '    start_period: 60s',
    'services:',
    ...services,
    '# Storage: keep the volumes on a local SSD. Each message waits for the disk, and a network file system is slow.',
    'volumes:',
    ...nodes.map((node) => `  ${node}: {}`),
    '',
  ].join('\n');
}
