# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: choosing-a-broker
title: NATS, Kafka, Redis Streams or RabbitMQ
summary: 'Five ways to pass messages, side by side: what each keeps, repeats and can lose'
chapter: { number: 7, title: Choosing }
order: 10
goal: |
  You compare NATS core, JetStream, Kafka, Redis Streams and RabbitMQ. You measure NATS on this cluster. Redis and
  RabbitMQ were tried for this lesson. What it says of Kafka comes from the documentation. The last page names all versions.
minutes: 15
nodes: 3
requires: [stream-remembers, queue-groups]
sees:
  - { icon: message, text: which systems remember a message }
  - { icon: people, text: how each of them shares work }
  - { icon: loss, text: what an ack promises }
  - { icon: check, text: where each of them is the better choice }
changes: { streams: [LAB_LOG] }
setUp:
  - { do: stream.create, stream: LAB_LOG, subjects: ['lab.log.>'], replicas: 3 }
  - { do: consumer.create, stream: LAB_LOG, consumer: reader, ack_wait: 2s }
steps:
  - kind: predict
    id: guess-late
    title: The reader comes late
    question: 5 messages go to core NATS and 5 to a stream. Then a reader comes. How many does it get in all?
    choices:
      - { id: none, text: None }
      - {
          id: five,
          text: Five,
          right: true,
          because: 'Core NATS delivers to those who listen now. A stream is a log that can be read later.',
        }
      - { id: ten, text: Ten }
  - kind: do
    id: late
    title: Publish, then read
    text: |
      Publish 5 messages to `lab.now` with **Core**, and 5 to `lab.log.a`. Then listen to `lab.now`, and pull 5 by the consumer `reader`.
    point: publish
    until:
      all:
        - { see: listeners, subject: lab.now, atLeast: 1 }
        - { see: consumer.delivered, stream: LAB_LOG, consumer: reader, atLeast: 5 }
        - { see: stream.messages, stream: LAB_LOG, atLeast: 5 }
    waits: Waiting for 5 messages on lab.log.a, a listener on lab.now, and a pull of 5
    forMe:
      - { do: publish, subject: lab.now, count: 5, how: core }
      - { do: publish, subject: lab.log.a, count: 5 }
      - { do: listen, subject: lab.now }
      - { do: pull, stream: LAB_LOG, consumer: reader, count: 5 }
    measure:
      - { name: core-late, label: 'NATS core, for a late reader', see: heard, subject: lab.now }
      - {
          name: stream-late,
          label: 'JetStream, for a late reader',
          see: consumer.deliveries,
          stream: LAB_LOG,
          consumer: reader,
        }
      - { name: kept, label: In the stream after all acks, see: stream.messages, stream: LAB_LOG }
  - kind: explain
    id: replay
    title: Replay and retention
    text: |
      | | Can a late reader start at the beginning? | How long is a message kept? |
      |---|---|---|
      | NATS core | no: {{core-late}} arrived | not at all |
      | JetStream | yes: {{stream-late}} arrived | up to a limit that you set, or until it is acked. Here {{kept}} are still there |
      | Kafka | yes | for a time or up to a size, or the newest of each key |
      | Redis Streams | yes | until you trim the stream. It must fit into memory |
      | RabbitMQ queue | no: it gets what nobody has acked | until it is acked |
      | RabbitMQ stream | yes | for a time or up to a size |
  - kind: predict
    id: guess-fails
    enter: []
    title: The worker fails
    question: A worker gets a message of the stream and dies before its ack. How often is the message delivered in all, if the next worker is fine?
    number: { unit: times, min: 0, max: 10, near: attempt, within: 0 }
  - kind: do
    id: fails
    title: Fail once
    text: Publish to `lab.log.b`. Pull it by the consumer `reader` without an answer, wait two seconds, pull again and ack.
    point: consumers.byHand
    until: { see: delivery.attempt, stream: LAB_LOG, consumer: reader, atLeast: 2 }
    waits: Waiting for a pull without an answer, and for another one 2 s later
    forMe:
      - { do: publish, subject: lab.log.b }
      - { do: pull, stream: LAB_LOG, consumer: reader, answer: none }
      - { do: pull, stream: LAB_LOG, consumer: reader, answer: ack }
    measure:
      - { name: attempt, label: Deliveries of the message, see: delivery.attempt, stream: LAB_LOG, consumer: reader }
  - kind: explain
    id: delivery
    title: Delivery and order
    text: |
      | | Delivery | Order |
      |---|---|---|
      | NATS core | at most once | of each publisher |
      | JetStream | at least once: {{attempt}} deliveries after one failure | of the stream |
      | Kafka | at least once. With transactions exactly once, from topic to topic | of each partition |
      | Redis Streams | at least once, in a consumer group | of the stream |
      | RabbitMQ | at least once, with confirms and acks | of the queue |

      After a failure:

      - **JetStream** and **RabbitMQ** deliver the message again. Newer messages may come before it.
      - **Redis** waits until a worker claims the messages of the dead one.
      - **Kafka** has one position in each partition. The next reader goes on from there, and gets some messages twice.
      - A **quorum queue** of RabbitMQ drops a message after 20 redeliveries, unless you set a dead-letter exchange.
  - kind: explain
    id: acked
    title: What an ack promises
    text: |
      | | Who has the message when the publisher gets the ack? | Is it synced to the disk? |
      |---|---|---|
      | NATS core | there is no ack | no |
      | JetStream, 3 replicas | two of three servers | later |
      | Kafka, `acks=all` | all replicas that are in sync | later |
      | Redis | one server | later, or not at all: it depends on settings |
      | RabbitMQ quorum queue | most of its servers | yes |

      Tried for this lesson: the leading server is killed while clients publish.

      - **Redis**, with a replica 20 ms away: 216 of 25,308 acked messages were missing. When clients waited for the replica (`WAIT 1`): none.
      - **Redis** without a replica: all 50 were missing, because by default it saves only from time to time. With `appendonly yes`: none.
      - **RabbitMQ** quorum queue, 3 nodes: none of 12,140.
    notes: |
      JetStream has lessons of its own on this: "Kill −9 and a graceful stop" and "All nodes crash at once". Ask who needs an ack that survives a power loss, and who
      can send again.
  - kind: do
    id: routing
    enter: []
    title: Choose by subject
    text: |
      Listen to `lab.shop.*.paid`. Then publish one message each to `lab.shop.eu.paid`, `lab.shop.us.paid` and `lab.shop.eu.new` with **Core**.
    point: live.listen
    until:
      {
        all:
          [
            { see: published, subject: 'lab.shop.>', atLeast: 3 },
            { see: heard, subject: 'lab.shop.*.paid', atLeast: 2 },
          ],
      }
    waits: Waiting for a listener on lab.shop.*.paid, and then for the 3 messages
    forMe:
      - { do: listen, subject: 'lab.shop.*.paid' }
      - { do: publish, subject: lab.shop.eu.paid, how: core }
      - { do: publish, subject: lab.shop.us.paid, how: core }
      - { do: publish, subject: lab.shop.eu.new, how: core }
    measure: [{ name: routed, label: Of 3 messages heard by the pattern, see: heard, subject: 'lab.shop.*.paid' }]
  - kind: explain
    id: groups
    title: Routing and consumer groups
    text: |
      | | Who gets a message? | How is work shared? |
      |---|---|---|
      | NATS | who listens to its subject, also by wildcards: {{routed}} of 3 | queue group or consumer: any number of workers |
      | Kafka | who reads its topic | consumer group: one worker for each partition, in order. Share group, since 4.2: any number, without order |
      | Redis Streams | who reads its key; no wildcards | consumer group: any number of workers |
      | RabbitMQ | queues, by name, pattern or header | all consumers of a queue. Each reader of a stream gets everything |
  - kind: explain
    id: operation
    title: Operation
    text: |
      | | What you run |
      |---|---|
      | NATS | one program for both; three of them run in this lab |
      | Kafka | brokers and controllers on the Java VM, without ZooKeeper since 4.0 |
      | Redis | one program. For a failover: replicas, and Sentinel or Cluster |
      | RabbitMQ | nodes on the Erlang VM. Quorum queues use Raft, as JetStream does |

      - **Kafka** suits large logs that many systems read. It comes with stream processing, has hundreds of connectors, and can move old data to
        cheaper storage.
      - **Redis Streams** suits you if Redis is there already and the data fits into memory.
      - **RabbitMQ** suits jobs that need rules: routing, priorities, expiry. It speaks AMQP, MQTT and STOMP.
      - **NATS** has requests, events and streams in one small server, and subjects that need no setting up.
    notes: |
      Ask which two of the seven points matter most for the system that the room has in mind. The table then chooses, not the speaker.
  - kind: results
    id: results
    title: Measured, tried and read
    text: |
      - **You measured** the four values below.
      - **Tried for this lesson** are Redis 8.8.0 and RabbitMQ 4.2.5: replay, redelivery, order, sharing, routing, acks, and what is missing after a kill.
      - **From documentation** is everything on Kafka (Apache Kafka 4.3). So are the time and size limits of RabbitMQ streams, its protocols and
        priorities (RabbitMQ 4.2), and the failover by Sentinel or Cluster (Redis, August 2026).

      Other versions and settings may differ.
    rows:
      - { value: core-late }
      - { value: stream-late, prediction: guess-late }
      - { value: attempt, prediction: guess-fails }
      - { value: routed }
