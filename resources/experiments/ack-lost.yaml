# yaml-language-server: $schema=../schemas/experiment.schema.json
name: Lose single messages and acks
hypothesis: With message ids and retries, a lost publish, a lost ack and a lost delivery cost time, and no message.
explanation: |
  The link of the publisher drops one publish, and then the ack of a stored one. The publisher cannot tell the two apart: it waits for a
  second, and sends the message again with the same id. The stream stores the first, and acks the second as a duplicate.

  Then the link of the consumer drops one delivery. The message comes again after `ack_wait`. The proof of each fault names the message
  that it hit.
seed: 29
expect: { verdict: pass }
stream: { name: EXP_ACK_LOST, subjects: [exp.ack-lost.>], num_replicas: 3 }
publishers:
  - { name: orders, subjects: [exp.ack-lost.a], rate: 50, window: 1 }
consumers:
  - { name: worker, ack_wait: 2s }
steps:
  - { do: wait, for: steady, within: 30s }
  - { do: situation, id: publish, situation: publish-lost, client: orders }
  - { do: wait, for: { fault: publish, is: proved }, within: 10s }
  - { do: wait, for: publishing, within: 10s }
  - { do: inject, id: ack, fault: { kind: program.lose-ack, program: orders } }
  - { do: wait, for: { fault: ack, is: proved }, within: 10s }
  - { do: situation, id: delivery, situation: delivery-lost, client: worker }
  - { do: wait, for: { consumer: worker, redeliveries: 1 }, within: 15s }
limits: { publishGap: 5s }
