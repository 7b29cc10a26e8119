import type { ObservedPrograms } from '../program/observed-programs.ts';
import type { Request } from './requests.ts';

/** Carries out a request about the programs, and returns its result; `null` for a request that has none. */
export function answer(programs: ObservedPrograms, request: Request, cancelled: AbortSignal): unknown {
  switch (request.do) {
    case 'hear':
      return programs.hear(request.id);
    case 'end-hearing':
      return programs.endHearing(request.id);
    case 'configure-log':
      programs.configure(request.settings);
      return null;
    case 'note-streams':
      programs.calls.noteStreams(request.streams);
      return null;
    case 'note-ack-waits':
      programs.calls.noteAckWaits(request.stream, request.name, request.waitsMs);
      return null;
    case 'calls':
      return programs.calls.page(request.query);
    case 'call':
      return programs.calls.detail(request.id);
    case 'log-overview':
      return programs.calls.overview();
    case 'follow':
      programs.follow(request.followed);
      return null;
    case 'trace':
      return programs.calls.trace(request.question);
    case 'traces':
      return programs.calls.traces(request.question);
    case 'activity':
      return programs.calls.activity(request.query);
    case 'flows':
      return programs.calls.flows(request.query);
    case 'used-subjects':
      return programs.calls.usedSubjects(request.program);
    case 'rename-program':
      return programs.rename(request.program, request.name);
    case 'watch-programs':
      programs.watch(request.watch);
      return null;
    case 'set-groups':
      programs.setGroups(request.groups);
      return null;
    case 'set-debugged':
      programs.setDebugged(request.modes);
      return null;
    case 'debugged':
      return programs.debugged();
    case 'deliver-again':
      return programs.deliverAgain(request.call, request.stored, cancelled);
    case 'programs':
      return programs.programs();
    case 'program-names':
      return programs.names();
    case 'ledger':
      return programs.ledger(request.from);
    case 'set-trip':
      programs.setTrip(request.id, request.trip);
      return null;
    case 'trip-state':
      return programs.tripState(request.id);
    case 'end-trip':
      return programs.endTrip(request.id);
  }
}
