# A shop of four programs. `jetlab up` in this folder starts its lab, and then them.
jetlab: project
name: shop

lab: { websocket: true } # for the web page

design: design.yaml

buckets:
  - { bucket: settings, keys: settings.json }

# The design has the schemas of the subjects.
schemas:
  - { bucket: settings, key: 'paid.*', file: schemas/paid.json }

# Sent once to a new lab.
messages: [first]

programs:
  orders: { run: node orders.mjs }
  worker: { run: node worker.mjs }
  payments: { mock: mocks/payments.yaml }
  web: { run: npx --no vite web, env: { VITE_NATS_URL: '${NATS_WS_URL}' } }

environments:
  local: { variables: { customer: 7 } }
