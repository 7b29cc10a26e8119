/* Runs the commands of its input with the C client, and prints its own log. See ../generated-program.ts. */
#include <nats/nats.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>

#define MUST(call) if ((call) != NATS_OK) { nats_PrintLastErrorStack(stderr); return 1; }
#define IS(command) (strcmp(w[0], command) == 0)

static natsConnection *nc;
static jsCtx *js;
static kvStore *kv;
static natsSubscription *sub;
static char result[1024];

static uint64_t reconnects(void) {
  natsStatistics *stats;
  uint64_t count;
  natsStatistics_Create(&stats);
  natsConnection_GetStats(nc, stats);
  natsStatistics_GetCounts(stats, NULL, NULL, NULL, NULL, &count);
  natsStatistics_Destroy(stats);
  return count;
}

static natsStatus known(const char *words) {
  strcpy(result, words);
  return NATS_OK;
}

static natsStatus fetch(const char *answers) {
  natsMsgList list = {0};
  natsStatus s = natsSubscription_Fetch(&list, sub, strlen(answers), 1000, NULL);
  if (s != NATS_OK && s != NATS_TIMEOUT) return s;
  strcpy(result, "handled");
  for (int i = 0; i < list.Count; i++) {
    jsMsgMetaData *meta;
    natsMsg_GetMetaData(&meta, list.Msgs[i]);
    if (answers[i] == 'p') natsMsg_InProgress(list.Msgs[i], NULL);
    (answers[i] == 'n' ? natsMsg_Nak : answers[i] == 't' ? natsMsg_Term : natsMsg_Ack)(list.Msgs[i], NULL);
    sprintf(result + strlen(result), " %lu/%lu/%c", meta->Sequence.Stream, meta->NumDelivered, answers[i]);
  }
  return natsConnection_Flush(nc);
}

static natsStatus run(char **w) {
  natsStatus s;
  uint64_t revision = 0;
  if (IS("publish")) {
    natsConnection_PublishString(nc, w[1], w[2]);
    known("sent");
    return natsConnection_Flush(nc);
  }
  if (IS("store")) {
    jsPubAck *ack;
    jsPubOptions options;
    jsPubOptions_Init(&options);
    options.MsgId = w[2];
    s = js_Publish(&ack, js, w[1], w[3], strlen(w[3]), &options, NULL);
    if (s == NATS_OK) sprintf(result, "%s %lu", ack->Duplicate ? "duplicate" : "stored", ack->Sequence);
    return s;
  }
  if (IS("request")) {
    natsMsg *reply;
    s = natsConnection_RequestString(&reply, nc, w[1], w[2], 5000);
    return s == NATS_NO_RESPONDERS ? known("no-responders") : s == NATS_OK ? known("answered") : s;
  }
  if (IS("put") || IS("create")) {
    s = (IS("put") ? kvStore_PutString : kvStore_CreateString)(&revision, kv, w[1], w[2]);
    sprintf(result, "stored %lu", revision);
    const char *error = s == NATS_OK ? NULL : nats_GetLastError(NULL);
    return error && strstr(error, "wrong last sequence") ? known("conflict") : s;
  }
  if (IS("get")) {
    kvEntry *entry;
    s = kvStore_Get(&entry, kv, w[1]);
    if (s == NATS_OK) sprintf(result, "answered %lu", kvEntry_Revision(entry));
    return s == NATS_NOT_FOUND ? known("not-found") : s;
  }
  if (IS("info")) {
    jsStreamInfo *info;
    s = js_GetStreamInfo(&info, js, w[1], NULL, NULL);
    return s == NATS_NOT_FOUND ? known("refused") : s == NATS_OK ? known("answered") : s;
  }
  return fetch(w[1]);
}

int main(int count, char **args) {
  static char line[65536];
  const char *servers[9];
  int known = 0;
  natsOptions *options;
  jsSubOptions bind;
  setvbuf(stdout, NULL, _IOLBF, 0);
  signal(SIGPIPE, SIG_IGN);
  for (char *url = strtok(args[2], ","); url && known < 9; url = strtok(NULL, ",")) servers[known++] = url;
  natsOptions_Create(&options);
  natsOptions_SetName(options, args[1]);
  natsOptions_SetServers(options, servers, known);
  natsOptions_SetNoRandomize(options, true);
  natsOptions_SetReconnectWait(options, 50);
  natsOptions_SetTimeout(options, 10000);
  MUST(natsConnection_Connect(&nc, options));
  MUST(natsConnection_JetStream(&js, nc, NULL));
  MUST(js_KeyValue(&kv, js, args[1]));
  jsSubOptions_Init(&bind);
  bind.Stream = args[1];
  bind.Consumer = "work";
  MUST(js_PullSubscribe(&sub, js, "any", "work", NULL, &bind, NULL));

  puts("ready");
  while (fgets(line, sizeof line, stdin)) {
    char *w[4] = {strtok(line, " \n")};
    for (int i = 1; i < 4; i++) w[i] = strtok(NULL, " \n");
    uint64_t before = reconnects();
    puts(run(w) == NATS_OK && reconnects() == before ? result : "unsure");
  }
  natsConnection_Close(nc);
  return 0;
}
