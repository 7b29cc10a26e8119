# A shop of three programs. `jetlab up` in this folder starts its lab.
jetlab: project
name: shop

design: design.yaml

buckets:
  - { bucket: settings, keys: settings.json }

# The design has the schemas of the subjects.
schemas:
  - { bucket: settings, key: 'paid.*', file: schemas/paid.json }

# Sent once to a new lab.
messages: [first]

environments:
  local: { variables: { customer: 7 } }
