/* The worker of worker.mjs. HOW is fetch or push. */
#include <nats/nats.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void must(natsStatus status) {
  if (status == NATS_OK) return;
  nats_PrintLastErrorStack(stderr);
  exit(1);
}

static void handle(natsMsg *message) {
  jsMsgMetaData *meta;
  must(natsMsg_GetMetaData(&meta, message));
  printf("%llu %d\n", (unsigned long long)meta->Sequence.Stream, natsMsg_GetDataLength(message));
  fflush(stdout);
  jsMsgMetaData_Destroy(meta);
  nats_Sleep(50);
  natsMsg_Ack(message, NULL);
}

static void onMessage(natsConnection *connection, natsSubscription *subscription, natsMsg *message, void *closure) {
  handle(message);
  natsMsg_Destroy(message);
}

int main(int count, char **args) {
  natsOptions *options;
  natsConnection *connection;
  natsSubscription *subscription;
  jsCtx *js;
  jsSubOptions bound;
  must(natsOptions_Create(&options));
  must(natsOptions_SetName(options, args[1]));
  must(natsOptions_SetURL(options, args[2]));
  must(natsConnection_Connect(&connection, options));
  must(natsConnection_JetStream(&js, connection, NULL));
  jsSubOptions_Init(&bound);
  bound.Stream = args[1];
  bound.Consumer = "work";
  if (strcmp(getenv("HOW"), "push") == 0) {
    bound.Queue = "work";
    bound.ManualAck = true;
    must(js_Subscribe(&subscription, js, args[1], onMessage, NULL, NULL, &bound, NULL));
    for (;;) nats_Sleep(1000);
  }
  must(js_PullSubscribe(&subscription, js, args[1], "work", NULL, &bound, NULL));
  for (;;) {
    natsMsgList list = {0};
    if (natsSubscription_Fetch(&list, subscription, 4, 1000, NULL) != NATS_OK) continue;
    for (int at = 0; at < list.Count; at++) handle(list.Msgs[at]);
    natsMsgList_Destroy(&list);
  }
}
