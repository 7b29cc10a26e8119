import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'metrics-port-in-use': (d: { port: number; holder: string | null }) => ({
    message: `Prometheus cannot read the metrics: port ${d.port} is in use${d.holder ? ` by ${d.holder}` : ''}.`,
    help: 'Stop that program, or choose another port in Settings (`jetlab metrics --serve PORT`). Jetlab tries again every 15 s.',
  }),
  'metrics-off': (_: Record<never, never>) => ({
    message: 'Prometheus cannot read the metrics: they are off.',
    help: 'Turn them on in Settings, or run `jetlab metrics --serve`.',
  }),
};

/** Creates an error about metrics. */
export const metricsError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    metrics: typeof catalogue;
  }
}
