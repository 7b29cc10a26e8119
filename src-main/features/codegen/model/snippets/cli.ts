/**
 * Generates the sample commands for the `nats` CLI (https://github.com/nats-io/natscli). `--jetstream` waits for the
 * ack of the stream.
 */
export function cli(connectOptions: string): string {
  return `lab() { nats ${connectOptions} "$@"; }

lab sub 'orders.>' --count 1 &
sleep 1
# A new leader is elected in 4 to 9 s. Until then the message is sent again; its id keeps it from being stored twice.
id=$(date +%s)
for try in 1 2 3 4 5 6 7 8 9 10; do
  lab stream info ORDERS --no-select > /dev/null &&
    lab pub --jetstream --header "Nats-Msg-Id:$id" orders.created '{"id": 1}' && break
  sleep 1
done
kill %1 2> /dev/null
`;
}
