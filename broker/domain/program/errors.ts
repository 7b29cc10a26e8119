/** What can go wrong with watching and trying programs. Part of the catalogue in `errors.ts`. */
export const programErrors = {
  'program-unknown': (d: { name: string; known: string[] }) => ({
    message: `No program with the name ${d.name} has connected to the lab.`,
    help:
      d.known.length === 0
        ? 'Start it first. Jetlab knows a program by the name of its connection, and cannot read connections that use TLS.'
        : `The lab knows ${d.known.slice(0, 10).join(', ')}. A program has the name that it gives its connection.`,
  }),
  'program-not-tried': (d: { reason: string; wayOut: string }) => ({
    message: `Jetlab cannot try this program. ${d.reason}`,
    help: d.wayOut,
  }),
};
