/** The help of `jetlab open`. The launcher runs that command, so Commander does not know it. */
export const OPEN_USAGE = `jetlab open [--web] [--port N] [--workspace DIR] [--no-open]

  --web            serve the app on loopback and open it in the browser instead of a window
  --port N         the web host's port (implies --web)
  --workspace DIR  the folder of the lab and its data
  --no-open        print the address, open no browser

Example:
  jetlab open --web`;
