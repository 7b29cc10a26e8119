import type { Session } from '../session.ts';
import type { Tool } from '../tool.ts';
import { calls } from './calls.ts';
import { checkDesign } from './check-design.ts';
import { cleanUp } from './clean-up.ts';
import { checkConfig, configure } from './configure.ts';
import { remove, undo } from './delete.ts';
import { runExperiment } from './experiment.ts';
import { fault } from './fault.ts';
import { election, history } from './history.ts';
import { list } from './list.ts';
import { changeMembers } from './members.ts';
import { publish, putKey } from './publish.ts';
import { readMessages, readValue } from './read.ts';
import { mocks, runRequests } from './requests.ts';
import { show, status } from './status.ts';
import { trace } from './trace.ts';
import { tryProgram } from './try-program.ts';
import { why } from './why.ts';

/**
 * Every tool. The MCP server must load all these modules before it can answer, so each tool lazily imports the code
 * that only its `run` needs.
 */
export const TOOLS: readonly Tool[] = [
  status,
  list,
  show,
  readMessages,
  readValue,
  calls,
  trace,
  history,
  election,
  why,
  checkConfig,
  checkDesign,
  configure,
  publish,
  putKey,
  remove,
  undo,
  fault,
  changeMembers,
  runExperiment,
  tryProgram,
  runRequests,
  mocks,
  cleanUp,
];

/**
 * Returns the tools to offer in a session. Tools that would refuse every call in this session, such as writing tools
 * with `--read-only`, are left out.
 */
export function toolsFor({ isReadOnly, cli }: Session): Tool[] {
  return TOOLS.filter(
    ({ does, isLabOnly, needs }) =>
      (does === 'reads' || !isReadOnly) &&
      !(isLabOnly && cli.context !== null) &&
      (needs === undefined || cli.hasCommand(needs)),
  );
}
