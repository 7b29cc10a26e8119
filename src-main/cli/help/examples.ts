import type { Command } from 'commander';

/** The most examples that the help shows for a command that has subcommands. */
const MAX_OF_GROUP = 4;

/**
 * The example command lines for the help, without the word `jetlab`. A command's help shows the examples that begin
 * with its name, so put the most common use first. A test parses each example, and fails for a command that has no
 * example.
 */
export const EXAMPLES: readonly string[] = `
up --detach
up --apply
status
status --json
groups
down
resize 5
resize regions
use 2.12
reset --confirm reset
config
config extra.conf
access mode users --encryption tls
access user web-shop --publish "orders.>" --password
access ask web-shop orders.secret
access show
access remove web-shop
access write access.json
access callout on
access callout sample
access callout show
access callout off
access renew
listeners open websocket
listeners open mqtt
listeners open network
listeners show
listeners close websocket
listeners close mqtt
listeners close network
limits set max_bytes_required max_streams=10
limits copy --context production
limits remove max_streams
limits show
state save "before the lecture"
state restore "before the lecture"
state begin three-streams
state list
state rename "before the lecture" monday
state remove monday --confirm monday
start n3
stop n3
kill n2
kill leader:ORDERS
pause leader:ORDERS
resume n1
lame-duck n1
restart n2
wipe n3 --confirm n3
node add
node evacuate n3 --dry-run
node remove n3
node replace n3
node move ORDERS --from n1 --to n4
node balance
stepdown ORDERS --prefer n2
stepdown meta
election ORDERS
streams
streams --context production
stream add ORDERS --subjects "orders.>" --max-age 30d
stream info ORDERS
stream info ORDERS --as go
stream edit ORDERS max_age=7d
stream apply orders.json
stream purge ORDERS --subject "orders.eu.>" --confirm ORDERS
stream backup ORDERS --to orders-backup
stream restore orders-backup --as ORDERS-2
stream rm ORDERS --confirm ORDERS
undo
consumers ORDERS
consumer add ORDERS billing --filter-subject orders.new --max-deliver 5
consumer info ORDERS billing
consumer next ORDERS billing --ack
consumer edit ORDERS billing max_deliver=10
consumer apply billing.json --stream ORDERS
consumer reset ORDERS billing --to 100 --confirm billing
consumer unpin ORDERS billing workers
consumer pause ORDERS billing --until 2h
consumer resume ORDERS billing
consumer rm ORDERS billing --confirm billing
dead-letters capture
dead-letters ls ORDERS billing
dead-letters republish ORDERS billing --dry-run
dead-letters rm ORDERS --seq 12 --confirm ORDERS
load ORDERS --rate 500 --size 1kB --for 30s
pub orders.new hello
pub orders.new "order {{n}}" --count 1000 --rate 200
pub prices.get 7 --request
sub "orders.>"
sub "orders.>" --count 1 --queue workers
messages ORDERS
messages ORDERS --since 2h --subject "orders.eu.>" --follow
schedule list JOBS
schedule cancel JOBS jobs.plan.nightly
kv add settings --history 10
kv put settings app.title "The shop"
kv get settings app.title
kv ls settings "app.>"
kv del settings app.title
kv purge settings app.title
kv compact settings --confirm settings
kv history settings app.title
kv watch settings "app.>"
kv import settings settings.json --dry-run
kv diff settings settings.json
kv export settings --output settings.json
obj add releases
obj put releases app-1.2.tar.gz
obj get releases app-1.2.tar.gz --out app.tar.gz
obj ls releases
obj rm releases app-1.2.tar.gz
obj verify releases
design lint shop.yaml
design role shop.yaml billing --write
design play shop.yaml --for 30s --stop shipping --kill n2
design diff shop.yaml
design diff shop.yaml --programs --since 10m
design apply shop.yaml
design advise shop.yaml
design isolation shop.yaml --try
design partitions orders.yaml --key orderId
design check-traffic shop.yaml --for 5m
design review main:shop.yaml shop.yaml
design export shop.yaml --as terraform --out jetstream.tf
design discover --for 10m --plan shop.yaml
design rename "orders.>" "shop.order.>"
design history
design undo --dry-run
design environments lab staging
design import terraform --out shop.yaml
init
request run
request run requests/orders --env staging --junit report.xml
request check
mock mocks/prices.yaml
services
secret set API_TOKEN
secret remove API_TOKEN
case save bug.jetlab --mask Authorization
case info bug.jetlab
case open bug.jetlab
fault add link.latency n1 n2 --delay 120ms
fault add split leader:ORDERS
fault list
fault clear --all
experiment list
experiment run leader-kill
experiment verify report.json
lesson list
lesson run wildcards --auto
lesson check my-lesson.yaml
lesson progress progress.json
lesson sheet --html
lecture list
lecture try when-a-broker-dies --rounds 3
lecture save when-a-broker-dies talk.yaml
lecture add talk.yaml
lecture check talk.yaml
why
why ORDERS/billing
why publish orders.new
why message ORDERS 12
audit
audit --context production --report audit.html
events --limit 10
events --follow
changes --since 12h
history ORDERS/billing --since 12h
logs n1 --follow
logs payments
metrics --serve
recording list
recording save --to failover.jetlab-replay
recording open failover.jetlab-replay
recording info failover.jetlab-replay
recovery protect ORDERS --to west
recovery take-over ORDERS_WEST
recovery bring-over ORDERS_WEST
recovery prepare-return ORDERS_WEST --confirm ORDERS
recovery list
diagnostics
connect
connect --lang python
programs --follow
programs list
programs start
programs restart payments
programs more payments
programs stop payments
programs mine payments
debug payments
debug payments --off
again payments ORDERS 3
calls
calls billing --errors
calls --follow --subject 'orders.>'
trace
trace ORDERS 3
trace --search order-17 --otlp order-17.json
judge orders-api
production deploy --for helm
try -- npm start
try payments
try --client orders-api
mcp --read-only
connection list
connection allow staging --for 10m
connection lock staging
connection test --context production
copy ORDERS --context production --most 1000
help stream add
help --all
shell status
shell install
shell uninstall
completion zsh
`
  .trim()
  .split('\n');

/**
 * Returns the examples for a command's help. For a command with subcommands, takes the first example of each
 * subcommand, and keeps the `MAX_OF_GROUP` that come earliest in `EXAMPLES`.
 */
export function examplesOf(command: Command): string[] {
  if (command.commands.length === 0) return EXAMPLES.filter((line) => `${line} `.startsWith(`${pathOf(command)} `));
  const firsts = new Set(command.commands.map((subcommand) => examplesOf(subcommand as Command)[0]));
  return EXAMPLES.filter((line) => firsts.has(line)).slice(0, MAX_OF_GROUP);
}

/** Appends a command's examples to its help text. */
export function addExamples(command: Command): void {
  command.addHelpText('after', () => {
    const lines = examplesOf(command).map((line) => `  jetlab ${line}`);
    return ['', lines.length === 1 ? 'Example:' : 'Examples:', ...lines].join('\n');
  });
}

/** The words that name a command, without `jetlab`: `stream add`. */
export function pathOf(command: Command): string {
  const { parent } = command;
  return parent?.parent ? `${pathOf(parent as Command)} ${command.name()}` : command.name();
}
