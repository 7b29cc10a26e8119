# The command line of Jetlab with its nats-server, for CI. The context is a folder with the .deb of one processor:
#
#   docker build --file resources/package/Dockerfile --tag jetlab dist
ARG BASE=docker.io/library/debian:trixie-slim
FROM ${BASE}

RUN --mount=type=bind,target=/packages \
  apt-get update \
  && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends /packages/*.deb ca-certificates tini \
  && rm -rf /var/lib/apt/lists/*

# The first process passes signals on, and collects the processes that have ended.
ENTRYPOINT ["tini", "--"]
CMD ["jetlab", "--help"]
