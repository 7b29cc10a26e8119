# yaml-language-server: $schema=../schemas/lesson.schema.json
jetlab: lesson
version: 1
id: two-writers
title: Two writers, one key
summary: 'Two writers read the same key, and both write it: which value stays'
chapter: { number: 5, title: State }
order: 10
goal: |
  Two writers read the same key, and both write it with the revision that they have read. Then you delete the key. Which value
  is stored, and what is left after the delete?
minutes: 7
nodes: 3
sees:
  - { icon: key, text: a value with its revision }
  - { icon: people, text: what becomes of the second of two writes }
  - { icon: storage, text: the history of a key after a delete }
changes:
  buckets: [LAB_stock]
setUp:
  - { do: bucket.create, bucket: LAB_stock, history: 10, replicas: 3 }
  - { do: key.put, bucket: LAB_stock, key: apples, value: '10' }
steps:
  - kind: explain
    id: stream
    title: A bucket is a stream
    text: |
      `LAB_stock` is a bucket. Its data is the stream `KV_LAB_stock`, each key a subject, each write a message, and the **revision** of a
      value is the sequence of its message. Here there are 10 apples, at revision {{first}}.

      A bucket is not a second database. Leader, replicas and quorum work as in any other stream.
    point: kv.keys
    measure:
      [
        {
          name: first,
          label: Revision that both writers read,
          see: key.revision,
          bucket: LAB_stock,
          key: apples,
          at: begin,
        },
      ]
    figures: [{ label: Value, see: key.value, bucket: LAB_stock, key: apples }]
  - kind: do
    id: writer-a
    title: Writer A sells three
    text: |
      Both writers have read 10 at revision {{first}}. A sells three: write **7** to `apples`, only if it is still at revision {{first}}.
    point: kv.value
    until:
      {
        all:
          [
            { see: key.value, bucket: LAB_stock, key: apples, is: '7' },
            { see: key.revision, bucket: LAB_stock, key: apples, differsFrom: first },
          ],
      }
    waits: Waiting for the value 7 in apples
    forMe: [{ do: key.put, bucket: LAB_stock, key: apples, value: '7', only: { revision: first } }]
    figures:
      - { label: Value, see: key.value, bucket: LAB_stock, key: apples }
      - { label: Revision, see: key.revision, bucket: LAB_stock, key: apples }
    measure: [{ name: second, label: Revision after writer A, see: key.revision, bucket: LAB_stock, key: apples }]
  - kind: predict
    id: guess-loser
    title: Writer B sells one
    question: B read 10 too, and now writes 9, only if the key is still at the revision that B read. What is the value then?
    choices:
      - id: nine
        text: '9: the last writer wins'
        because: A plain write works like that. This write names the revision that B has read.
      - id: seven
        text: '7: the write of B is refused'
        right: true
        because: 'The leader compares the revision with the last sequence of the subject and refuses the write: 10071, wrong last sequence.'
      - id: merged
        text: '6: both sales are counted'
        because: The server stores values. It cannot combine them.
    notes: Ask what would be in stock after a plain write of 9. One sale would be lost, without an error.
  - kind: do
    id: writer-b
    title: Writer B writes
    text: Write **9** to `apples`, only if it is at revision {{first}}, which B has read.
    point: kv.value
    enter: [{ do: key.put, bucket: LAB_stock, key: apples, value: '7' }]
    until: { see: bucket.conflicts, bucket: LAB_stock, atLeast: 1 }
    waits: Waiting for a write of 9 that names revision {{first}}
    forMe: [{ do: key.put, bucket: LAB_stock, key: apples, value: '9', only: { revision: first }, refused: true }]
    measure:
      - { name: conflicts, label: Writes refused, see: bucket.conflicts, bucket: LAB_stock }
      - { name: after-b, label: Value after writer B, see: key.value, bucket: LAB_stock, key: apples }
  - kind: do
    id: again
    title: One more write
    text: |
      B reads again: {{after-b}} apples. It sells one of them: write **6** to `apples`, only if it is still at the revision that
      the key has now.
    point: kv.value
    until: { see: key.value, bucket: LAB_stock, key: apples, is: '6' }
    waits: Waiting for the value 6 in apples
    forMe: [{ do: key.put, bucket: LAB_stock, key: apples, value: '6', only: { revision: second } }]
    measure: [{ name: last, label: Value in the end, see: key.value, bucket: LAB_stock, key: apples }]
  - kind: predict
    id: guess-delete
    title: Delete the key
    question: The key is deleted. How many of its revisions does the bucket hold then?
    choices:
      - id: more
        text: 'One more than before: a marker is added'
        right: true
        because: The delete is a message with KV-Operation DEL. The old values stay up to the history of the bucket.
      - id: one
        text: 'One: a marker replaces all the others'
        because: That is a purge. It replaces the history of the key with one marker.
      - id: none
        text: 'None: it is deleted'
        because: A delete is one more message, a marker. Readers see no value; the history stays until its limit, or until a purge.
    measure:
      [
        {
          name: before-delete,
          label: Revisions before the delete,
          see: key.revisions,
          bucket: LAB_stock,
          key: apples,
          at: begin,
        },
      ]
  - kind: do
    id: delete
    title: Delete it
    text: Delete `apples`, and look at its history.
    point: kv.keys
    until: { see: key.revisions, bucket: LAB_stock, key: apples, differsFrom: before-delete }
    waits: Waiting for apples to be deleted
    forMe: [{ do: key.delete, bucket: LAB_stock, key: apples }]
    figures: [{ label: Revisions, see: key.revisions, bucket: LAB_stock, key: apples }]
    measure:
      [{ name: after-delete, label: Revisions after the delete, see: key.revisions, bucket: LAB_stock, key: apples }]
  - kind: results
    id: results
    title: What was measured
    text: |
      B's write from revision {{first}} was refused {{conflicts}}, as A had written revision {{second}}. B read again, and {{last}} apples
      were left. There were {{before-delete}} before the delete and {{after-delete}} after it.

      After a refused write, read the key again, decide again, and write again. A read can come from a replica that is behind. A
      write with a revision always goes through the leader.
    rows:
      - { value: after-b, prediction: guess-loser }
      - { value: last }
      - { value: before-delete }
      - { value: after-delete, prediction: guess-delete }
