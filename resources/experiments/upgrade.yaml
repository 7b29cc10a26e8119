# yaml-language-server: $schema=../schemas/experiment.schema.json
name: Upgrade from 2.10 under load
hypothesis: All three nodes can be upgraded from nats-server 2.10 to the newest one without losing an acked message; no gap is longer than 12 s.
explanation: |
  The nodes run nats-server 2.10 when the experiment begins. Jetlab stops one of them gracefully, starts the new version on the
  same storage, and waits until the node has caught up before it takes the next.
  The stream uses no option that 2.10 lacks. With such an option there would be no way back.
  Now and then a retried message is stored twice: before 2.11, a new leader can accept it before it has applied the first attempt.
seed: 15
expect: { verdict: pass }
servers: '2.10'
stream: { name: EXP_UPGRADE, subjects: [exp.upgrade.>], num_replicas: 3 }
publishers:
  - { name: windowed, subjects: [exp.upgrade.a], rate: 500 }
  - { name: one-at-a-time, subjects: [exp.upgrade.b], rate: 100, window: 1 }
consumers:
  - { name: worker, ack_wait: 3s }
steps:
  - { do: wait, for: steady, within: 30s }
  - { do: inject, id: upgrade, fault: { kind: cluster.rolling-restart, version: default } }
  - { do: wait, for: { fault: upgrade, is: over }, within: 3m }
  - { do: wait, for: publishing, within: 15s }
  - { do: wait, for: whole, within: 40s }
limits: { publishGap: 12s, whole: 40s }
