# yaml-language-server: $schema=../schemas/lecture.schema.json
jetlab: lecture
version: 1
id: when-a-broker-dies
title: What happens when a broker dies
summary: 'Leaders, heartbeats and quorums: each scene breaks the cluster in another way, and measures how long publishing stops'
order: 10
changes:
  streams: [LAB_ORDERS, LAB_ONE]
  cluster: nodes are killed, paused and stopped, and started again
nodes: 3
lab:
  - { do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders], replicas: 3 }
load: { stream: LAB_ORDERS, subjects: [lab.orders], rate: 100, node: follower of LAB_ORDERS }

scenes:
  - id: one-leads
    title: Three brokers, one leader
    minutes: 4
    text: |
      The stream `LAB_ORDERS` is on three brokers. One of them **leads**: every publish goes through it. The server acks a message when two
      of the three have it.

      100 messages arrive each second.
    figures:
      - { label: Leader, see: leader, group: LAB_ORDERS }
      - { label: Acks per second, see: load.perSecond }
    question:
      ask: The leader hands its role to another broker. How long does publishing stop?
      choices:
        - { id: moment, text: Less than a second, right: true }
        - { id: seconds, text: A few seconds }
        - { id: manual, text: Until somebody restarts the application }
    act:
      do: [{ do: leader.stepDown, group: LAB_ORDERS }]
      until:
        all:
          - { see: leader, group: LAB_ORDERS, isNot: '' }
          - { see: leader, group: LAB_ORDERS, differsFrom: first }
          - { see: load.gapNow, atMost: 0 }
          - { see: load.perSecond, atLeast: 50 }
    measure:
      - { name: first, label: Leader before, see: leader, group: LAB_ORDERS, at: begin }
      - { name: second, label: Leader after, see: leader, group: LAB_ORDERS }
      - { name: handed-gap, label: Without an ack, see: load.gap }
    answer:
      text: |
        {{first}} led, now {{second}} leads. Jetlab shows pauses of 250 ms and more: it measured {{handed-gap}}.

        To hand over is cheap. To **find out** that a leader is dead is not: that is the next scene.
      values: [first, second, handed-gap]
    notes: |
      Show the parts of the screen first: three nodes, the links between them, and the acks per second.

      Point at the leader, the filled node. Ask who has worked with a replicated queue or database before, and what they call this role.

      Use the word "ack" from the beginning: acked means that two brokers have the message.

  - id: kill
    title: Kill −9
    minutes: 6
    shows: { spotlight: leader of LAB_ORDERS }
    text: |
      Now the process of the leader is killed: no goodbye, no handing over. The two others must notice it themselves.
    figures:
      - { label: Leader, see: leader, group: LAB_ORDERS }
      - { label: Without an ack now, see: load.gapNow }
    question:
      ask: How many seconds does publishing stop?
      number: { unit: s, min: 0, max: 60, near: kill-gap, within: 2 }
    act:
      do: [{ do: node.kill, node: value killed }]
      until:
        all:
          - { see: leader, group: LAB_ORDERS, isNot: '' }
          - { see: leader, group: LAB_ORDERS, differsFrom: killed }
          - { see: load.gap, atLeast: 250 }
          - { see: load.gapNow, atMost: 0 }
    measure:
      - { name: killed, label: Killed, see: leader, group: LAB_ORDERS, at: begin }
      - { name: elected, label: Elected, see: leader, group: LAB_ORDERS }
      - { name: kill-gap, label: Without an ack, see: load.gap }
    answer:
      text: |
        {{kill-gap}} without an ack. Then {{elected}} led.

        The leader sends a heartbeat each second. A follower waits 4 to 9 seconds for one before it asks for votes. The election itself takes
        milliseconds.
      values: [kill-gap, elected]
    replay: { from: act, speed: 0.5 }
    notes: |
      Collect guesses before you press. Most people say "some milliseconds" or "a minute".

      While it is quiet, say nothing for three seconds. The silence makes the point.

      In the replay, show the order: the node is gone, nothing happens for seconds, then the election and the first ack almost together.

  - id: pause
    title: Dead, or only slow?
    minutes: 5
    text: |
      This time the leader is not killed but **frozen**, as by a long garbage collection or a sleeping virtual machine. Its connections stay
      open.
    figures:
      - { label: Leader, see: leader, group: LAB_ORDERS }
      - { label: Without an ack now, see: load.gapNow }
    question:
      ask: Do the followers elect a new leader, although all connections are open?
      choices:
        - { id: 'yes', text: 'Yes, after the same time as before', right: true }
        - { id: 'no', text: 'No: it is still connected' }
        - { id: ask, text: 'They ask it first, and wait for its answer' }
    act:
      do: [{ do: node.pause, node: value frozen }]
      until:
        all:
          - { see: leader, group: LAB_ORDERS, isNot: '' }
          - { see: leader, group: LAB_ORDERS, differsFrom: frozen }
          - { see: load.gap, atLeast: 250 }
          - { see: load.gapNow, atMost: 0 }
    measure:
      - { name: frozen, label: Frozen, see: leader, group: LAB_ORDERS, at: begin }
      - { name: pause-gap, label: Without an ack, see: load.gap }
      - { name: pause-leader, label: Elected, see: leader, group: LAB_ORDERS }
    answer:
      text: |
        Publishing stopped for {{pause-gap}}, and {{pause-leader}} leads.

        Nobody can see whether a leader is dead or only slow. Only missing heartbeats count. So a short timeout would replace healthy leaders, and
        a long one keeps everybody waiting.
      values: [pause-gap, pause-leader]
    notes: |
      Ask what would happen if the frozen leader woke up and still believed that it leads. It has an older term: the others refuse it, and it
      becomes a follower.

      This is the question that separates people who have run clusters from those who have read about them.

  - id: stop
    title: Ask it to leave
    minutes: 4
    text: |
      A planned restart sends SIGTERM. The leader knows that it will go.
    figures:
      - { label: Leader, see: leader, group: LAB_ORDERS }
      - { label: Without an ack now, see: load.gapNow }
    question:
      ask: How long does publishing stop now?
      choices:
        - { id: same, text: As long as after kill −9 }
        - { id: moment, text: Less than a second, right: true }
        - { id: longer, text: 'Longer: it must write everything to disk first' }
    act:
      do: [{ do: node.stop, node: value stopped }]
      until:
        all:
          - { see: leader, group: LAB_ORDERS, isNot: '' }
          - { see: leader, group: LAB_ORDERS, differsFrom: stopped }
          - { see: node.ended, node: value stopped, is: stopped }
          - { see: load.gapNow, atMost: 0 }
          - { see: load.perSecond, atLeast: 50 }
    measure:
      - { name: stopped, label: Stopped, see: leader, group: LAB_ORDERS, at: begin }
      - { name: stop-gap, label: Without an ack, see: load.gap }
    answer:
      text: |
        {{stop-gap}} (shorter pauses than 250 ms count as 0). The leader hands over before it ends.

        If your deployment kills containers without waiting, each release is a crash.
      values: [stop-gap]
    notes: Ask who knows the grace period of their container platform. Few do.

  - id: follower
    title: A follower dies
    minutes: 3
    load: { stream: LAB_ORDERS, subjects: [lab.orders], rate: 100, node: leader of LAB_ORDERS }
    text: |
      The leader lives. One of the two others is killed.
    figures:
      - { label: Nodes ready, see: nodes.ready }
      - { label: Acks per second, see: load.perSecond }
    question:
      ask: Do publishers notice?
      choices:
        - { id: 'no', text: 'No', right: true }
        - { id: slower, text: 'Yes: each ack takes seconds' }
        - { id: stops, text: 'Yes: publishing stops until the next election' }
    act:
      do: [{ do: node.kill, node: value lost }, { do: pause, for: 3s }]
      until: { all: [{ see: nodes.ready, is: 2 }, { see: load.perSecond, atLeast: 50 }] }
    measure:
      - { name: lost, label: Killed, see: node, node: follower of LAB_ORDERS, at: begin }
      - { name: follower-gap, label: Without an ack, see: load.gap }
      - { name: still, label: Acks per second, see: load.perSecond }
    answer:
      text: |
        {{lost}} is dead, and {{still}} are still acked. Two of three are enough. Clients that were connected to {{lost}} connect to another broker.
      values: [follower-gap, still]
    notes: Let them say why. The leader and one follower are a majority of three.

  - id: two-down
    title: Two of three are gone
    minutes: 6
    text: |
      Both followers are killed. The leader is alive and has every message. A few seconds later one of them is started again.
    figures:
      - { label: Nodes ready, see: nodes.ready }
      - { label: Without an ack now, see: load.gapNow }
    question:
      ask: When are publishes acked again?
      choices:
        - { id: never-stopped, text: 'They never stop: the leader is alive' }
        - { id: one-back, text: When one of the two is back, right: true }
        - { id: both-back, text: When both are back }
    act:
      do:
        - { do: node.kill, node: value gone-a }
        - { do: node.kill, node: value gone-b }
        - { do: wait, until: { see: load.gapNow, atLeast: 4000 } }
        - { do: node.start, node: value gone-a }
      until: { all: [{ see: nodes.ready, is: 2 }, { see: load.gap, atLeast: 4000 }, { see: load.gapNow, atMost: 0 }] }
    measure:
      - { name: gone-a, label: Killed and started, see: node, node: follower of LAB_ORDERS, at: begin }
      - { name: gone-b, label: Killed, see: node, node: other follower of LAB_ORDERS, at: begin }
      - { name: quorum-gap, label: Without an ack, see: load.gap }
      - { name: quorum-nodes, label: Nodes when it went on, see: nodes.ready }
    answer:
      text: |
        {{quorum-gap}} without an ack, and it went on with {{quorum-nodes}}.

        One of three cannot know whether it is the last survivor or the one that was cut off. If it went on alone, two halves of a cluster could
        accept different orders. So it **refuses** instead.
      values: [quorum-gap, quorum-nodes]
    replay: { from: act, speed: 1 }
    notes: |
      This is the most important scene. Do not hurry.

      Draw three circles and cut them in two. Ask which side may go on. Then ask the same with four circles: why is an even number no gain?

  - id: lost
    title: What was lost?
    minutes: 6
    text: |
      The leader dies in the middle of 100 messages a second. After the election the load ends, and Jetlab counts: what was acked, and what the
      stream holds.
    figures:
      - { label: Acked, see: load.acked }
      - { label: Without an answer, see: load.unknown }
    question:
      ask: How many acked messages are missing?
      choices:
        - { id: none, text: None, right: true }
        - { id: some, text: Those of the last milliseconds }
        - { id: many, text: Those of some seconds }
    act:
      do:
        - { do: pause, for: 2s }
        - { do: node.kill, node: value crashed }
        - { do: wait, until: { see: load.gap, atLeast: 250 } }
        - {
            do: wait,
            within: 40s,
            until:
              {
                all:
                  [
                    { see: leader, group: LAB_ORDERS, isNot: '' },
                    { see: leader, group: LAB_ORDERS, differsFrom: crashed },
                    { see: load.gapNow, atMost: 0 },
                  ],
              },
          }
        - { do: load.stop }
      until: { see: load.missing, stream: LAB_ORDERS, is: 0 }
    measure:
      - { name: crashed, label: Killed, see: leader, group: LAB_ORDERS, at: begin }
      - { name: acked, label: Acked, see: load.acked }
      - { name: missing, label: Acked and missing, see: load.missing, stream: LAB_ORDERS }
      - { name: unknown, label: Without an answer, see: load.unknown }
    answer:
      text: |
        {{acked}} were acked, {{missing}} are missing.

        Without an answer: {{unknown}}. Such a message may be stored or not, and only the publisher can decide to send it again. The next lecture is about them.
      values: [acked, missing, unknown]
    notes: |
      Say what this does not prove: all three disks of this laptop survive a killed process. Power loss is another matter.

  - id: returns
    title: The dead one comes back
    minutes: 4
    lab:
      - { do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders], replicas: 3 }
      - { do: publish, subject: lab.orders, count: 100 }
      - { do: node.kill, node: follower of LAB_ORDERS }
      - { do: wait, until: { see: nodes.ready, is: 2 } }
    text: |
      One broker has been dead for a while, and messages went on arriving. Now it is started.
    figures:
      - { label: Replicas with everything, see: replicas.whole, stream: LAB_ORDERS }
      - { label: Messages, see: stream.messages, stream: LAB_ORDERS }
    question:
      ask: How many seconds until it has everything again?
      number: { unit: s, min: 0, max: 60, near: caught-up, within: 2 }
    act:
      do: [{ do: nodes.start }]
      until: { all: [{ see: nodes.ready, is: 3 }, { see: replicas.whole, stream: LAB_ORDERS, is: 3 }] }
    measure:
      - { name: caught-up, label: From its start until it had everything, see: elapsed }
    answer:
      text: |
        {{caught-up}}, most of it for the start of the process. It asks the leader for what it missed, not for everything.

        Until then the cluster works, but it cannot lose another broker.
      values: [caught-up]
    notes: Ask what this means for a rolling restart. Wait until the replica has caught up before you stop the next broker.

  - id: single
    title: The stream with one replica
    minutes: 4
    lab:
      - { do: stream.create, stream: LAB_ONE, subjects: [lab.one], replicas: 1 }
    load: { stream: LAB_ONE, subjects: [lab.one], rate: 100 }
    shows: { group: LAB_ONE }
    text: |
      `LAB_ONE` is on one broker only. That broker is killed, and started again after five seconds.
    figures:
      - { label: Broker, see: leader, group: LAB_ONE }
      - { label: Without an ack now, see: load.gapNow }
    question:
      ask: What happens to publishing?
      choices:
        - { id: others, text: Another broker takes over }
        - { id: waits, text: It stops until this broker is back, right: true }
        - { id: gone, text: The stream is deleted }
    act:
      do:
        - { do: node.kill, node: value only }
        - { do: pause, for: 5s }
        - { do: nodes.start }
      until: { all: [{ see: load.gap, atLeast: 1000 }, { see: load.gapNow, atMost: 0 }, { see: nodes.ready, is: 3 }] }
    measure:
      - { name: only, label: Its broker, see: leader, group: LAB_ONE, at: begin }
      - { name: one-gap, label: Without an ack, see: load.gap }
    answer:
      text: |
        {{one-gap}}: as long as the broker was away, and a little more. With a night shift it would be hours.
      values: [one-gap]
    notes: One replica is a good choice for data that you can make again. Ask for examples from their own systems.

  - id: remember
    title: What to remember
    minutes: 3
    text: |
      | What happened | Without an ack |
      |---|---|
      | The leader hands over | {{handed-gap}} |
      | A graceful stop | {{stop-gap}} |
      | Kill −9 | {{kill-gap}} |
      | A frozen leader | {{pause-gap}} |
      | Two of three gone | {{quorum-gap}} |
      | One replica | {{one-gap}} |

      All of it was measured in this room.
    notes: |
      The figures are those of today. Scenes that you left out show no value.

      Close with the three rules: stop gracefully, wait for the replica, use three brokers in three places.
