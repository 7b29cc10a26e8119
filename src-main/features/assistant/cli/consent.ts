import {
  CLIENT_CAPABILITIES_META_KEY,
  inputRequired,
  inputResponse,
  type ClientCapabilities,
  type InputRequiredResult,
  type McpServer,
  type ServerContext,
} from '@modelcontextprotocol/server';
import { commandError } from '#basics/errors/command-errors.ts';
import { visibleText } from '#basics/text/visible-text.ts';
import type { ConsentKind } from '../model/consent-kind.ts';

/** A request for the user's consent. */
export interface Request {
  kind: ConsentKind;
  /** The action, worded to follow "The assistant wants to". Example: "delete the stream ORDERS with 12 messages". */
  act: string;
  /** The consequences of the action, as sentences that are shown to the user with the question. */
  effect?: string;
  /** Whether the question offers to allow the same action for the rest of the session. */
  mayRepeat?: true;
}

/**
 * Thrown to end a tool call with a consent question. The MCP client asks the user, and repeats the call with the
 * answer.
 */
export class Question extends Error {
  readonly asked: InputRequiredResult;

  constructor({ act, effect, mayRepeat }: Request) {
    super(act);
    const again = { type: 'boolean', title: 'Do not ask again for this in this session', default: false } as const;
    const agree = inputRequired.elicit({
      message: visibleText([`The assistant wants to ${act}.`, effect].join(' ').trim()),
      requestedSchema: { type: 'object', properties: mayRepeat ? { again } : {} },
    });
    this.asked = inputRequired({ inputRequests: { agree } });
  }
}

/**
 * Returns the user's consent to a request. The answer comes from the MCP client, separately from the arguments of the
 * call, so the model cannot forge it. A tool asks once, and before it changes anything.
 *
 * @throws Question if the user has not been asked yet; JetlabError `not-allowed` if they said no, or cannot be asked
 */
export function consentTo(request: Request, server: McpServer, { mcpReq }: ServerContext): 'once' | 'always' {
  const answer = inputResponse(mcpReq.inputResponses, 'agree');
  if (answer.kind === 'elicit') {
    if (answer.action === 'accept') return request.mayRepeat && answer.content?.['again'] === true ? 'always' : 'once';
    throw commandError('not-allowed', {
      reason: `the user did not agree to ${request.act}`,
      wayOut: 'Nothing was changed. Do not try it in another way.',
    });
  }
  const envelope = mcpReq.envelope as Record<string, ClientCapabilities | undefined> | undefined;
  // Since the 2026 version of MCP, each request carries the client's capabilities. For an older client, use the
  // capabilities that it sent when it connected.
  const { elicitation } = envelope?.[CLIENT_CAPABILITIES_META_KEY] ?? server.server.getClientCapabilities() ?? {};
  if (elicitation !== undefined && (elicitation.form !== undefined || elicitation.url === undefined))
    throw new Question(request);
  throw commandError('not-allowed', {
    reason: `the user must agree before you ${request.act}, and this client cannot ask them`,
    wayOut: `Nothing was changed. Tell the user: they can do it themselves, or add "--allow ${request.kind}" to the arguments of jetlab mcp.`,
  });
}
