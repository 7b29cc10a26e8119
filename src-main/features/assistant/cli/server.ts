import { McpServer, type CallToolResult, type ServerContext } from '@modelcontextprotocol/server';
import { z } from 'zod';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { version } from '#core/version.ts';
import { helpOn } from '#features/codegen/model/shown-command.ts';
import { fitted } from '../model/answer.ts';
import { instructionsWithout, PROMPTS } from '../model/prompts.ts';
import { Call } from './call.ts';
import { Question } from './consent.ts';
import type { Session } from './session.ts';
import type { Tool } from './tool.ts';
import { TOOLS, toolsFor } from './tools/index.ts';

/**
 * Creates the MCP server that a coding assistant talks to over stdio, with the tools in `tools/`. A tool calls the host
 * as the actor "assistant" (call.ts), or runs a `jetlab` command as a child process. It asks the user for consent
 * through the assistant's own dialog (consent.ts). Every result is truncated to a size limit (model/answer.ts).
 */
export function makeServer(session: Session): McpServer {
  const tools = toolsFor(session);
  const instructions = instructionsWithout(TOOLS.filter((tool) => !tools.includes(tool)).map(({ name }) => name));
  const server = new McpServer(
    { name: 'jetlab', title: 'Jetlab', version },
    { instructions, capabilities: { tools: { listChanged: false }, prompts: { listChanged: false } } },
  );
  for (const tool of tools) {
    const { name, title, description, input, does } = tool;
    const annotations = {
      readOnlyHint: does === 'reads',
      destructiveHint: does === 'changes',
      openWorldHint: session.cli.context !== null || tool.reachesPrograms === true,
    };
    server.registerTool(name, { title, description, inputSchema: input, annotations }, (given, context) =>
      session.during(answer(tool, given, session, server, context)),
    );
  }
  for (const prompt of PROMPTS.filter(({ needs }) => tools.some(({ name }) => name === needs))) {
    const { name, title, argument } = prompt;
    const argsSchema = z.object({ [argument.name]: z.string().describe(argument.description) });
    server.registerPrompt(name, { title, description: `${title}.`, argsSchema }, (given) => ({
      messages: [{ role: 'user', content: { type: 'text', text: prompt.text(given[argument.name] ?? '') } }],
    }));
  }
  return server;
}

async function answer(
  tool: Tool,
  input: Record<string, unknown>,
  session: Session,
  server: McpServer,
  context: ServerContext,
) {
  await using call = new Call(session, server, context);
  try {
    const reported = await tool.run(input, call);
    return resultOf(await call.withoutSecrets(fitted({ ...reported, lab: call.news })), call.pictures);
  } catch (error) {
    if (error instanceof Question) return error.asked;
    const { code, message, help } = toErrorData(error, tool.name);
    return {
      ...resultOf(fitted({ error: code, message, help: helpOn(session.cli.site, help), lab: call.news }), []),
      isError: true,
    };
  }
}

/**
 * Builds a tool's result both as text and as structured content, because MCP clients differ in which of the two they
 * pass to the model.
 */
function resultOf(value: Record<string, unknown>, pictures: CallToolResult['content']): CallToolResult {
  return { content: [{ type: 'text', text: JSON.stringify(value) }, ...pictures], structuredContent: value };
}
