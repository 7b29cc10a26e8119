# yaml-language-server: $schema=../schemas/lecture.schema.json
jetlab: lecture
version: 1
id: broker-dies-in-ten
title: A broker dies, in ten minutes
summary: 'A stop, a kill and a lost majority: how long publishing stops, and what is lost'
order: 11
changes:
  streams: [LAB_ORDERS]
  cluster: nodes are stopped and killed, and started again
nodes: 3
lab:
  - { do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders], replicas: 3 }
load: { stream: LAB_ORDERS, subjects: [lab.orders], rate: 100, node: follower of LAB_ORDERS }

scenes:
  - id: stop
    title: Ask the leader to leave
    minutes: 2.5
    text: |
      Three brokers have the stream, and one **leads**. A message is acked when two of them have it.
    question:
      ask: The leader is stopped for an update. How long does publishing stop?
      choices:
        - { id: moment, text: Less than a second, right: true }
        - { id: seconds, text: A few seconds }
        - { id: back, text: Until it is back }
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
      text: The leader hands over before it ends. Pauses under 250 ms count as 0.
      values: [stop-gap]
    notes: |
      Say that these are three real servers, and that 100 messages arrive each second. The filled one leads.

      Let them vote by hand. Then press.

  - id: kill
    title: Kill −9
    minutes: 3.5
    text: |
      Now the leader is killed in the middle of its work. It cannot hand over.
    question:
      ask: How many seconds does publishing stop?
      number: { unit: s, min: 0, max: 60, near: kill-gap, within: 2 }
    act:
      do:
        - { do: node.kill, node: value killed }
        - {
            do: wait,
            within: 40s,
            until:
              {
                all:
                  [
                    { see: leader, group: LAB_ORDERS, isNot: '' },
                    { see: leader, group: LAB_ORDERS, differsFrom: killed },
                    { see: load.gap, atLeast: 250 },
                    { see: load.gapNow, atMost: 0 },
                  ],
              },
          }
        - { do: load.stop }
      until: { see: load.missing, stream: LAB_ORDERS, is: 0 }
    measure:
      - { name: killed, label: Killed, see: leader, group: LAB_ORDERS, at: begin }
      - { name: kill-gap, label: Without an ack, see: load.gap }
      - { name: missing, label: Acked and missing, see: load.missing, stream: LAB_ORDERS }
    answer:
      text: A follower waits 4 to 9 seconds for a heartbeat before it asks for votes.
      values: [kill-gap, missing]
    notes: |
      Collect guesses before you press. While the figure counts up, say nothing.

      Nobody can see whether a leader is dead or only slow. So the followers wait, and the election itself takes milliseconds.

      After the election Jetlab stops the load, and looks for each acked message in the stream.

  - id: two-down
    title: Two of three are gone
    minutes: 3
    text: |
      Both followers are killed. The leader has every message. Later one follower is started again.
    question:
      ask: When are publishes acked again?
      choices:
        - { id: never-stopped, text: They never stop }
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
    answer:
      text: One of three cannot know whether the others are dead or only cut off. So it **refuses** until two are a majority again.
      values: [quorum-gap]
    notes: If it went on alone, two halves of a cluster could accept different orders.

  - id: remember
    title: What to remember
    minutes: 1
    text: |
      | What happened | Without an ack |
      |---|---|
      | A stop | {{stop-gap}} |
      | Kill −9 | {{kill-gap}} |
      | Two of three gone | {{quorum-gap}} |

      Acked and missing after the kill: {{missing}}.
    notes: All of it was measured in this room. Stop brokers gracefully, and one at a time.
