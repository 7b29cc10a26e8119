import type { CallKind } from '#broker/observe/call/model/call.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { filterCalls, useCalls } from './calls-store.ts';
import styles from './ProgramsTab.module.css';

const KINDS: { id: CallKind | 'all'; label: string }[] = [
  { id: 'all', label: 'All' },
  { id: 'publish', label: 'Publish' },
  { id: 'handle', label: 'Handle' },
  { id: 'request', label: 'Request' },
  { id: 'kv', label: 'KV' },
  { id: 'api', label: 'API' },
];

export function CallFilterBar({ total, errors }: { total: number; errors: number }) {
  const { search, kind, isErrorsOnly, isFollowing } = useCalls();
  return (
    <div className="filter-bar">
      <Input
        type="search"
        icon="filter"
        aria-label="Filter by program, subject, id or text"
        placeholder="Program, subject, id or text"
        value={search}
        onChange={(next) => filterCalls({ search: next })}
        className={styles.search}
      />
      <Segmented
        label="Kind of call"
        options={KINDS}
        value={kind ?? 'all'}
        onChange={(id) => filterCalls({ kind: id === 'all' ? null : id })}
      />
      <Checkbox isOn={isErrorsOnly} onChange={(isOn) => filterCalls({ isErrorsOnly: isOn })}>
        Errors only <span className="text-3">{count(errors)}</span>
      </Checkbox>
      <span className="line end text-3 fs-12">
        {counted(total, 'call')}
        <Button icon="live" aria-pressed={isFollowing} onPress={() => useCalls.setState({ isFollowing: !isFollowing })}>
          {isFollowing ? 'Following' : 'Follow'}
        </Button>
      </span>
    </div>
  );
}
