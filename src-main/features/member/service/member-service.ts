import { commandError } from '#domain/command-errors.ts';
import type { MemberOperation } from '#domain/member/member-change.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { member } from '../contract.ts';

/** Changes the members of the lab. */
export class MemberService {
  readonly #operation = new Cell<MemberOperation | null>(null);
  readonly served: Served<typeof member> = serve(member, {
    'member.preview': refuse,
    'member.change': refuse,
    'member.operation': () => this.#operation,
  });
}

function refuse(): never {
  throw commandError('not-allowed', { reason: 'the lab cannot change its members', wayOut: 'Use `jetlab resize`.' });
}
