import { z } from 'zod';
import { ProgramName, Trip } from '#broker/cluster/fault/model/trip.ts';
import type { ActivityQuery } from '../call/model/activity.ts';
import { CallQuery, LogSettings, StreamSubjects } from '../call/model/call-log.ts';
import type { FlowQuery } from '../flow/model/flows.ts';
import { DebugMode, RepeatedMessage } from '../program/model/debug.ts';
import type { ListQuestion, TraceQuestion } from '../trace/model/question.ts';

const pid = z.number().int().positive();

/** The requests to the broker host about the programs on its client links. */
export const Request = z.discriminatedUnion('do', [
  z.object({ do: z.literal('hear'), id: z.string() }),
  z.object({ do: z.literal('end-hearing'), id: z.string() }),
  z.object({ do: z.literal('configure-log'), settings: LogSettings }),
  z.object({ do: z.literal('note-streams'), streams: z.array(StreamSubjects).readonly() }),
  z.object({ do: z.literal('note-ack-waits'), stream: z.string(), name: z.string(), waitsMs: z.array(z.number()) }),
  z.object({ do: z.literal('calls'), query: CallQuery }),
  z.object({ do: z.literal('call'), id: z.number() }),
  z.object({ do: z.literal('log-overview') }),
  z.object({
    do: z.literal('follow'),
    followed: z.object({ mark: z.string().min(1), account: z.string() }).nullable(),
  }),
  z.object({ do: z.literal('trace'), question: z.custom<TraceQuestion>() }),
  z.object({ do: z.literal('traces'), question: z.custom<ListQuestion>() }),
  z.object({ do: z.literal('activity'), query: z.custom<ActivityQuery>() }),
  z.object({ do: z.literal('flows'), query: z.custom<FlowQuery>() }),
  z.object({ do: z.literal('used-subjects'), program: z.string() }),
  z.object({ do: z.literal('rename-program'), program: z.string(), name: ProgramName }),
  z.object({ do: z.literal('watch-programs'), watch: z.enum(['none', 'counts', 'ledger']) }),
  z.object({ do: z.literal('set-groups'), groups: z.array(z.tuple([pid, z.string().nullable()])) }),
  z.object({ do: z.literal('set-debugged'), modes: z.array(z.tuple([z.string(), DebugMode])) }),
  z.object({ do: z.literal('debugged') }),
  z.object({ do: z.literal('deliver-again'), call: z.number(), stored: RepeatedMessage.nullable() }),
  z.object({ do: z.literal('programs') }),
  z.object({ do: z.literal('program-names') }),
  z.object({ do: z.literal('ledger'), from: z.number() }),
  z.object({ do: z.literal('set-trip'), id: z.string(), trip: Trip }),
  z.object({ do: z.literal('trip-state'), id: z.string() }),
  z.object({ do: z.literal('end-trip'), id: z.string() }),
]);
export type Request = z.infer<typeof Request>;

export const ObservedPublishes = z.array(
  z.object({ link: z.string(), port: z.number(), subject: z.string(), messages: z.number(), bytes: z.number() }),
);
