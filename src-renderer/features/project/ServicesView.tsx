import { useState, type ReactNode } from 'react';
import { formatMean, formatSum, unreportedBy, unreportedOf } from '#basics/text/unreported.ts';
import {
  endpointKey,
  totalsOf,
  versionsOf,
  type FoundServices,
  type ServiceInstance,
  type ServiceView,
} from '#features/project/model/micro/service.ts';
import { useAnswer, useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { DataTable, figureColumn, type Column, type Sort } from '#renderer/ui/DataTable.tsx';
import { EmptyScreen } from '#renderer/ui/EmptyScreen.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { clock } from '#renderer/ui/times.ts';
import { CallDialog } from './CallDialog.tsx';
import shared from './project.module.css';
import { figuresOf, meanOf, sum } from './service-figures.ts';
import { TimesChart } from './TimesChart.tsx';

const PREVIEW = [
  ['Service', 'Version', 'Instances', 'Requests', 'Errors'],
  ['pricing', '1.4.0', '2', '18,204', '3'],
  ['geocoder', '0.9.2', '1', '611', '0'],
];

const text = (of: (row: ServiceView) => string) => (a: ServiceView, b: ServiceView) => of(a).localeCompare(of(b));
const runningOf = ({ instances }: ServiceView): number => instances.filter(({ isGone }) => !isGone).length;

const columns: readonly Column<ServiceView>[] = [
  {
    id: 'name',
    title: 'Service',
    width: 'minmax(160px, 2fr)',
    compare: text(({ name }) => name),
    cell: (service) => (
      <span className="line">
        <b className="ellipsis">{service.name}</b>
        <ServiceMark service={service} />
      </span>
    ),
  },
  {
    id: 'version',
    title: 'Version',
    width: 'minmax(90px, 1fr)',
    compare: text((row) => versionsOf(row).join()),
    cell: (service) => versionsOf(service).join(', ') || '–',
  },
  figureColumn('instances', 'Instances', '88px', runningOf),
  {
    ...figureColumn('endpoints', 'Endpoints', '88px', (service: ServiceView) => totalsOf(service).length),
    cell: (service) => figuresOf(service).endpoints,
  },
  {
    ...figureColumn('requests', 'Requests', '96px', (service: ServiceView) => sum(service, 'requests')),
    cell: (service) => figuresOf(service).requests,
  },
  {
    ...figureColumn('errors', 'Errors', '80px', (service: ServiceView) => sum(service, 'errors')),
    cell: (service) => figuresOf(service).errors,
  },
  {
    ...figureColumn('time', 'Mean time', '96px', (service: ServiceView) => meanOf(service) ?? 0),
    cell: (service) => figuresOf(service).meanTime,
  },
];

function ServiceMark({ service }: { service: ServiceView }) {
  if (runningOf(service) === 0)
    return (
      <Chip kind="down" icon="down">
        does not answer since {clock(Math.max(...service.instances.map(({ seenAt }) => seenAt)))}
      </Chip>
    );
  const versions = versionsOf(service).length;
  const marks = [versions > 1 && `${counted(versions, 'version')} at once`, unreportedOf(service)].filter(Boolean);
  if (marks.length === 0) return null;
  return (
    <Chip kind="late" icon="warn">
      {marks.join(', ')}
    </Chip>
  );
}

/** The services that respond on `$SRV`, and the endpoints of the chosen one. */
export function ServicesView({ tabs }: { tabs: ReactNode }) {
  const found = useTopic('service.list', null);
  const [chosen, setChosen] = useState<string | null>(null);
  const [sort, setSort] = useState<Sort>({ column: 'name', isDescending: false });
  const service = found?.services.find(({ name }) => name === chosen);
  return (
    <div className="fill-column">
      <ScreenBar title="Requests">{tabs}</ScreenBar>
      {found?.problem && (
        <div className={shared.notes}>
          <Note kind="late" role="status" title="Jetlab cannot ask the services now">
            {found.problem} {found.services.length > 0 && 'The list shows what they said last.'}
          </Note>
        </div>
      )}
      {found && found.lookedAt !== null && found.services.length === 0 ? (
        <EmptyScreen icon="plug" title="No service answers" preview={PREVIEW}>
          Jetlab finds services that use the service API of the NATS clients. They appear here as soon as they run.
        </EmptyScreen>
      ) : (
        <div className="fill-row">
          <div className="fill-column">
            <DataTable
              label="Services"
              columns={columns}
              rows={found?.services ?? []}
              keyOf={({ name }) => name}
              selected={chosen}
              onSelect={setChosen}
              sort={sort}
              onSort={setSort}
            />
            {found && <Changes found={found} />}
          </div>
          {service && (
            <ServiceDetail
              key={service.name}
              lookedAt={found?.lookedAt ?? null}
              service={service}
              onClose={() => setChosen(null)}
            />
          )}
        </div>
      )}
    </div>
  );
}

/**
 * Lists the changes that Jetlab has observed in the services. It polls the services only while this view is open, so a
 * change has no exact time, only the two polls between which it happened.
 */
function Changes({ found: { firstAt, changes } }: { found: FoundServices }) {
  if (firstAt === null) return null;
  return (
    <section className={shared.changes} aria-label="Changes" tabIndex={0}>
      <h2 className="fw-semi">Changes since {clock(firstAt)}</h2>
      {changes.length === 0 && <p className="text-3">None that Jetlab has seen.</p>}
      <ol className={shared.lines}>
        {changes.map(({ since, at, service, text: change }) => (
          <li key={`${at} ${service} ${change}`}>
            <span className="mono text-3 fs-12">
              {clock(since)} to {clock(at)}
            </span>{' '}
            <b>{service}</b> <SafeText text={`${change}.`} />
          </li>
        ))}
      </ol>
    </section>
  );
}

function instanceText(instance: ServiceInstance): string {
  const { version, isGone, seenAt } = instance;
  if (isGone) return `${version}, no answer now, last seen ${clock(seenAt)}`;
  const unreported = unreportedBy(instance);
  return unreported === null ? version : `${version}, ${unreported} not reported`;
}

interface ServiceDetailProps {
  service: ServiceView;
  lookedAt: number | null;
  onClose: () => void;
}

function ServiceDetail({ service, lookedAt, onClose }: ServiceDetailProps) {
  const times = useAnswer('service.times', { service: service.name }, { again: lookedAt }).answer;
  const target = useTopic('site.state', null);
  const isReadOnly = target?.kind === 'remote' && !target.connection.mayChange;
  const call = (endpoint: { name: string; subject: string }) =>
    openDialog((close) => <CallDialog service={service.name} endpoint={endpoint} onClose={close} />);
  return (
    <Inspector label="Service" onClose={onClose} head={<h2 className="ellipsis">{service.name}</h2>}>
      {isReadOnly && (
        <Section>
          <p className="text-2 fs-12">This connection is read-only, so Jetlab calls no endpoint.</p>
        </Section>
      )}
      {totalsOf(service).map((item) => (
        <Section
          key={endpointKey(item)}
          title={item.name}
          end={
            <Button
              size="sm"
              icon="send"
              aria-label={`Call ${item.name} on ${item.subject}`}
              isDisabled={isReadOnly}
              onPress={() => call(item)}
            >
              Call
            </Button>
          }
        >
          <Facts
            rows={[
              ['Subject', item.subject],
              ['Queue group', item.queue ?? 'none'],
              ['Requests', formatSum(item.requests, item.hasUnknownFigures)],
              ['Errors', formatSum(item.errors, item.hasUnknownFigures)],
              ['Mean time', formatMean(item.averageMs, item.hasUnknownFigures)],
              item.lastError !== null && ['Last error', <SafeText key="error" text={item.lastError} />],
            ]}
          />
          <TimesChart
            points={
              times?.find(({ endpoint, subject }) => endpoint === item.name && subject === item.subject)?.points ?? []
            }
          />
        </Section>
      ))}
      <Section title={counted(service.instances.length, 'instance')}>
        <Facts rows={service.instances.map((instance) => [instance.id.slice(-8), instanceText(instance)])} />
      </Section>
    </Inspector>
  );
}
