import { z } from 'zod';
import { LogLine, NodeName } from '#broker/cluster/lab/model/node.ts';
import { TimelineEvent } from '#features/event/model/event.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import {
  MarkId,
  Moment,
  RecordedFrame,
  Recording,
  RecordingId,
  RecordingMark,
  RecordingName,
} from './model/recording.ts';

/** The id of a recording. `null` selects whichever of this workspace's recordings contains the requested time. */
const source = RecordingId.nullable();

const byMark = z.object({ recording: RecordingId, mark: MarkId });

export const recording = {
  /** The recordings, newest first. */
  'recording.list': topic({ past: 'live', params: z.null(), value: z.array(Recording) }),
  /**
   * The values of every recorded topic at a moment, by the name of the topic. @throws JetlabError `moment-not-recorded`
   */
  'recording.at': command({
    effect: 'local',
    input: z.object({ recording: source, time: Moment }),
    output: z.object({ recording: RecordingId, time: Moment, values: z.record(z.string(), z.unknown()) }),
  }),
  /**
   * Returns the chunk of a recording (about a minute of frames) around a given time, so that the window need not make a
   * request for each position of playback; `null` if nothing was recorded. The next chunk begins at `until`. A chunk
   * that is still being written has the frames up to now.
   */
  'recording.chunk': command({
    effect: 'local',
    input: z.object({ recording: source, time: Moment }),
    output: z
      .object({
        recording: RecordingId,
        from: Moment,
        until: Moment,
        /** Whether the chunk may still grow. */
        open: z.boolean(),
        frames: z.array(RecordedFrame),
      })
      .nullable(),
  }),
  /** Returns the newest `limit` log lines of the nodes up to a moment, oldest first. */
  'recording.log': command({
    effect: 'local',
    input: z.object({
      recording: source,
      until: Moment,
      nodes: z.array(NodeName).max(9),
      limit: z.number().int().min(1).max(2_000),
    }),
    output: z.object({ lines: z.array(LogLine), dropped: z.number() }),
  }),
  /** Returns the newest `limit` events of a recording, oldest first. `total` is the number of all its events. */
  'recording.events': command({
    effect: 'local',
    input: z.object({ recording: RecordingId, limit: z.number().int().min(1).max(5_000) }),
    output: z.object({ events: z.array(TimelineEvent), total: z.number().int() }),
  }),
  /** Gives a moment a name. Refused if no recording of this workspace contains the moment. */
  'recording.mark': command({
    effect: 'local',
    input: z.object({ recording: source, at: Moment, name: RecordingName }),
    output: RecordingMark,
  }),
  'recording.renameMark': command({
    effect: 'local',
    input: byMark.extend({ name: RecordingName }),
    output: RecordingMark,
  }),
  'recording.removeMark': command({ effect: 'local', input: byMark, output: z.null() }),
  'recording.rename': command({
    effect: 'local',
    input: z.object({ recording: RecordingId, name: RecordingName }),
    output: Recording,
  }),
  'recording.keep': command({
    effect: 'local',
    input: z.object({ recording: RecordingId, kept: z.boolean() }),
    output: Recording,
  }),
  /** Deletes a recording from the disk. Refused for the running recording. */
  'recording.remove': command({ effect: 'local', input: z.object({ recording: RecordingId }), output: z.null() }),
  /** Writes the recording to one file. `path` null means the downloads folder. Never overwrites a file. */
  'recording.save': command({
    effect: 'local',
    input: z.object({
      recording: RecordingId,
      path: z.string().min(1).max(4_096).nullable(),
      replaces: z.boolean().optional(),
    }),
    output: z.object({ path: z.string(), bytes: z.number() }),
  }),
  /**
   * Uploads a file in pieces. Each piece must begin at the offset where the previous one ended; offset 0 restarts the
   * upload.
   */
  'recording.upload': command({
    effect: 'local',
    input: z.object({
      upload: z.string().regex(/^[a-z0-9-]{1,40}$/),
      offset: z.number().int().min(0),
      base64: z.string().max(900_000),
    }),
    output: z.object({ size: z.number() }),
  }),
  /**
   * Adds a `.jetlab-replay` file, or the JSON report of an experiment, to the recordings. Checks everything in it
   * first. @throws JetlabError `replay-unreadable`
   */
  'recording.open': command({
    effect: 'local',
    input: z.union([
      z.object({ upload: z.string().regex(/^[a-z0-9-]{1,40}$/), name: z.string().max(200) }),
      z.object({ path: z.string().min(1).max(4_096) }),
    ]),
    output: Recording,
  }),
  /** Like `recording.open`, for an experiment run of this workspace. */
  'recording.openRun': command({ effect: 'local', input: z.object({ runId: z.string().max(40) }), output: Recording }),
};
