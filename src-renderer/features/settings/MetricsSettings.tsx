import { useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { METRICS_PORT, MetricsAddress, metricsUrl, scrapeConfig } from '#features/metrics/model/address.ts';
import { useCall, useTopic } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Code } from '#renderer/ui/Code.tsx';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import styles from './SettingsScreen.module.css';

/** The settings of the port from which Prometheus can scrape the cluster's metrics. */
export function MetricsSettings() {
  const address = useTopic('metrics.address', null);
  const { call, error } = useCall('metrics.serve');
  if (!address) return null;
  const { isOn, port, problem } = address;
  return (
    <section className={styles.block} aria-labelledby="metrics">
      <h2 id="metrics">Metrics for Prometheus</h2>
      {error && <ErrorNote error={error} />}
      {problem && <ErrorNote error={problem as ErrorData} />}
      <div className={styles.panel}>
        <Field
          label="Serve metrics"
          layout="left"
          help="With the names of prometheus-nats-exporter, for the public Grafana dashboards. Every program on this computer can read them."
        >
          {() => (
            <Switch isOn={isOn} onChange={(next) => void call({ isOn: next })}>
              <span className="visually-hidden">Serve metrics</span>
              {isOn ? 'On' : 'Off'}
            </Switch>
          )}
        </Field>
        {isOn && (
          <>
            <Port key={port} port={port} onChange={(next) => void call({ isOn, port: next })} />
            {!problem && (
              <Field label="Address" layout="left">
                {() => <CopyValue value={metricsUrl(port)} label="address of the metrics" />}
              </Field>
            )}
            <Field label="Add to prometheus.yml">
              {() => <Code label="scrape configuration" text={scrapeConfig(port)} />}
            </Field>
          </>
        )}
      </div>
    </section>
  );
}

function Port({ port, onChange }: { port: number; onChange: (port: number) => void }) {
  const [text, setText] = useState(String(port));
  const next = Number(text);
  const isValid = MetricsAddress.shape.port.safeParse(next).success;
  return (
    <Field
      label="Port"
      layout="left"
      help={`It stays the same. ${METRICS_PORT} is that of the exporter.`}
      error={isValid ? null : 'Enter a whole number from 1024 to 65535.'}
    >
      {(ids) => (
        <>
          <Input {...ids} mono inputMode="numeric" value={text} onChange={setText} />
          <Button isDisabled={!isValid || next === port} onPress={() => onChange(next)}>
            Set
          </Button>
        </>
      )}
    </Field>
  );
}
